package kvstore.simple.adapter;

import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import kvstore.KeyRange;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import org.jspecify.annotations.Nullable;

/**
 * Copy-on-write views of a store that is not a {@link ConcurrentStore}. A view reads from the store under the writers'
 * lock. The store keeps no old versions, so the view copies its range into memory if the store is about to change.
 */
final class LockedViews {
    private final ManagedStore store;
    private final Object lock;

    /** The views that still read from the store itself. */
    private final Set<View> attached = new HashSet<>();

    LockedViews(ManagedStore store, Object lock) {
        this.store = store;
        this.lock = lock;
    }

    ReadView open(KeyRange range) {
        synchronized (lock) {
            View view = new View(range);
            attached.add(view);
            return view;
        }
    }

    /** Must be called under the lock, before each change. */
    void detachAll() {
        attached.forEach(View::detach);
        attached.clear();
    }

    /** The store's entries, or a copy of them. */
    private interface Source {
        EntryIterator scan(byte[] from) throws IOException;
    }

    private final class View implements ReadView {
        private final KeyRange range;
        private Source source = store::scan;

        View(KeyRange range) {
            this.range = range;
        }

        void detach() {
            try {
                NavigableMap<byte[], KeyValue> copy = new TreeMap<>(Bytes::compare);
                ViewCursor.within(range, store.scan(ViewCursor.startOf(range)))
                        .toList()
                        .forEach(entry -> copy.put(entry.key(), entry));
                source = from -> EntryIterator.of(copy.tailMap(from).values());
            } catch (IOException | RuntimeException | OutOfMemoryError e) {
                source = from -> {
                    throw e;
                }; // fails the view instead of the unrelated write
            }
        }

        @Override
        public EntryIterator scan(byte[] from) throws IOException {
            synchronized (lock) {
                return new Scan(from);
            }
        }

        @Override
        public void close() {
            synchronized (lock) {
                attached.remove(this);
            }
        }

        /** Continues in the copy, after the last key that it has read from the store. */
        private final class Scan implements EntryIterator {
            private final byte[] from;
            private Source opened = source;
            private EntryIterator entries;
            private byte @Nullable [] lastKey;

            Scan(byte[] from) throws IOException {
                this.from = from;
                this.entries = source.scan(from);
            }

            @Override
            public @Nullable KeyValue next() throws IOException {
                synchronized (lock) {
                    if (!opened.equals(source)) {
                        entries = source.scan(lastKey == null ? from : Arrays.copyOf(lastKey, lastKey.length + 1));
                        opened = source;
                    }
                    KeyValue entry = entries.next();
                    lastKey = entry == null ? lastKey : entry.key();
                    return entry;
                }
            }
        }
    }
}
