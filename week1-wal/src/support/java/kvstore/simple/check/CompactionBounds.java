package kvstore.simple.check;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.adapter.SimpleStore;
import kvstore.simple.adapter.StoreCreator;
import org.jspecify.annotations.Nullable;

/** Checks the bounds of docs/week3/own-leveled.md by counts at the disk, like {@link StoreBounds}. An instance runs one check. */
public final class CompactionBounds {
    private static final int WRITES_PER_SCAN = 101;
    private static final int SESSIONS = 200;

    private final StoreCreator creator;
    private final long seed;
    private final Random random;
    private final SimulatedDisk disk;
    private final MeteredDisk meter;
    private final List<String> history = new ArrayList<>();
    private final NavigableMap<byte[], KeyValue> live = new TreeMap<>(Bytes::compare);
    private int writes;

    public CompactionBounds(StoreCreator creator, long seed) throws IOException {
        this.creator = creator;
        this.seed = seed;
        this.random = new Random(seed);
        this.disk = Trial.emptyDisk();
        this.meter = new MeteredDisk(disk);
    }

    /** Checks that the files stay within a multiple of the live data. The keys are long, so that tombstones count. */
    public void checkSpace() throws IOException {
        try (SimpleStore store = open(WriteWorkload.MEMTABLE_BYTES)) {
            List<KeyValue> entries = fill(store, 250, 400, 600);
            history.add("writes that overwrite one of them, or delete one and add another");
            for (int i = 1; i <= 4000; i++) {
                int at = random.nextInt(entries.size());
                byte[] old = entries.get(at).key();
                KeyValue put = new KeyValue(i % 2 == 0 ? old : noise(400), noise(600));
                write(store, i % 2 == 0 ? List.of(put) : List.of(new KeyValue(old, null), put));
                entries.set(at, put);
                requireAtMost("bytes in files after write " + i, (double) disk.usedBytes(), 4 * 250 * 1000);
            }
            requireContents(store);
        }
    }

    /** Checks that short sessions, such as one {@code kv put} each, leave neither more files nor a longer log. */
    public void checkSpaceAcrossSessions() throws IOException {
        byte[] key = noise(10);
        history.add("sessions of recover(), at most one put of the same key, and close()");
        int session = 0;
        for (int valueBytes : new int[] {10, 1000, 0}) {
            history.add(SESSIONS + (valueBytes == 0 ? " without a put" : " with a value of " + valueBytes + " B"));
            for (int i = 0; i < SESSIONS; i++) {
                try (SimpleStore store = creator.create(meter, Fixtures.DATA, WriteWorkload.MEMTABLE_BYTES)) {
                    store.recover();
                    requireContents(store);
                    if (valueBytes > 0) {
                        write(store, List.of(new KeyValue(key, noise(valueBytes))));
                    }
                }
                session++;
                requireAtMost(
                        "files after session " + session,
                        disk.list(Fixtures.DATA).size(),
                        40);
                requireAtMost("bytes in files after session " + session, (double) disk.usedBytes(), 128 << 10);
            }
        }
    }

    /** Checks that a full compaction frees overwritten values, deleted ones, and with long keys also the tombstones. */
    public void checkSpaceAfterFullCompaction() throws IOException {
        try (SimpleStore store = open(WriteWorkload.MEMTABLE_BYTES)) {
            for (int keyBytes : new int[] {16, 400}) {
                List<KeyValue> entries = fill(store, 250, keyBytes, 1000 - keyBytes);
                compact(store);
                history.add("five of them get an empty value, and all but ten others are deleted");
                for (int i = 10; i < entries.size(); i++) {
                    write(store, List.of(new KeyValue(entries.get(i).key(), i < 15 ? Bytes.EMPTY : null)));
                }
                compact(store);
            }
        }
    }

    private void compact(SimpleStore store) throws IOException {
        store.flush();
        fullCompactionOf(store).run();
        history.add("flush(), and the full compaction");
        long liveBytes = live.values().stream().mapToLong(KeyValue::size).sum();
        requireAtMost("bytes in files", (double) disk.usedBytes(), 2.0 * liveBytes + (16 << 10));
        requireContents(store);
    }

    static SimpleStore.Change fullCompactionOf(SimpleStore store) {
        return store.fullCompaction()
                .orElseThrow(() -> new AssertionError("fullCompaction() is empty, so COMPACT fails; override it"));
    }

