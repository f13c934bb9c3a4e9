package kvstore.leveled;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import kvstore.Compression;
import kvstore.CorruptionException;
import kvstore.Cursor;
import kvstore.KeyFilter;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.StoreResources;
import kvstore.TableOptions;
import kvstore.WriteBatch;
import kvstore.compaction.Compaction;
import kvstore.compaction.Levels;
import kvstore.compaction.Settings;
import kvstore.compaction.TableInfo;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.io.internal.Uninterruptible;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.DiskHistory;
import kvstore.io.sim.Fault;
import kvstore.io.sim.SimulatedDisk;
import kvstore.lsm.TableHandle;
import kvstore.repeat.Sample;
import kvstore.watch.StorePicture.TablePart;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each test compacts two tables of level 0 into a last level that is large enough for four key ranges. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SubcompactionsTest {
    private static final Path DIRECTORY = Path.of("/data");
    private static final int KEYS = 320;
    private static final int RANGES = 4;

    private final SimulatedDisk filled = new SimulatedDisk();
    private final Map<String, String> model = new TreeMap<>();

    @BeforeEach
    void fill() throws IOException {
        try (KeyValueStore store = open(options(filled).withCompactionThreads(1))) {
            for (int step : new int[] {1, 2}) {
                store.write(puts(step));
            }
            store.compact(KeyRange.all());
            store.write(puts(11));
            store.flush();
            WriteBatch deletions = new WriteBatch();
            for (int i = 0; i < KEYS; i += 7) {
                deletions.delete(key(i).getBytes(UTF_8));
                model.remove(key(i));
            }
            store.write(deletions);
            store.flush();
        }
    }

    @Test
    void rangesAreMergedAtTheSameTime() throws IOException {
        try (KeyValueStore store = open(options(filled).withKeyFilter(meetingOf(RANGES)))) {
            store.compact(KeyRange.all());

            assertThat(contents(store)).isEqualTo(model);
            assertThat(store.stats().value("compactions")).hasValue(1);
            assertThat(store.picture().tables().stream()
                            .mapToLong(TablePart::entries)
                            .sum())
                    .isEqualTo(model.size());
        }
    }

    @Test
    void rangeDeletionAcrossTheRangesIsApplied() throws IOException {
        try (KeyValueStore store = open(options(filled).withoutCompaction())) {
            store.deleteRange(KeyRange.of(
                    key(KEYS / 2 - 20).getBytes(UTF_8), key(KEYS / 2 + 20).getBytes(UTF_8)));
            model.keySet()
                    .removeIf(key -> key.compareTo(key(KEYS / 2 - 20)) >= 0 && key.compareTo(key(KEYS / 2 + 20)) < 0);
            store.write(puts(13));
            store.write(puts(17));
            store.flush(); // the fourth table of level 0, so that their merge precedes the removal of the range
        }

        try (KeyValueStore store = open(options(filled))) {
            store.compact(KeyRange.all());

            assertThat(contents(store)).isEqualTo(model);
        }
    }

    @Test
    void outputDoesNotDependOnTheNumberOfThreads() throws IOException {
        assertThat(compactedBy(2)).isEqualTo(compactedBy(8));
    }

    @Test
    void storeWithSharedResourcesUsesOneThread() throws IOException {
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        KeyFilter noting = (_, _, _) -> {
            threads.add(Thread.currentThread());
            return true;
        };
        try (StoreResources shared = StoreResources.create(1 << 20, 1 << 20, 1);
                KeyValueStore store = open(options(filled).withResources(shared).withKeyFilter(noting))) {
            store.compact(KeyRange.all());

            assertThat(threads).hasSize(1);
        }
    }

    @Test
    @DisplayName("P1, P4, P8: a power cut at any step of concurrent subcompactions loses no entry")
    void powerCutLosesNothing() throws IOException {
        int begin;
        try (KeyValueStore store = open(options(filled).withKeyFilter(meetingOf(RANGES)))) {
            begin = filled.operationCount();
            store.compact(KeyRange.all());
        }

        DiskHistory history = filled.history();
        for (int step : Sample.oneIn(3, history.operations().size() - begin + 1)) {
            for (CrashState state : history.statesAfter(begin + step, 2)) {
                SimulatedDisk after = state.disk();
                try (KeyValueStore store = open(options(after))) {
                    assertThat(contents(store)).as(state::describe).isEqualTo(model);
                    assertNoOtherTables(after, store);
                }
            }
        }
    }

    @Test
    @DisplayName("P6: a disk that fills at any point aborts all subcompactions, and their space is freed")
    void fullDiskAbortsAllRanges() throws IOException {
        try (KeyValueStore store = open(options(filled))) {
            long usedBytes = filled.usedBytes();
            int failures = 0;
            do {
                assertThat(contents(store)).isEqualTo(model);
                assertNoOtherTables(filled, store);
                filled.limitBytes(usedBytes + 1000L * failures++);
            } while (catchThrowable(() -> store.compact(KeyRange.all())) instanceof IOException);

            assertThat(failures).isGreaterThan(20);
            assertThat(filled.usedBytes()).isLessThan(usedBytes);
            assertThat(contents(store)).isEqualTo(model);
        }
    }

    @Test
    @DisplayName("P6: after a failure of any disk operation, the compaction can be repeated")
    void failedOperationLosesNothing() throws IOException {
        int countdown = 1;
        for (boolean struck = true; struck; countdown += Sample.of(5, 1)) {
            SimulatedDisk disk = filled.killed();
            try (KeyValueStore store = open(options(disk))) {
                disk.inject(Fault.at(countdown));
                Throwable failure = catchThrowable(() -> store.compact(KeyRange.all()));
                disk.clearFaults();
                struck = disk.faultsStruck() > 0;

                assertThat(failure == null || failure instanceof IOException)
                        .as("operation %d: %s", countdown, failure)
                        .isTrue();
                store.compact(KeyRange.all());
                assertThat(contents(store)).as("operation %d", countdown).isEqualTo(model);
            }
            assertThat(disk.openFiles()).as("operation %d", countdown).isZero();
        }
        assertThat(countdown).isGreaterThan(40);
    }

    @Test
    void corruptionIsReportedAlthoughAnotherRangeFailedFirst() throws IOException {
        CountDownLatch begun = new CountDownLatch(2);
        KeyRange corrupt = KeyRange.of(new byte[] {1}, null);
        Subcompactions.RangeMerge merge = (range, givesUpAfter) -> {
            meet(begun);
            if (!range.equals(corrupt)) {
                throw new IOException("the disk is full");
            }
            while (!givesUpAfter.test(0)) {
                Thread.onSpinWait();
            }
            throw new CorruptionException(DIRECTORY, 0, "a block", "none");
        };
        try (DataDirectory directory = DataDirectory.open(DIRECTORY, LeveledEngine.NAME, filled, _ -> {})) {
            TableFiles files = new TableFiles(directory, options(filled), new LevelCounters());
            List<KeyRange> ranges = List.of(KeyRange.of(null, corrupt.from()), corrupt);

            assertThatThrownBy(() -> new Subcompactions(ranges, merge, files, 1, _ -> false).run(2))
                    .isInstanceOf(CorruptionException.class);
        }
    }

    @Test
    void smallHeapLimitsTheThreads() {
        TableInfo table = new TableInfo(0, 1, 0, 1 << 20, 1000, 0, new byte[] {1}, new byte[] {2});
        Compaction plan = Compaction.inPlace(Levels.of(List.of(table)), table, Settings.forMemtable(1 << 20), "");
        MergeParallelism parallelism = new MergeParallelism(8, 1, 3 << 20);

        assertThat(parallelism.threads(plan, 4096, 2 << 20)).isEqualTo(1);
        assertThat(parallelism.threads(plan, 4096, 8 << 20)).isEqualTo(3);
        assertThat(parallelism.threads(plan, 4096, 64 << 20)).isEqualTo(8);
        assertThat(parallelism.threads(plan, 60 << 20, 64 << 20)).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"NONE, true", "LZ4, true", "LZ4, false", "ZSTD, true", "ZSTD, false"})
    void largestValueCountsWithItsUncompressedSizeEvenIfAnotherIsLargerOnDisk(
            Compression compression, boolean isPartitioned) throws IOException {
        int largeBytes = 2 << 20;
        byte[] incompressible = new byte[100_000];
        new Random(1).nextBytes(incompressible);
        StoreOptions compressing = options(filled)
                .withTables(TableOptions.DEFAULTS.withCompression(compression))
                .withPartitioning(() -> isPartitioned);
        try (DataDirectory directory = DataDirectory.open(DIRECTORY, LeveledEngine.NAME, filled, _ -> {})) {
            TableHandle written = new TableFiles(directory, compressing, new LevelCounters()).write(1, KEYS, writer -> {
                for (int i = 0; i < KEYS; i++) {
                    byte[] key = key(i).getBytes(UTF_8);
                    byte[] value = i == 0 ? incompressible : new byte[i == KEYS / 2 ? largeBytes : 100];
                    writer.add(key, 0, key.length, value, 0, value.length);
                }
            });
            try (var _ = written.table()) {
                TableInfo table = LevelSet.info(written, 1, 0, false);
                Levels levels = Levels.of(List.of(table));
                LevelSet inputs = new LevelSet(levels, Map.of(written.number(), written), 0);
                Compaction plan = Compaction.inPlace(levels, table, Settings.forMemtable(1 << 20), "");

                assertThat(MergeParallelism.largestBlockBytes(plan, inputs))
                        .isBetween(1L * largeBytes, 2L * largeBytes);
            }
        }
    }

    /** Returns a filter that blocks each thread at its first key, until this many threads are merging. */
    private static KeyFilter meetingOf(int threads) {
        CountDownLatch merging = new CountDownLatch(threads);
        return (_, _, _) -> {
            meet(merging);
            return true;
        };
    }

    private static void meet(CountDownLatch others) {
        others.countDown();
        var _ = Uninterruptible.await(() -> {
            others.await();
            return true;
        });
    }

    private List<String> compactedBy(int threads) throws IOException {
        try (KeyValueStore store = open(options(filled.killed()).withCompactionThreads(threads))) {
            store.compact(KeyRange.all());
            return store.picture().tables().stream()
                    .map(table -> table.toString().replace(table.name(), ""))
                    .toList();
        }
    }

    private static void assertNoOtherTables(SimulatedDisk disk, KeyValueStore store) throws IOException {
        assertThat(disk.list(DIRECTORY))
                .filteredOn(name ->
                        name.endsWith(".tmp") || FileNames.tableNumber(name).isPresent())
                .containsExactlyInAnyOrderElementsOf(
                        store.picture().tables().stream().map(TablePart::name).toList());
    }

    private WriteBatch puts(int step) {
        WriteBatch batch = new WriteBatch();
        for (int i = 0; i < KEYS; i += step) {
            String value = step + "." + i + "v".repeat(100);
            batch.put(key(i).getBytes(UTF_8), value.getBytes(UTF_8));
            model.put(key(i), value);
        }
        return batch;
    }

    private static String key(int i) {
        return "key" + (1000 + i);
    }

    private static StoreOptions options(SimulatedDisk disk) {
        return StoreOptions.defaults()
                .withDisk(disk)
                .withMemtableBytes(StoreOptions.MIN_MEMTABLE_BYTES)
                .withTables(
                        TableOptions.DEFAULTS.withCompression(Compression.NONE).withBlockBytes(512))
                .withoutIdleCompaction()
                .withCompactionThreads(RANGES)
                .withSubcompactionBytes(1);
    }

    private static KeyValueStore open(StoreOptions options) throws IOException {
        return new LeveledEngine().open(DIRECTORY, options);
    }

    private static Map<String, String> contents(KeyValueStore store) throws IOException {
        Map<String, String> found = new TreeMap<>();
        try (Cursor cursor = store.scan(KeyRange.all())) {
            while (cursor.next()) {
                found.put(new String(cursor.key(), UTF_8), new String(cursor.value(), UTF_8));
            }
        }
        return found;
    }
}
