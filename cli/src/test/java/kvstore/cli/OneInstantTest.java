package kvstore.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.Cursor;
import kvstore.ForwardingStore;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Snapshot;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.io.sim.SimulatedDisk;
import kvstore.net.KvServer;
import kvstore.net.ServedStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exports, scans and counts of a remote store show one instant, or fail. */
class OneInstantTest {
    private final Deque<Closeable> open = new ArrayDeque<>();
    private final Run run = new Run(Path.of("not used"));
    private final AtomicInteger writes = new AtomicInteger();

    private volatile boolean isBusy;

    @AfterEach
    void close() throws IOException {
        for (Closeable resource : open) {
            resource.close();
        }
    }

    @Test
    void serverIsReadThroughASnapshot() throws IOException {
        run.variable("KV_CONNECT", serve(new ForwardingStore(memory()) {
            // Like a sharded cluster's scan during a batch, shows only a part of it.
            @Override
            public Cursor scan(KeyRange range) throws IOException {
                return super.scan(KeyRange.prefix("a".getBytes(UTF_8)));
            }
        }));
        run.input("a,1\nb,1\n").kv("import", "-", "--no-header");

        for (String command : new String[] {"scan", "scan --reverse", "export -"}) {
            assertThat(run.kv(command.split(" "))).as(run::errors).isZero();
            assertThat(run.output()).as(command).hasLineCount(2);
        }
        run.kv("count");
        assertThat(run.output()).isEqualTo("2\n");
        run.input("SCAN\nCOUNT\n").kv();
        assertThat(run.output()).contains("a\t1\nb\t1\n", "2");
    }

    @Test
    void shardedServersThatKeepChangingFailAndLeaveTheLastExport(@TempDir Path directory) throws IOException {
        run.variable("KV_CONNECT", serve(busy()) + "," + serve(busy()));
        String file = directory.resolve("all.jsonl").toString();
        run.kv("--sharded", "put", "a", "1");
        assertThat(run.kv("--sharded", "export", file)).as(run::errors).isZero();
        String exported = Files.readString(Path.of(file));

        isBusy = true;

        assertThat(run.kv("--sharded", "export", file)).isEqualTo(4);
        assertThat(run.errors()).contains("no common snapshot", "--per-server");
        assertThat(Path.of(file)).hasContent(exported);
        assertThat(run.kv("--sharded", "scan")).isEqualTo(4);
        assertThat(run.kv("--sharded", "count")).isEqualTo(4);
        assertThat(run.input("COUNT\n").kv("--sharded")).isEqualTo(4);
        assertThat(run.kv("--sharded", "count", "a")).as("other keys").isZero();
        assertThat(run.kv("--sharded", "export", file, "--per-server")).isZero();
    }

    /** A store whose counter changes before every snapshot. Only the key's owner shows it to a scan. */
    private KeyValueStore busy() throws IOException {
        return new ForwardingStore(memory()) {
            @Override
            public Snapshot snapshot() throws IOException {
                if (isBusy) {
                    put("counter".getBytes(UTF_8), ("" + writes.incrementAndGet()).getBytes(UTF_8));
                }
                return super.snapshot();
            }
        };
    }

    private static KeyValueStore memory() throws IOException {
        return StorageEngine.named("map")
                .open(Path.of("/data"), StoreOptions.defaults().withDisk(new SimulatedDisk()));
    }

    private String serve(KeyValueStore store) throws IOException {
        open.push(store);
        ServedStore service = new ServedStore(store, "map");
        open.push(service);
        KvServer server = KvServer.start(service, "127.0.0.1", 0);
        open.push(server);
        return server.address();
    }
}