    /** Runs a workload of the write budget, and checks its scans. Without them, the best design would never merge. */
    public double bytesWrittenPerByte(WriteWorkload workload) throws IOException {
        try (SimpleStore store = open(WriteWorkload.MEMTABLE_BYTES)) {
            history.add("the writes of the budget, and a scan of one entry after every " + WRITES_PER_SCAN);
            List<Integer> filesByScan = new ArrayList<>();
            double written = workload.run(disk, batch -> {
                write(store, batch);
                if (writes % WRITES_PER_SCAN == 0) {
                    byte[] from = batch.getFirst().key();
                    Map.Entry<byte[], KeyValue> first = live.ceilingEntry(from);
                    meter.takeFilesRead();
                    requireEntry(
                            "a scan",
                            first == null ? null : first.getValue(),
                            store.scan(from).next());
                    filesByScan.add(meter.takeFilesRead());
                }
            });
            requireAtMost(
                    "files read per scan",
                    filesByScan.stream().mapToInt(files -> files).average().orElseThrow(),
                    12);
            requireContents(store);
            return written;
        }
    }

    /** Checks the reads of a reopened store whose keys are too many bytes to be read into memory. */
    public void checkFilesPerGet() throws IOException {
        List<KeyValue> entries;
        try (SimpleStore store = open(64 << 10)) {
            entries = fill(store, 8192, 256, 100);
        }
        history.add("close()");
        long start = meter.bytesRead();
        try (SimpleStore store = open(64 << 10)) {
            history.add("200 gets of missing keys, which may load indexes and filters, and then 500 more");
            filesPerGet(store, missing(200));
            requireAtMost("files read per get of a missing key", filesPerGet(store, missing(500)), 0.2);
            requireAtMost("bytes read by recover() and these gets", (double) (meter.bytesRead() - start), 1 << 20);

            history.add("gets of all stored keys");
            requireAtMost("files read per get of a stored key", filesPerGet(store, entries), 1.2);
        }
    }

    private List<KeyValue> missing(int count) {
        List<KeyValue> absent = new ArrayList<>();
        while (absent.size() < count) {
            absent.add(new KeyValue(noise(256), null));
        }
        return absent;
    }

    private double filesPerGet(SimpleStore store, List<KeyValue> expected) throws IOException {
        meter.takeFilesRead();
        double files = 0;
        for (KeyValue entry : expected) {
            requireEntry("a get", entry, new KeyValue(entry.key(), store.get(entry.key())));
            files += meter.takeFilesRead();
        }
        return files / expected.size();
    }

    private SimpleStore open(long memtableBytes) throws IOException {
        SimpleStore store = creator.create(meter, Fixtures.DATA, memtableBytes);
        store.recover();
        history.add("recover()");
        return store;
    }

    private List<KeyValue> fill(SimpleStore store, int count, int keyBytes, int valueBytes) throws IOException {
        history.add(count + " puts, with keys of " + keyBytes + " B and values of " + valueBytes + " B");
        List<KeyValue> entries = new ArrayList<>();
        while (entries.size() < count) {
            entries.add(new KeyValue(noise(keyBytes), noise(valueBytes)));
            write(store, List.of(entries.getLast()));
        }
        return entries;
    }

    private void write(SimpleStore store, List<KeyValue> batch) throws IOException {
        store.write(batch, false);
        writes++;
        batch.forEach(entry -> live.compute(entry.key(), (_, _) -> entry.isTombstone() ? null : entry));
    }

    private byte[] noise(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private void requireContents(SimpleStore store) throws IOException {
        EntryIterator scan = store.scan(Bytes.EMPTY);
        for (KeyValue entry : live.values()) {
            requireEntry("a full scan", entry, scan.next());
        }
        requireEntry("a full scan", null, scan.next());
    }

    private void requireEntry(String read, @Nullable KeyValue expected, @Nullable KeyValue actual) {
        if (expected == null ? actual != null : !expected.equals(actual)) {
            String cause = actual != null && !actual.isTombstone() && !live.containsKey(actual.key())
                    ? ": a deleted key has returned"
                    : "";
            throw failure(read + " is wrong after " + writes + " writes" + cause + "\n  expected: " + shown(expected)
                    + "\n   but was: " + shown(actual));
        }
    }

    private static String shown(@Nullable KeyValue entry) {
        return entry == null ? "the end" : entry.isTombstone() ? "null" : entry.toString();
    }

    private void requireAtMost(String what, double actual, double limit) {
        if (actual > limit) {
            String number = limit < 20 ? "%.2f" : "%,.0f";
            throw failure(what
                    + String.format(Locale.ROOT, ": " + number + ", but the contract allows " + number, actual, limit));
        }
    }

    private AssertionError failure(String verdict) {
        return new AssertionError(verdict + "\nHistory:\n  " + String.join("\n  ", history) + "\nFiles: "
                + Timeline.files(disk) + "\n(seed " + seed + ")");
    }
}
