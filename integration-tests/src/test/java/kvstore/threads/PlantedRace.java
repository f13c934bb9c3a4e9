package kvstore.threads;

import static kvstore.lab.Entries.bytes;
import static kvstore.lab.Entries.text;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import kvstore.Cursor;
import kvstore.ForwardingStore;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Snapshot;
import kvstore.WriteBatch;
import kvstore.codec.OperationCursor;
import kvstore.internal.WriteBatchInternal;
import org.jspecify.annotations.Nullable;

/** Stores with a planted race, each of a kind that real stores have had. None is visible to a single thread. */
public enum PlantedRace implements UnaryOperator<KeyValueStore> {
    /** Each operation of a batch is committed separately. */
    TORN_BATCH {
        @Override
        public KeyValueStore apply(KeyValueStore real) {
            return new ForwardingStore(real) {
                @Override
                public void write(WriteBatch batch) throws IOException {
                    OperationCursor operation = new OperationCursor().reset(WriteBatchInternal.operations(batch));
                    while (operation.next()) {
                        if (operation.isDelete()) {
                            store.delete(operation.key());
                        } else {
                            store.put(operation.key(), operation.value());
                        }
                        giveOthersTime();
                    }
                }
            };
        }
    },

    /** A cache is invalidated before the write instead of after it, so a reader may refill the old value. */
    STALE_CACHE {
        @Override
        public KeyValueStore apply(KeyValueStore real) {
            Map<String, Optional<byte[]>> cache = new ConcurrentHashMap<>();
            return new ForwardingStore(real) {
                @Override
                public byte @Nullable [] get(byte[] key) throws IOException {
                    Optional<byte[]> known = cache.get(text(key));
                    if (known == null) {
                        known = Optional.ofNullable(store.get(key));
                        giveOthersTime();
                        cache.put(text(key), known);
                    }
                    return known.orElse(null);
                }

                @Override
                public void put(byte[] key, byte[] value) throws IOException {
                    cache.remove(text(key));
                    store.put(key, value);
                }

                @Override
                public void delete(byte[] key) throws IOException {
                    cache.remove(text(key));
                    store.delete(key);
                }

                @Override
                public void write(WriteBatch batch) throws IOException {
                    cache.clear();
                    store.write(batch);
                }
            };
        }
    },

    /**
     * A write returns before it is applied. The writing thread waits for it in its next call, so that thread notices
     * nothing.
     */
    EARLY_ACKNOWLEDGEMENT {
        @Override
        public KeyValueStore apply(KeyValueStore real) {
            ThreadLocal<CompletableFuture<?>> own =
                    ThreadLocal.withInitial(() -> CompletableFuture.completedFuture(null));
            return new ForwardingStore(real) {
                @Override
                public void put(byte[] key, byte[] value) {
                    own.get().join();
                    own.set(CompletableFuture.runAsync(() -> {
                        try {
                            store.put(key, value);
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    }));
                }

                @Override
                public byte @Nullable [] get(byte[] key) throws IOException {
                    own.get().join();
                    return store.get(key);
                }
            };
        }
    },

    /** A get sees a value that is still being written, before other reads do. */
    DIRTY_READ {
        @Override
        public KeyValueStore apply(KeyValueStore real) {
            Map<String, byte[]> inProgress = new ConcurrentHashMap<>();
            return new ForwardingStore(real) {
                @Override
                public byte @Nullable [] get(byte[] key) throws IOException {
                    byte[] dirty = inProgress.get(text(key));
                    return dirty == null ? store.get(key) : dirty.clone();
                }

                @Override
                public void put(byte[] key, byte[] value) throws IOException {
                    inProgress.put(text(key), value);
                    store.put(key, value);
                    giveOthersTime();
                    inProgress.remove(text(key));
                }
            };
        }
    },

    /** A scan reads the keys before {@code k4} and the other keys at different points in time. */
    SCAN_OF_TWO_MOMENTS {
        @Override
        public KeyValueStore apply(KeyValueStore real) {
            return new ForwardingStore(real) {
                @Override
                public Cursor scan(KeyRange range) throws IOException {
                    byte[] middle = bytes("k4");
                    Cursor first = store.scan(KeyRange.of(range.from(), middle));
                    giveOthersTime();
                    return new TwoCursors(first, store.scan(KeyRange.of(middle, range.to())));
                }
            };
        }
    },

    /** A snapshot reads the live store. */
    SNAPSHOT_THAT_MOVES {
        @Override
        public KeyValueStore apply(KeyValueStore real) {
            return new ForwardingStore(real) {
                @Override
                public Snapshot snapshot() {
                    return new LiveSnapshot(store);
                }
            };
        }
    };

    private static final long GAP_NANOS = 50_000;

    /** Widens the race window so that the race shows on any machine. */
    private static void giveOthersTime() {
        LockSupport.parkNanos(GAP_NANOS);
    }

    private record LiveSnapshot(KeyValueStore store) implements Snapshot {
        @Override
        public byte @Nullable [] get(byte[] key) throws IOException {
            return store.get(key);
        }

        @Override
        public Cursor scan(KeyRange range) throws IOException {
            return store.scan(range);
        }

        @Override
        public Cursor scanReverse(KeyRange range) throws IOException {
            return store.scanReverse(range);
        }

        @Override
        public void close() {
            // The store is closed by its owner.
        }
    }

    private static final class TwoCursors implements Cursor {
        private final Cursor first;
        private final Cursor second;
        private boolean inSecond;

        TwoCursors(Cursor first, Cursor second) {
            this.first = first;
            this.second = second;
        }

        @Override
        public boolean next() throws IOException {
            inSecond = inSecond || !first.next();
            return !inSecond || second.next();
        }

        @Override
        public byte[] key() {
            return (inSecond ? second : first).key();
        }

        @Override
        public byte[] value() {
            return (inSecond ? second : first).value();
        }

        @Override
        public void close() throws IOException {
            try (first) {
                second.close();
            }
        }
    }
}
