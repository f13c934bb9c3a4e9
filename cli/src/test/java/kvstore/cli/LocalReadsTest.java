package kvstore.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.cli.terminal.Environment;
import kvstore.cli.terminal.Environment.Terminals;
import kvstore.io.RealDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that open a directory to read it. */
class LocalReadsTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"get key1", "scan", "count", "export -"})
    void readLeavesTheTablesAsTheyAre(String line) throws IOException {
        try (KeyValueStore store = open()) {
            for (int i = 0; i < 8 * 500; i++) {
                store.put(("key" + i % 500).getBytes(UTF_8), new byte[] {1});
                if (i % 500 == 499) {
                    store.flush();
                }
            }
        }
        List<String> before = RealDisk.instance().list(directory);
        Run run = new Run(directory);

        assertThat(run.kv(line.split(" ", -1))).as(run::errors).isZero();

        assertThat(RealDisk.instance().list(directory)).containsExactlyInAnyOrderElementsOf(before);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "get a",
                "get a --show ttl",
                "scan",
                "count",
                "export -",
                "stats",
                "explain get a",
                "explain scan"
            })
    void readCreatesNoFileNotEvenTheLock(String line) throws IOException {
        Run run = new Run(directory);
        run.kv("put", "a", "1");
        Files.delete(directory.resolve("LOCK"));
        List<String> before = RealDisk.instance().list(directory);

        assertThat(run.kv(line.split(" ", -1))).as(run::errors).isZero();

        assertThat(RealDisk.instance().list(directory)).containsExactlyInAnyOrderElementsOf(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"map", "lsm", "leveled", "simple-map", "simple-lsm", "simple-leveled"})
    void scanInProgressExcludesNeitherReadersNorWriters(String engine) {
        Run other = new Run(directory);
        other.input("PUT a 1\nFLUSH\nPUT b 2\n").kv("--engine", engine);
        List<Integer> statuses = new ArrayList<>();
        ByteArrayOutputStream scanned = new ByteArrayOutputStream() {
            @Override
            public void write(byte[] line) {
                statuses.add(other.kv("get", "a"));
                statuses.add(other.kv("put", "b", "changed"));
                writeBytes(line);
            }
        };
        Environment environment =
                new Environment(InputStream.nullInputStream(), scanned, System.err, Map.of(), Terminals.none());

        assertThat(Kv.run(environment, "--data", directory.toString(), "scan")).isZero();

        assertThat(statuses).containsExactly(0, 0, 0, 0);
        assertThat(scanned.toString(UTF_8)).isEqualTo("a\t1\nb\t2\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"get a", "scan", "count", "export -", "put b 1", "delete b"})
    void directoryOfOneShardIsNotTakenForTheWholeStore(String line) throws IOException {
        Run run = shard();

        assertThat(run.kv(line.split(" ", -1))).isEqualTo(2);

        assertThat(run.errors()).contains("holds only one shard", "--per-server");
    }

    @Test
    void oneShardIsReadOnRequestAndCanBeMaintained() throws IOException {
        Run run = shard();

        assertThat(run.kv("scan", "--per-server")).isZero();
        assertThat(run.output()).contains("a\t1");
        assertThat(run.kv("stats")).isZero();
        assertThat(run.kv("compact")).isZero();
    }

    private Run shard() throws IOException {
        try (KeyValueStore store = open()) {
            store.put("a".getBytes(UTF_8), "1".getBytes(UTF_8));
            store.put("\0kv-shards".getBytes(UTF_8), "server a a\n".getBytes(UTF_8));
        }
        return new Run(directory);
    }

    private KeyValueStore open() throws IOException {
        StoreOptions options =
                StoreOptions.defaults().withDurability(Durability.OS).withoutCompaction();
        return StorageEngine.named("leveled").open(directory, options);
    }
}
