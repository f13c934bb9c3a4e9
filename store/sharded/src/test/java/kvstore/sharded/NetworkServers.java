package kvstore.sharded;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.TimeSource;
import kvstore.hashing.Method;
import kvstore.io.sim.SimulatedDisk;
import kvstore.net.KvServer;
import kvstore.net.ServedStore;

/** Three networked servers named a, b and c. Each server's clock is an hour behind the previous one's. */
final class NetworkServers implements Closeable {
    /** A small batch size, so that moving a few entries takes many steps. */
    private static final int ENTRIES_AT_ONCE = 3;

    private record Served(KeyValueStore store, ServedStore service, KvServer server) {
        static Served start(KeyValueStore store, int port) throws IOException {
            ServedStore service = new ServedStore(store, "map");
            return new Served(store, service, KvServer.start(service, "127.0.0.1", port));
        }

        void stop() throws IOException {
            try (service;
                    server) {
                return;
            }
        }
    }

    private final Map<Character, Served> byName = new HashMap<>();
    private final AtomicLong passedMillis = new AtomicLong();

    NetworkServers() throws IOException {
        for (char name = 'a'; name <= 'c'; name++) {
            StoreOptions options = StoreOptions.defaults()
                    .withDisk(new SimulatedDisk())
                    .withTimeSource(new Behind(TimeUnit.HOURS.toMillis(name - 'a')));
            byName.put(name, Served.start(StorageEngine.named("map").open(Path.of("/data"), options), 0));
        }
    }

    /** @param names one letter per server */
    ServerList list(String names) {
        List<Server> servers = new ArrayList<>();
        for (int i = 0; i < names.length(); i++) {
            char name = names.charAt(i);
            servers.add(new Server(String.valueOf(name), at(name).server().address()));
        }
        return new ServerList(Method.RENDEZVOUS, servers);
    }

    ShardedStore open(String names) throws IOException {
        return ShardedStore.open(list(names), new Shards(ServedShard::new));
    }

    void move(String names) throws IOException {
        move(names, () -> {});
    }

    /** @param between runs after each batch of the move */
    void move(String names, LocalServers.Step between) throws IOException {
        ShardMove.Progress progress = new ShardMove.Progress() {
            @Override
            public void at(ShardMove.Work work, long entries) {
                try {
                    between.before();
                } catch (IOException e) {
                    throw new AssertionError(e);
                }
            }
        };
        try (ShardMove move = ShardMove.to(list(names), progress, new Shards(ServedShard::new, ENTRIES_AT_ONCE))) {
            move.run();
        }
    }

    void restart(char name) throws IOException {
        Served before = at(name);
        int port = before.server().port();
        before.stop();
        pass(Duration.ofSeconds(1)); // versions are seeded from the clock
        byName.put(name, Served.start(before.store(), port));
    }

    void pass(Duration time) {
        passedMillis.addAndGet(time.toMillis());
    }

    KeyValueStore storeOf(char name) {
        return at(name).store();
    }

    String addressOf(char name) {
        return at(name).server().address();
    }

    ServedStore serviceOf(char name) {
        return at(name).service();
    }

    private Served at(char name) {
        return Objects.requireNonNull(byName.get(name));
    }

    @Override
    public void close() throws IOException {
        for (Served served : byName.values()) {
            served.stop();
            served.store().close();
        }
    }

    private final class Behind implements TimeSource {
        private final long millis;

        Behind(long millis) {
            this.millis = millis;
        }

        @Override
        public long wallMillis() {
            return SYSTEM.wallMillis() + passedMillis.get() - millis;
        }

        @Override
        public long steadyNanos() {
            return SYSTEM.steadyNanos() + TimeUnit.MILLISECONDS.toNanos(passedMillis.get());
        }

        @Override
        public void sleep(long millis) {
            pass(Duration.ofMillis(millis));
        }
    }
}
