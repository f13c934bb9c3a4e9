package kvstore.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.StoreOptions;
import kvstore.admin.cluster.LocalNode;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.StateDirectories;
import kvstore.io.RealDisk;

/** Reads the files of a stopped node that is not sharded. */
public final class StoredEntries {
    private StoredEntries() {}

    /** Reads the data of a stopped node. */
    public static Map<String, String> contents(LocalNode node) throws IOException {
        Map<String, String> entries = new TreeMap<>();
        forEach(node, (key, value) -> entries.put(new String(key, UTF_8), new String(value, UTF_8)));
        return entries;
    }

    /** The number of entries of a stopped node. */
    public static long count(LocalNode node) throws IOException {
        LongAdder entries = new LongAdder();
        forEach(node, (key, value) -> entries.increment());
        return entries.sum();
    }

    private static void forEach(LocalNode node, BiConsumer<byte[], byte[]> entry) throws IOException {
        try (Stream<Path> inside = Files.list(node.directory())) {
            Path group = inside.filter(Files::isDirectory).findFirst().orElseThrow();
            StateDirectories states = new StateDirectories(group.resolve("data"), RealDisk.instance());
            try (GroupStore store = GroupStore.open(states.current(), StoreOptions.defaults());
                    Snapshot snapshot = store.snapshot();
                    Cursor cursor = snapshot.scan(KeyRange.all())) {
                while (cursor.next()) {
                    entry.accept(cursor.key(), cursor.value());
                }
            }
        }
    }
}
