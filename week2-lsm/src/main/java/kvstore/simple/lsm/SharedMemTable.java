package kvstore.simple.lsm;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Predicate;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import org.jspecify.annotations.Nullable;

/**
 * A {@link MemTable} for one writer and many readers. Its lock is held only for work in memory, and never during disk
 * I/O. It also makes each batch visible at once.
 *
 * <p>Most gets are for keys that the memtable lacks. So each write sets the bit that a hash of its key selects, and a get
 * whose bit is clear needs neither the lock nor the search. Week 3 refines this into a Bloom filter.
 */
final class SharedMemTable {
    private final AtomicLongArray written;
    private final MemTable table = new MemTable();
    private final Set<Snapshot> snapshots = new HashSet<>();
    private long operations;

    /** @param limit the size at which the memtable is full. Its entries then set at most one bit in six. */
    SharedMemTable(long limit) {
        written = new AtomicLongArray(Math.clamp(limit / 1024, 1, 1 << 20));
    }

    void put(KeyValue entry) {
        putAll(List.of(entry));
    }

    synchronized void putAll(List<KeyValue> batch) {
        for (KeyValue entry : batch) {
            for (Snapshot snapshot : snapshots) {
                snapshot.preserve(entry.key());
            }
            int bit = bitOf(entry.key());
            written.set(bit / Long.SIZE, written.get(bit / Long.SIZE) | 1L << bit);
            table.put(entry);
            operations++;
        }
    }

    /** Returns the key's entry, which may be a tombstone, or {@code null} if there is none. */
    @Nullable
    KeyValue get(byte[] key) {
        int bit = bitOf(key);
        if ((written.get(bit / Long.SIZE) & 1L << bit) == 0) {
            return null;
        }
        synchronized (this) {
            return table.get(key);
        }
    }

    private int bitOf(byte[] key) {
        return Math.floorMod(Bytes.checksum(key), written.length() * Long.SIZE);
    }

    /** Only the writer may call this method. */
    long bytes() {
        return table.bytes();
    }

    synchronized long operations() {
        return operations;
    }

    /** Iterates without the lock, so the memtable must no longer change. Includes tombstones. */
    EntryIterator scan(byte[] from) {
        return table.scan(from);
    }

    synchronized Snapshot snapshot(Predicate<byte[]> inRange) {
        Snapshot snapshot = new Snapshot(inRange);
        snapshots.add(snapshot);
        return snapshot;
    }

    /** A range of the memtable at one instant. It copies nothing, but remembers each entry that a write replaces. */
    final class Snapshot implements AutoCloseable {
        private final Predicate<byte[]> inRange;

        /** For each key that was written since: its entry at that instant, or empty if it had none. */
        private final Map<byte[], Optional<KeyValue>> earlier = new TreeMap<>(Bytes::compare);

        private Snapshot(Predicate<byte[]> inRange) {
            this.inRange = inRange;
        }

        private void preserve(byte[] key) {
            if (inRange.test(key)) {
                earlier.computeIfAbsent(key, _ -> Optional.ofNullable(table.get(key)));
            }
        }

        /** Iterates over the entries whose key is at least {@code from}, including tombstones. */
        EntryIterator scan(byte[] from) {
            synchronized (SharedMemTable.this) {
                EntryIterator current = table.scan(from);
                return () -> next(current);
            }
        }

        private @Nullable KeyValue next(EntryIterator current) throws IOException {
            synchronized (SharedMemTable.this) {
                for (KeyValue entry = current.next(); entry != null; entry = current.next()) {
                    Optional<KeyValue> visible = earlier.getOrDefault(entry.key(), Optional.of(entry));
                    if (visible.isPresent()) {
                        return visible.get();
                    }
                }
                return null;
            }
        }

        @Override
        public void close() {
            synchronized (SharedMemTable.this) {
                snapshots.remove(this);
            }
        }
    }
}
