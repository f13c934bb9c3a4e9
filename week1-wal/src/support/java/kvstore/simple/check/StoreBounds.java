package kvstore.simple.check;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import kvstore.io.sim.DiskOperation;
import kvstore.io.sim.Fault;
import kvstore.io.sim.OperationKind;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.adapter.SimpleStore;
import kvstore.simple.adapter.StoreCreator;
import org.jspecify.annotations.Nullable;

/**
 * Checks the bounds of docs/week1/own-map.md and docs/week2/own-lsm.md. Each is a count at the simulated disk, so it
 * depends neither on the machine nor on the store's design. An instance runs one check.
 */
public final class StoreBounds {
    private static final int KIB = 1 << 10;
    private static final int MIB = 1 << 20;
    private static final int MEMTABLE_BYTES = 512 * KIB;
    private static final int LARGE_COUNT = 8192;
    private static final int SAMPLES = 100;

    private final StoreCreator creator;
    private final long seed;
    private final Random random;
    private final List<String> history = new ArrayList<>();
    private SimulatedDisk disk;
    private MeteredDisk meter;

    public StoreBounds(StoreCreator creator, long seed) throws IOException {
        this.creator = creator;
        this.seed = seed;
        this.random = new Random(seed);
        this.disk = Trial.emptyDisk();
        this.meter = new MeteredDisk(disk);
    }

    /** Checks that a write without sync neither rewrites the store nor waits for the disk. */
    public void checkCostOfWrites() throws IOException {
        try (SimpleStore store = open()) {
            write(store, entries(1000, 100));
            requireAtMost("bytes written", bytesWritten(), MIB);
            long fsyncs = disk.history().operations().stream()
                    .filter(done -> done.kind() == OperationKind.FORCE || done.kind() == OperationKind.FORCE_DIRECTORY)
                    .count();
            requireAtMost("fsyncs", fsyncs, 100);
        }
    }

    /** Checks that a flush frees the space of overwritten and deleted values, also those of earlier processes. */
    public void checkSpaceAfterFlush() throws IOException {
        for (int life = 0; life < 3; life++) {
            try (SimpleStore store = open()) {
                List<KeyValue> entries = entries(200, KIB);
                write(store, entries);
                for (KeyValue entry : entries.subList(50, entries.size())) {
                    store.write(List.of(new KeyValue(entry.key(), null)), false);
                }
                history.add("150 of these keys are deleted, which leaves 50 KiB");
                if (life > 0) {
                    store.flush();
                    history.add("flush()");
                    requireAtMost("bytes in files", disk.usedBytes(), 2 * 50 * KIB + 16 * KIB);
                }
            }
            history.add("close()");
        }
    }

    /**
     * Checks the memory of a store that has 16 times more data than its memtable. The values are random, so a value
     * that the store returns while all disk reads fail was in memory, whichever objects held it.
     */
    public void checkMemory() throws IOException {
        List<KeyValue> entries = entries(LARGE_COUNT, KIB);
        try (SimpleStore store = open()) {
            write(store, entries);
            requireAtMost("bytes of values in memory", bytesInMemory(store, entries), 2 * MIB);

            EntryIterator scan = store.scan(Bytes.EMPTY);
            requireEntry("a full scan", entries.get(0), scan.next());
            history.add("scan(\"\").next(), and then next() until it needs the disk");
            requireAtMost("bytes of values in the scan's memory", bytesInMemory(scan), 2 * MIB);

            scan = store.scan(Bytes.EMPTY);
            for (KeyValue entry : entries) {
                requireEntry("a full scan", entry, scan.next());
            }
            history.add("a full scan");
            requireAtMost("bytes of values in memory", bytesInMemory(store, entries), 2 * MIB);
        }
    }

    /** Estimates from every eighth key, because each failed get costs an exception. */
    private long bytesInMemory(SimpleStore store, List<KeyValue> entries) {
        history.add("gets, while all disk reads fail; a value that is still returned was in memory");
        disk.inject(Fault.at(1).on(OperationKind.READ).fromThenOn());
        long bytes = 0;
        for (int i = 0; i < entries.size(); i += 8) {
            try {
                byte[] key = entries.get(i).key();
                requireEntry("a get", entries.get(i), new KeyValue(key, store.get(key)));
                bytes += 8 * KIB;
            } catch (IOException e) {
                // The value is only on the disk.
            }
        }
        disk.clearFaults();
        return bytes;
    }

