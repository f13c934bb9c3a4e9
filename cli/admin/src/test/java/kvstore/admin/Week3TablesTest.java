package kvstore.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import kvstore.cli.Run;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The two table formats of the engine {@code week3}. Never regenerate the archive or the example. */
class Week3TablesTest {
    /** The worked example of docs/formats/compressed-table.md. Another zlib may write other bytes, but must read these. */
    private static final byte[] EXAMPLE = HexFormat.of()
            .parseHex(
                    "78016366606048cc2b61045286cc40222935f53f1000002a7706a401a352d2573e412169d1a98018646af603000000616e7403"
                            + "00000062656500000000000000001b00000001a051381f000000000000002b0000000000000001000000680a10cf4b56545a");

    private final Path directory;
    private final Path store;
    private final Run run;

    Week3TablesTest(@TempDir Path directory) {
        this.directory = directory;
        store = directory.resolve("simple-leveled");
        run = new Run(store).variable("KV_ENGINE", "week3");
    }

    @Test
    void releasedStoreKeepsItsKeysBesideNewTablesAndThroughACompaction() throws IOException {
        ReleasedDataTest.unpack("released-07f1f14c-week3.zip", directory);
        List<String> expected = new ArrayList<>(Files.readAllLines(directory.resolve("simple.entries")));
        assertContents(expected);

        String deleted = expected.removeFirst().split("\t", 2)[0];
        expected.add("zebra\tnew");
        run.input("DELETE " + deleted + "\nPUT zebra new\nFLUSH\n").kv();
        assertThat(tableKinds()).containsOnly("sorted table, format 1", "compressed table of week3");
        assertContents(expected);

        run.input("COMPACT\n").kv();
        assertThat(tableKinds()).containsOnly("compressed table of week3");
        assertContents(expected);
    }

    @Test
    void compressedStoreKeepsItsKeysAndItsFormatUntilTheFirstFlush() throws IOException {
        ReleasedDataTest.unpack("released-d253c4ba-week3.zip", directory);
        List<String> expected = new ArrayList<>(Files.readAllLines(directory.resolve("simple.entries")));
        expected.add("zebra\tnew");

        run.input("PUT zebra new\n").kv();
        assertContents(expected);
        assertThat(store.resolve("STORE")).content().contains("format 1");

        run.input("FLUSH\n").kv();
        assertContents(expected);
        assertThat(store.resolve("STORE")).content().contains("format 5");
        run.input("COMPACT\n").kv();
        assertContents(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "week3, FLUSH, not compressed",
        "week3, COMPACT, uncompressed",
        "week3:compaction=none:background=off, FLUSH, uncompressed",
        "week3:compression=none:filter=0:cache=0, COMPACT, not compressed"
    })
    void settingsDecideWhichTablesAreCompressed(String engine, String command, String block) throws IOException {
        assertThat(run.input("PUT ant 1\n" + command + "\n").kv("-e", engine))
                .as(run::errors)
                .isZero();

        assertThat(tableKinds()).hasSize(1);
        assertThat(run.output()).contains(" " + block + ", at offset 0", "ant = 1");
        assertContents(List.of("ant\t1"));
    }

    @Test
    void existingStoreTakesTheValuesOfItsOwnEngine() {
        run.input("PUT ant 1\n").kv();

        assertThat(run.kv("--compression", "deflate", "--compaction", "none", "put", "bee", "2"))
                .as(run::errors)
                .isZero();
        assertThat(run.kv("--compression", "lz4", "put", "bee", "3")).isEqualTo(2);
        assertThat(run.errors()).contains("only none, deflate");
    }

    @Test
    void exampleOfTheSpecificationIsRead() throws IOException {
        Path table = exampleTable(EXAMPLE);

        assertContents(List.of("ant\t1"));
        assertThat(run.kv("inspect", table.toString())).isZero();
        assertThat(run.output()).contains("  ant = 1\n", "  bee deleted\n", "entries: 2, of them tombstones: 1\n");
    }

    @Test
    void inspectAndVerifyReportEveryFlippedByte() throws IOException {
        Path table = exampleTable(EXAMPLE);

        for (int at = 0; at < EXAMPLE.length; at++) {
            byte[] corrupt = EXAMPLE.clone();
            corrupt[at] ^= 4;
            Files.write(table, corrupt);

            assertThat(run.kv("inspect", table.toString(), "--hex"))
                    .as("offset %d", at)
                    .isEqualTo(3);
            assertThat(run.kv("verify")).as("offset %d", at).isEqualTo(3);
        }
    }

    private Path exampleTable(byte[] bytes) throws IOException {
        run.input("PUT replaced 1\nFLUSH\n").kv();
        return Files.write(store.resolve("sstable_0.db"), bytes);
    }

    private void assertContents(List<String> expected) {
        assertThat(run.kv("scan")).as(run::errors).isZero();
        assertThat(run.output().lines().toList()).isEqualTo(expected);
        String[] first = expected.getFirst().split("\t", 2);
        assertThat(run.kv("get", first[0])).isZero();
        assertThat(run.output()).contains(first[1]);
        assertThat(run.kv("verify")).as(run::output).isZero();
    }

    private List<String> tableKinds() throws IOException {
        List<String> kinds = new ArrayList<>();
        try (Stream<Path> files = Files.list(store)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".db")).toList()) {
                assertThat(run.kv("inspect", file.toString())).isZero();
                kinds.add(run.output().lines().findFirst().orElseThrow());
            }
        }
        return kinds;
    }
}
