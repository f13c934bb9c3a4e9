package kvstore.sharded;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Reader;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.WriteBatch;
import kvstore.hashing.Method;
import kvstore.io.sim.SimulatedDisk;
import org.jspecify.annotations.Nullable;

/**
 * In-process servers with in-memory stores. Any number of clients can use them, and each client can be stopped before
 * any step.
 */
final class LocalServers implements Closeable {
    /** A small batch size, so that moving a few entries takes many steps. */
    private static final int ENTRIES_AT_ONCE = 3;

    private final Map<String, LocalShard> byName = new ConcurrentHashMap<>();

    /** Hook that runs before each client operation on a server. */
    interface Step {
        void before() throws IOException;
    }

    static ServerList list(String names) {
        return new ServerList(
                Method.RENDEZVOUS,
                names.chars()
                        .mapToObj(name -> String.valueOf((char) name))
                        .map(name -> new Server(name, name))
                        .toList());
    }

    /** @param names one letter per server */
    ShardedStore open(String names) throws IOException {
        return ShardedStore.open(list(names), shards(() -> {}));
    }

    void move(String names, Step step) throws IOException {
        try (ShardMove move = ShardMove.to(list(names), ShardMove.Progress.NONE, shards(step))) {
            move.run();
        }
    }

    void move(String names) throws IOException {
        move(names, () -> {});
    }

    Shards shards(Step step) {
        return new Shards(server -> new Watched(at(server.name()), step), ENTRIES_AT_ONCE);
    }

    LocalShard at(String name) {
        return byName.computeIfAbsent(name, missing -> {
            try {
                return new LocalShard(StorageEngine.named("map")
                        .open(Path.of("/data"), StoreOptions.defaults().withDisk(new SimulatedDisk())));
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
    }

    /** Returns a server's keys, including the sharded store's internal keys. */
    List<String> keysAt(String name) throws IOException {
        return new ArrayList<>(entries(at(name).store()).keySet());
    }

    static NavigableMap<String, String> entries(Reader reader) throws IOException {
        NavigableMap<String, String> entries = new TreeMap<>();
        try (Cursor cursor = reader.scan(KeyRange.all())) {
            while (cursor.next()) {
                String before = entries.put(new String(cursor.key(), UTF_8), new String(cursor.value(), UTF_8));
                if (before != null) {
                    throw new AssertionError("found twice: " + new String(cursor.key(), UTF_8));
                }
            }
        }
        return entries;
    }

    @Override
    public void close() throws IOException {
        Shards.closeAll(byName.values());
    }

    /** One client's handle to a server. The server stays open when the client exits. */
    private record Watched(Shard shard, Step step) implements Shard {
        @Override
        public KeyValueStore store() throws IOException {
            step.before();
            return shard.store();
        }

        @Override
        public boolean write(WriteBatch batch, byte[] record) throws IOException {
            step.before();
            return shard.write(batch, record);
        }

        @Override
        public boolean replaceRecord(byte @Nullable [] expected, byte[] next) throws IOException {
            step.before();
            return shard.replaceRecord(expected, next);
        }

        @Override
        public List<byte @Nullable []> values(List<byte[]> keys) throws IOException {
            step.before();
            return shard.values(keys);
        }

        @Override
        public void close() {}
    }
}
