package kvstore.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompactionCommandsTest {
    @TempDir
    Path temporary;

    private Run run = new Run(Path.of("unused"));

    @BeforeEach
    void freshDirectory() {
        run = new Run(temporary.resolve("data"));
    }

    @Test
    void compactSaysHowMuchItGaveBack() {
        run.kv("--engine", "leveled", "put", "a", "1");

        assertThat(run.kv("--engine", "leveled", "compact")).isZero();
        assertThat(run.errors()).contains("of tables before").contains("now");
        assertThat(run.kv("--engine", "leveled", "get", "a")).isZero();
        assertThat(run.output()).isEqualTo("1");
    }

    @Test
    void compactNamesADamagedTableAndSaysSoInItsStatus() throws IOException {
        Path table = tableWithACorruptBlock();
        run.kv("--engine", "leveled", "put", "a", "2");

        assertThat(run.kv("--engine", "leveled", "compact")).isEqualTo(3);
        assertThat(run.errors())
                .contains("damaged file")
                .contains(table.getFileName().toString());
    }

    @Test
    void checkpointOfACorruptTableFailsAndLeavesNoCopy() throws IOException {
        Path table = tableWithACorruptBlock();
        Path copy = temporary.resolve("copy");

        assertThat(run.kv("--engine", "leveled", "checkpoint", copy.toString())).isEqualTo(3);
        assertThat(run.errors()).contains(table.toString());
        assertThat(copy).isEmptyDirectory();
    }

    @Test
    void checkpointOfLsmFailsAtACorruptValue() throws IOException {
        run.kv("--engine", "lsm", "put", "a", "a long value");
        run.kv("flush");
        String table = Files.readString(onlyTable(), ISO_8859_1);
        Files.writeString(onlyTable(), table.replace("long", "lung"), ISO_8859_1);

        assertThat(run.kv("checkpoint", temporary.resolve("copy").toString())).isEqualTo(3);
        assertThat(run.errors()).contains(onlyTable().toString());
    }

    private Path tableWithACorruptBlock() throws IOException {
        run.kv("--engine", "leveled", "put", "a", "1");
        run.kv("--engine", "leveled", "compact");
        Path table = onlyTable();
        byte[] bytes = Files.readAllBytes(table);
        bytes[0] ^= 1;
        return Files.write(table, bytes);
    }

    private Path onlyTable() throws IOException {
        try (Stream<Path> files = Files.list(temporary.resolve("data"))) {
            return files.filter(file -> file.toString().endsWith(".db"))
                    .reduce((one, other) -> {
                        throw new AssertionError("more than one table: " + one + ", " + other);
                    })
                    .orElseThrow();
        }
    }

    @Test
    void anEngineThatDoesNotCompactSaysWhichOneDoes() {
        run.kv("put", "a", "1");

        assertThat(run.kv("compact")).isEqualTo(2);
        assertThat(run.errors()).contains("'lsm' does not compact").contains("kv upgrade");
    }

    @Test
    void upgradeMakesAStoreOfWeekTwoOneOfWeekThree() {
        run.kv("put", "a", "1");

        assertThat(run.kv("--engine", "leveled", "get", "a")).isEqualTo(4);
        assertThat(run.errors()).contains("'kv upgrade'");
        assertThat(run.kv("upgrade")).isZero();
        assertThat(run.kv("--engine", "leveled", "get", "a")).isZero();
        assertThat(run.output()).isEqualTo("1");
        assertThat(run.kv("upgrade")).as("once more").isZero();
        assertThat(run.errors()).contains("of the engine leveled already");
    }

    @Test
    void upgradeOfASimpleStoreSuggestsExportAndImport() {
        run.kv("--engine", "simple-lsm", "put", "a", "1");

        assertThat(run.kv("upgrade")).isEqualTo(4);
        assertThat(run.errors()).contains("week2", "'kv export'").doesNotContain("--engine");
    }

    @Test
    void anUnknownCompressionIsNamedWithThoseThereAre() {
        assertThat(run.kv("--engine", "leveled", "--compression", "lz5", "put", "a", "1"))
                .isEqualTo(2);
        assertThat(run.errors()).contains("lz5").contains("none, lz4, zstd");
    }
}
