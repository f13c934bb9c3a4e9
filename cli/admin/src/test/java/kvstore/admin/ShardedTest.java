package kvstore.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.cli.Run;
import kvstore.io.sim.SimulatedDisk;
import kvstore.net.KvServer;
import kvstore.net.ServedStore;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Commands that use several servers as one store. */
class ShardedTest {
    /** A store in memory, and its server. */
    private record Served(KeyValueStore store, ServedStore service, KvServer server) implements Closeable {
        static Served start() throws IOException {
            KeyValueStore store = StorageEngine.named("map")
                    .open(Path.of("/data"), StoreOptions.defaults().withDisk(new SimulatedDisk()));
            ServedStore service = new ServedStore(store, "map");
            return new Served(store, service, KvServer.start(service, "127.0.0.1", 0));
        }

        @Override
        public void close() throws IOException {
            try (store;
                    service;
                    server) {
                return;
            }
        }
    }

    private final List<Served> servers = new ArrayList<>();
    private final Run run = new Run(Path.of("not used"));

    @BeforeEach
    void serve() throws IOException {
        for (int i = 0; i < 3; i++) {
            servers.add(Served.start());
        }
    }

    @AfterEach
    void close() throws IOException {
        for (Served server : servers) {
            server.close();
        }
    }

    @Test
    void severalServersAreUsedAsOneStore() {
        assertThat(sharded(3, "put", "user:1", "Alice")).as(run.errors()).isZero();
        assertThat(sharded(3, "get", "user:1")).isZero();
        assertThat(run.output()).isEqualTo("Alice");

        assertThat(imported(3, 500)).as(run.errors()).isZero();

        assertThat(sharded(3, "count")).isZero();
        assertThat(run.output()).isEqualTo("501\n");
        assertThat(sharded(3, "scan", "--reverse", "--limit", "1")).isZero();
        assertThat(run.output()).isEqualTo("user:1\tAlice\n");
        assertThat(sharded(3, "stats")).isZero();
        assertThat(run.output()).contains("servers: 3 servers");
    }

    @Test
    void aThirdServerTakesItsShare() {
        assertThat(sharded(2, "put", "user:1", "Alice")).isZero();
        imported(2, 300);

        assertThat(run.kv("--connect", addresses(3), "shards", "move"))
                .as(run.errors())
                .isZero();

        assertThat(run.errors()).matches("kv: moved \\d+ entries; the store is on .*\n");
        assertThat(sharded(3, "count")).isZero();
        assertThat(run.output()).isEqualTo("301\n");
        assertThat(run.kv("--connect", addresses(3), "shards", "status")).isZero();
        assertThat(run.output()).hasLineCount(3).contains(addresses(1));
        assertThat(sharded(2, "count")).isEqualTo(2);
        assertThat(run.errors()).contains("this program was given " + addresses(2));
    }

    @Test
    void oneServerOfSeveralIsNeitherReadNorWrittenAlone() {
        sharded(3, "put", "user:1", "Alice");

        assertThat(run.kv("--connect", addresses(1), "put", "user:1", "Bob")).isEqualTo(2);
        assertThat(run.errors()).contains("use --sharded --connect " + addresses(3));
        assertThat(run.kv("--connect", addresses(1), "scan")).isEqualTo(2);
        assertThat(run.errors()).contains("this server holds only one shard");
    }

    @Test
    void aConditionIsRefusedAtOneServerBecauseTheEntryMayBeOnAnother() {
        sharded(3, "put", "user:1", "Alice");

        for (Served served : servers) {
            assertThat(run.kv("--connect", served.server().address(), "put", "user:1", "Bob", "--if-absent"))
                    .isEqualTo(2);
            assertThat(run.errors()).contains("use --sharded --connect " + addresses(3));
        }
    }

    @Test
    void conditionsAndVersionsWorkWithAllServers() {
        assertThat(sharded(3, "put", "user:1", "Alice", "--if-absent"))
                .as(run.errors())
                .isZero();
        assertThat(sharded(3, "put", "user:1", "Bob", "--if-absent")).isEqualTo(1);
        assertThat(sharded(3, "get", "user:1", "--show", "version")).isZero();
        String version = run.output().strip();

        assertThat(sharded(3, "put", "user:1", "Bob", "--if-version", version)).isZero();

        assertThat(sharded(3, "put", "user:1", "Eve", "--if-version", version)).isEqualTo(1);
        assertThat(sharded(3, "get", "user:1")).isZero();
        assertThat(run.output()).isEqualTo("Bob");
    }

    @Test
    void lockUsesTheServerOfItsKey() {
        sharded(3, "put", "user:1", "Alice");

        assertThat(sharded(3, "lock", "user:1", "--", "true")).isEqualTo(2);

        assertThat(run.errors()).contains("holds ordinary data, not a lock");
    }

    @Test
    @LongTest
    void aServerThatIsDownIsNamed() throws IOException {
        imported(3, 50);
        servers.get(1).server().close();

        assertThat(sharded(3, "count")).isEqualTo(4);

        assertThat(run.errors())
                .contains("no server answers at " + servers.get(1).server().address());
    }

    @Test
    void mistakesAreExplained() {
        assertThat(run.kv("--sharded", "count")).isEqualTo(2);
        assertThat(run.errors()).contains("--sharded needs the servers that share the entries");
        assertThat(run.kv("shards", "move")).isEqualTo(2);
        assertThat(run.errors()).contains("shards needs the servers");
    }

    private int imported(int count, int entries) {
        run.input(IntStream.range(0, entries)
                .mapToObj(i -> "{\"key\":\"key" + i + "\",\"value\":\"v\"}\n")
                .collect(Collectors.joining()));
        return sharded(count, "import", "-");
    }

    private int sharded(int count, String... command) {
        List<String> words = new ArrayList<>(List.of("--sharded", "--connect", addresses(count)));
        words.addAll(List.of(command));
        return run.kv(words.toArray(String[]::new));
    }

    private String addresses(int count) {
        return servers.subList(0, count).stream()
                .map(server -> server.server().address())
                .collect(Collectors.joining(","));
    }
}
