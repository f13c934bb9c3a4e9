package kvstore.cli.store;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.LocalStore;
import kvstore.Reader;
import kvstore.Snapshot;
import kvstore.internal.Decorators;
import kvstore.internal.ForwardingCursor;
import kvstore.io.Closing;
import kvstore.net.Slots;
import kvstore.net.client.RemoteSnapshot;
import org.jspecify.annotations.Nullable;

/** How a command's scan is made to show one instant. */
public enum ScanIsolation {
    /** Scans the store itself, which suffices for an embedded store or a transaction. */
    DIRECT,

    /** Scans a snapshot, because a cluster's own scan reads each shard at a different instant. */
    SNAPSHOT,

    /**
     * For sharded servers, which take their snapshots independently: compares two successive snapshots (a double
     * collect). Keys that are equal in both existed together in between, unless a write was undone in that interval.
     */
    DOUBLE_COLLECT;

    private static final int COUNT_CHUNK_KEYS = 10_000;

    /** Opens a cursor on a store or a snapshot. */
    @FunctionalInterface
    public interface Scan {
        Cursor open(Reader reader) throws IOException;
    }

    /**
     * Opens a cursor that shows one instant, or whose {@code next} throws.
     *
     * @param range the range that {@code scan} reads
     */
    public Cursor open(KeyValueStore store, KeyRange range, Scan scan) throws IOException {
        if (this == DIRECT) {
            return scan.open(store);
        }
        boolean spansServers = this == DOUBLE_COLLECT && Slots.ofRange(range).isEmpty();
        Resources resources = new Resources();
        try {
            Reader first = resources.add(store.snapshot());
            Cursor second = spansServers ? resources.add(scan.open(resources.add(store.snapshot()))) : null;
            return new SnapshotCursor(resources.add(scan.open(first)), second, resources);
        } catch (IOException | RuntimeException | Error e) {
            Closing.after(e, resources);
            throw e;
        }
    }

    /** Returns the number of keys that a range had at one instant. */
    public long count(KeyValueStore store, KeyRange range) throws IOException {
        if (Decorators.innermost(store) instanceof LocalStore) { // other engines may buffer a descending scan
            try (Snapshot snapshot = store.snapshot()) {
                return new ParallelCount(snapshot, range, COUNT_CHUNK_KEYS).count();
            }
        }
        if (this != SNAPSHOT) {
            return count(open(store, range, reader -> reader.scan(range)));
        }
        try (Snapshot snapshot = store.snapshot()) {
            return snapshot instanceof RemoteSnapshot remote ? remote.count(range) : count(snapshot.scan(range));
        }
    }

    private static long count(Cursor cursor) throws IOException {
        try (cursor) {
            long count = 0;
            while (cursor.next()) {
                count++;
            }
            return count;
        }
    }

    /** Closes its members in reverse order. */
    private static final class Resources implements Closeable {
        private final Deque<Closeable> open = new ArrayDeque<>();

        <T extends Closeable> T add(T resource) {
            open.push(resource);
            return resource;
        }

        @Override
        public void close() throws IOException {
            while (!open.isEmpty()) {
                try {
                    open.pop().close();
                } catch (IOException | RuntimeException e) {
                    Closing.after(e, this);
                    throw e;
                }
            }
        }
    }

    private static final class SnapshotCursor extends ForwardingCursor {
        private final @Nullable Cursor second;
        private final Closeable resources;

        SnapshotCursor(Cursor cursor, @Nullable Cursor second, Closeable resources) {
            super(cursor);
            this.second = second;
            this.resources = resources;
        }

        @Override
        public boolean next() throws IOException {
            boolean found = cursor.next();
            if (second != null && (found != second.next() || (found && !isAtSameEntry(second)))) {
                throw new IOException("the keys are changing, and sharded servers have no common snapshot; try again"
                        + " or pause the writers, or pass --per-server to 'kv export', 'kv scan' or 'kv count' to"
                        + " read each server at its own instant");
            }
            return found;
        }

        private boolean isAtSameEntry(Cursor other) {
            return Arrays.equals(key(), other.key()) && Arrays.equals(value(), other.value());
        }

        @Override
        public void close() throws IOException {
            resources.close();
        }
    }
}