    private long bytesInMemory(EntryIterator scan) {
        disk.inject(Fault.at(1).on(OperationKind.READ).fromThenOn());
        long bytes = 0;
        try {
            while (bytes < LARGE_COUNT * KIB && scan.next() != null) {
                bytes += KIB;
            }
        } catch (IOException e) {
            // The rest is only on the disk.
        }
        disk.clearFaults();
        return bytes;
    }

    /** Checks the bytes that such a store writes and keeps, and that it reads to recover and to find a key. */
    public void checkDiskTraffic() throws IOException {
        List<KeyValue> entries = entries(LARGE_COUNT, KIB);
        SimulatedDisk killed;
        try (SimpleStore store = open()) {
            write(store, entries);
            store.write(List.of(), true);
            requireAtMost("bytes written", bytesWritten(), 64 * MIB);
            requireAtMost("bytes in files", disk.usedBytes(), 12 * MIB);
            killed = disk.killed();
        }
        history.add("write([], sync), and the process is killed");
        disk = killed;
        meter = new MeteredDisk(killed);
        try (SimpleStore store = open()) {
            requireAtMost("bytes read by recover()", meter.bytesRead(), 2 * MIB);
            history.add(SAMPLES + " gets and " + SAMPLES + " scans of two entries, at random keys");
            long byGets = 0;
            long byScans = 0;
            for (int i = 0; i < SAMPLES; i++) {
                int at = random.nextInt(entries.size() - 1);
                byte[] key = entries.get(at).key();
                long before = meter.bytesRead();
                requireEntry("a get", entries.get(at), new KeyValue(key, store.get(key)));
                long between = meter.bytesRead();
                EntryIterator scan = store.scan(key);
                requireEntry("a scan", entries.get(at), scan.next());
                requireEntry("a scan", entries.get(at + 1), scan.next());
                byGets += between - before;
                byScans += meter.bytesRead() - between;
            }
            requireAtMost("bytes read per get", byGets / SAMPLES, 256 * KIB);
            requireAtMost("bytes read per short scan", byScans / SAMPLES, 256 * KIB);
        }
    }

    /** Checks that the stack depth of a scan does not grow with the number of tombstones that it skips. */
    public void checkScanOverDeletes() throws IOException {
        try (SimpleStore store = open()) {
            List<KeyValue> batch = new ArrayList<>();
            for (int i = 0; i < 50_000; i++) {
                batch.add(Fixtures.tombstone("key" + i));
            }
            KeyValue last = new KeyValue(Fixtures.bytes("last"), Step.value(1, 10, random));
            batch.add(last);
            store.write(batch, false);
            history.add("write(50000 deletes, and a put of a greater key)");
            try {
                requireEntry("a full scan", last, store.scan(Bytes.EMPTY).next());
            } catch (StackOverflowError e) {
                throw failure("a full scan threw " + e);
            }
        }
    }

    private SimpleStore open() throws IOException {
        SimpleStore store = creator.create(meter, Fixtures.DATA, MEMTABLE_BYTES);
        store.recover();
        history.add("recover()");
        return store;
    }

    /** Returns puts in key order. */
    private List<KeyValue> entries(int count, int valueBytes) {
        List<KeyValue> entries = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            entries.add(new KeyValue(Fixtures.bytes("key" + (10_000 + i)), Step.value(i, valueBytes, random)));
        }
        return entries;
    }

    private void write(SimpleStore store, List<KeyValue> entries) throws IOException {
        List<KeyValue> shuffled = new ArrayList<>(entries);
        Collections.shuffle(shuffled, random);
        for (KeyValue entry : shuffled) {
            store.write(List.of(entry), false);
        }
        int valueBytes = entries.get(0).size() - entries.get(0).key().length;
        history.add(entries.size() + " writes without sync, in random key order, each one put of " + valueBytes + " B");
    }

    private long bytesWritten() {
        return disk.history().operations().stream()
                .mapToLong(operation -> operation instanceof DiskOperation.Append append ? append.length() : 0)
                .sum();
    }

    private void requireEntry(String read, KeyValue expected, @Nullable KeyValue actual) {
        if (!expected.equals(actual)) {
            throw failure(read + " is wrong\n  expected: " + Step.shown(expected) + "\n   but was: "
                    + (actual == null ? "the end" : actual.isTombstone() ? "null" : Step.shown(actual)));
        }
    }

    private void requireAtMost(String what, long actual, long limit) {
        if (actual > limit) {
            throw failure(String.format(Locale.ROOT, "%s: %,d, but the contract allows %,d", what, actual, limit));
        }
    }

    private AssertionError failure(String verdict) {
        return new AssertionError(verdict + "\nHistory:\n  " + String.join("\n  ", history) + "\nFiles: "
                + Timeline.files(disk) + "\n(seed " + seed + ")");
    }
}
