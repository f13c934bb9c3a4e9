package kvstore.integration;

import static kvstore.integration.RangeFixture.DIRECTORY;
import static kvstore.integration.RangeFixture.LEVELED;
import static kvstore.integration.RangeFixture.fill;
import static kvstore.integration.RangeFixture.key;
import static kvstore.integration.RangeFixture.numbers;
import static kvstore.integration.RangeFixture.open;
import static kvstore.integration.RangeFixture.range;
import static kvstore.integration.RangeFixture.stat;
import static kvstore.lab.Entries.bytes;
import static kvstore.lab.Entries.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kvstore.CompactionStrategy;
import kvstore.ConflictException;
import kvstore.CorruptionException;
import kvstore.Cursor;
import kvstore.Durability;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Limits;
import kvstore.LocalStore;
import kvstore.Snapshot;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.StoreTransaction;
import kvstore.WriteBatch;
import kvstore.codec.Operations;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.explain.Figure;
import kvstore.explain.Step;
import kvstore.explain.Trace;
import kvstore.internal.WriteBatchInternal;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import kvstore.wal.LogInspector;
import kvstore.wal.LogWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Range tombstones in the {@code leveled} engine: reads, formats and the reclaiming of space. */
class RangeTombstoneIT {
    private final SimulatedDisk disk = new SimulatedDisk();
    private final StoreOptions options = StoreOptions.defaults().withDisk(disk).withMemtableBytes(4 << 20);

    @Test
    void aRangeDeletesEarlierPutsOfItsBatchButNotLaterOnes() throws IOException {
        try (KeyValueStore store = open(options)) {
            store.write(new WriteBatch()
                    .put(key(1), bytes("early"))
                    .put(key(2), bytes("early"))
                    .deleteRange(range(0, 9))
                    .put(key(2), bytes("late")));
            assertOnlyKeyTwo(store);
        }
        try (KeyValueStore store = open(options)) {
            assertOnlyKeyTwo(store);
            store.flush();
            assertOnlyKeyTwo(store);
            assertThat(stat(store, "table_entries")).isEqualTo(1);
        }
    }

    private static void assertOnlyKeyTwo(KeyValueStore store) throws IOException {
        assertThat(store.get(key(1))).isNull();
        assertThat(store.get(key(2))).isEqualTo(bytes("late"));
        assertThat(numbers(store.scan(KeyRange.all()))).containsExactly(2);
    }

    @ParameterizedTest
    @EnumSource
    void aMemtableWithOnlyOpenEndedRangesIsFlushed(Durability durability) throws IOException {
        StoreOptions manual = options.withDurability(durability).withoutCompaction();
        try (LocalStore store = open(manual)) {
            fill(store, 0, 40, 1);
            store.flush();
            store.deleteRange(KeyRange.of(null, key(19)));
            store.deleteRange(KeyRange.of(key(21), null));
        }
        try (LocalStore store = open(manual)) {
            assertThat(store.flushedOperation()).isEqualTo(durability == Durability.NONE ? 42 : 40);
            store.flush();
            assertThat(store.flushedOperation()).isEqualTo(42);
        }
        try (LocalStore store = open(manual)) {
            assertThat(numbers(store.scanReverse(KeyRange.all()))).containsExactly(20, 19);
        }
        assertThat(LEVELED.verify(DIRECTORY, options).sound()).isTrue();
    }

    @Test
    void anOlderSnapshotKeepsItsKeysAfterTheirTableIsDropped() throws Exception {
        try (KeyValueStore store = open(options)) {
            fill(store, 0, 2, 1);
            store.flush();
            fill(store, 2, 4, 1);
            store.deleteRange(range(0, 1));
            try (Snapshot snapshot = store.snapshot()) {
                store.deleteRange(KeyRange.all());
                store.flush();
                Eventually.isTrue(() -> stat(store, "table_size") == 0);

                assertThat(numbers(snapshot.scan(KeyRange.all()))).containsExactly(1, 2, 3);
            }
            assertThat(stat(store, "compactions")).isZero();
        }
    }

    @Test
    void aTableThatIsDeletedWhileAMergeReadsItDoesNotComeBack() throws Exception {
        CompletableFuture<KeyValueStore> opened = new CompletableFuture<>();
        CompletableFuture<Long> flushed = new CompletableFuture<>();
        StoreOptions deletesDuringMerge = options.withKeyFilter((array, offset, length) -> {
            if (!flushed.isDone()) {
                flushed.complete(deleteAndFlush((LocalStore) opened.join(), range(0, 18)));
            }
            return true;
        });
        try (KeyValueStore store = open(deletesDuringMerge)) {
            opened.complete(store);
            fill(store, 0, 10, 1);
            store.flush();
            fill(store, 5, 20, 1);
            store.compact(KeyRange.all());

            assertThat(flushed).isDone();
            assertThat(numbers(store.scan(KeyRange.all()))).containsExactly(18, 19);
            Eventually.isTrue(() -> stat(store, "range_tombstones") == 0);
            assertThat(numbers(store.scan(KeyRange.all()))).containsExactly(18, 19);
        }
    }

    private static long deleteAndFlush(LocalStore store, KeyRange range) {
        try {
            store.deleteRange(range);
            return store.flushAsync().join();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aSmallDeletionRewritesNothingUntilItsTableIsMergedWithAYoungerOne(CompactionStrategy strategy)
            throws Exception {
        try (KeyValueStore store = open(options.withCompaction(strategy))) {
            fill(store, 0, 100, 2000);
            store.compact(KeyRange.all());
            long written = stat(store, "compaction_written");
            store.deleteRange(range(10, 13));
            fill(store, 11, 12, 1);
            store.flush();
            Eventually.isTrue(() -> stat(store, "background_work") == 0);
            assertThat(stat(store, "compaction_written")).isEqualTo(written);
            assertThat(numbers(store.scan(range(9, 14)))).containsExactly(9, 11, 13);

            store.compact(KeyRange.all());

            assertThat(numbers(store.scan(range(9, 14)))).containsExactly(9, 11, 13);
            assertThat(stat(store, "table_entries")).isEqualTo(98);
        }
    }

    @ParameterizedTest
    @EnumSource
    void manualCompactionRemovesEvenOneDeletedKey(CompactionStrategy strategy) throws Exception {
        try (KeyValueStore store = open(options.withCompaction(strategy))) {
            fill(store, 0, 100, 2000);
            store.compact(KeyRange.all());
            store.deleteRange(range(10, 11));

            store.compact(range(10, 11));

            assertThat(stat(store, "table_entries")).isEqualTo(99);
            Eventually.isTrue(() -> stat(store, "range_tombstones") == 0);
        }
    }

    @ParameterizedTest
    @EnumSource
    @LongTest
    void anIdleStoreReclaimsDeletedRanges(CompactionStrategy strategy) throws Exception {
        try (KeyValueStore store = open(options.withCompaction(strategy))) {
            fill(store, 0, 100, 2000);
            store.compact(KeyRange.all());
            store.deleteRange(range(10, 90));

            Eventually.isTrue(() -> stat(store, "table_entries") == 20 && stat(store, "range_tombstones") == 0);
            Eventually.isTrue(() -> disk.usedBytes() < 50_000);
        }
    }

    @Test
    @LongTest
    void aStoreWithATrickleOfWritesReclaimsDeletedRanges() throws Exception {
        try (KeyValueStore store = open(options)) {
            fill(store, 0, 100, 2000);
            store.flush();
            store.deleteRange(range(0, 100));

            Eventually.isTrue(() -> {
                store.put(key(100), bytes("busy"));
                return stat(store, "table_size") < 10_000;
            });
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aScanSeeksPastDeletedKeys(boolean flushed) throws IOException {
        try (KeyValueStore store = open(options.withoutCompaction())) {
            fill(store, 0, 2000, 1);
            if (flushed) {
                store.flush();
            }
            for (int i = 1; i < 1999; i += 27) {
                store.deleteRange(range(i, i + 27));
            }
            fill(store, 1000, 1001, 1);
            Trace trace = new Trace();

            assertThat(numbers(store.scan(KeyRange.all(), trace))).containsExactly(0, 1000, 1999);
            assertThat(numbers(store.scanReverse(KeyRange.all(), trace))).containsExactly(1999, 1000, 0);
            assertThat(trace.explanation().steps().stream()
                            .mapToLong(step -> step.count(Figure.ENTRIES).orElse(0))
                            .sum())
                    .isLessThan(50);
        }
    }

    @Test
    @LongTest
    void aQueueWithManySmallDeletionsLeavesFewTombstones() throws Exception {
        int deletions = 100_000;
        try (KeyValueStore store = open(options.withDurability(Durability.NONE))) {
            for (int i = 0; i < 2 * deletions; i += 1000) {
                fill(store, i, i + 1000, 10);
            }
            store.flush();
            for (int i = 0; i < 2 * deletions; i += 2) {
                try (Cursor head = store.scan(KeyRange.all())) {
                    assertThat(head.next() && Arrays.equals(head.key(), key(i))).isTrue();
                }
                store.deleteRange(KeyRange.of(key(i), KeyRange.only(key(i + 1)).to())); // not adjacent to the next
            }
            store.flush();

            Eventually.isTrue(() -> stat(store, "table_size") == 0 && stat(store, "range_tombstones") == 0);
        }
    }

    @Test
    void tombstonesThatNeedSeveralManifestRecordsAreFlushed() throws IOException {
        int deletions = 10;
        StoreOptions large = options.withDurability(Durability.NONE)
                .withMemtableBytes(16 << 20)
                .withoutCompaction();
        try (KeyValueStore store = open(large)) {
            fill(store, 0, 2 * deletions + 1, 1);
            store.flush();
            for (int i = 0; i < 2 * deletions; i += 2) {
                store.deleteRange(KeyRange.of(
                        Arrays.copyOf(key(i), Limits.MAX_KEY_BYTES), Arrays.copyOf(key(i + 1), Limits.MAX_KEY_BYTES)));
            }
        }
        try (KeyValueStore store = open(large)) {
            assertThat(numbers(store.scan(KeyRange.all()))).hasSize(deletions + 1);
        }
    }

    @Test
    void aRangeDeletionConflictsWithATransactionThatReadOneOfItsKeys() throws IOException {
        try (KeyValueStore store = open(options)) {
            fill(store, 0, Limits.MAX_TRANSACTION_READS + 2, 1);
            try (StoreTransaction reader = store.beginTransaction();
                    StoreTransaction deleter = store.beginTransaction()) {
                reader.put(key(0), reader.get(key(1)) == null ? bytes("absent") : bytes("present"));
                deleter.put(key(0), deleter.get(key(0)) == null ? bytes("absent") : bytes("present"));
                deleter.deleteRange(KeyRange.of(key(1), null));
                deleter.commit();

                assertThatThrownBy(reader::commit).isInstanceOf(ConflictException.class);
            }
            assertThat(numbers(store.scan(KeyRange.all()))).containsExactly(0);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"lsm", "leveled"})
    void tryWriteDeletesRanges(String engine) throws IOException {
        try (LocalStore store = (LocalStore) StorageEngine.named(engine).open(DIRECTORY, options)) {
            fill(store, 0, 4, 1);

            assertThat(store.tryWrite(new WriteBatch().deleteRange(range(1, 3))))
                    .isTrue();
            assertThat(numbers(store.scan(KeyRange.all()))).containsExactly(0, 3);
        }
        assertThat(formatOf(DIRECTORY)).isEqualTo(engine.equals("lsm") ? '1' : '3');
    }

    @Test
    void theFormatRecordsRangesAndTtlsSeparatelyAndIsCopiedToCheckpoints() throws IOException {
        Path copy = Path.of("/copy");
        try (KeyValueStore store = open(options.withoutCompaction())) {
            fill(store, 0, 4, 1);
            store.flush();
            store.deleteRange(range(1, 1));
            assertThat(formatOf(DIRECTORY)).isEqualTo('1');
            store.deleteRange(range(1, 3));
            store.checkpoint(copy);
            store.put(key(9), bytes("value"), Duration.ofDays(1));
            assertThat(formatOf(DIRECTORY)).isEqualTo('4');
        }
        assertThat(formatOf(copy)).isEqualTo('3');
        assertThat(DataDirectory.mayHaveExpiringEntries(copy, disk)).isFalse();
        try (KeyValueStore store = LEVELED.open(copy, options)) {
            assertThat(numbers(store.scan(KeyRange.all()))).containsExactly(0, 3);
        }
    }

    @Test
    void aRangeDeletionKeepsTheFormatForTtls() throws IOException {
        try (KeyValueStore store = open(options)) {
            store.put(key(9), bytes("value"), Duration.ofDays(1));
            store.deleteRange(range(1, 3));
        }
        try (KeyValueStore store = open(options)) {
            assertThat(store.get(key(9))).isEqualTo(bytes("value"));
        }
    }

    private char formatOf(Path directory) throws IOException {
        String store = text(disk.bytesOf(directory.resolve(FileNames.STORE)));
        return store.charAt(store.indexOf('\n') - 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"map", "lsm", "leveled"})
    void aRangeInALogIsCorruptionUnlessTheFormatAllowsIt(String name) throws IOException {
        StorageEngine engine = StorageEngine.named(name);
        engine.open(DIRECTORY, options).close();
        replaceLog(WriteBatchInternal.operations(new WriteBatch().deleteRange(range(1, 3))));

        assertCorrupt(engine, "a range deletion");
    }

    @Test
    void reversedBoundsInALogAreCorruption() throws IOException {
        try (KeyValueStore store = open(options)) {
            store.deleteRange(range(1, 3));
        }
        Operations reversed = new Operations();
        reversed.deleteRange(key(3), key(1));
        replaceLog(reversed);

        assertCorrupt(LEVELED, "invalid bounds");
    }

    @Test
    void aRangeInAManifestIsCorruptionUnlessTheFormatAllowsIt() throws IOException {
        try (KeyValueStore store = open(options.withoutCompaction())) {
            fill(store, 0, 4, 1);
            store.flush();
            store.deleteRange(range(1, 3));
            store.flush();
        }
        disk.delete(DIRECTORY.resolve(FileNames.STORE));
        DataDirectory.claim(DIRECTORY, "leveled", disk);

        assertCorrupt(LEVELED, FileNames.MANIFEST);
    }

    private void replaceLog(Operations operations) throws IOException {
        DataDirectory.publish(DIRECTORY, disk, FileNames.LOG, file -> {
            LogWriter log = LogWriter.begin(file, 0, 1, 0);
            log.append(operations);
            log.mark();
        });
    }

    private void assertCorrupt(StorageEngine engine, String message) throws IOException {
        assertThat(engine.verify(DIRECTORY, options).sound()).isFalse();
        assertThatThrownBy(() -> engine.open(DIRECTORY, options))
                .isInstanceOf(CorruptionException.class)
                .hasMessageContaining(message);
    }

    @Test
    void inspectionAndTracesShowRanges() throws IOException {
        List<String> lines = new ArrayList<>();
        Trace trace = new Trace();
        try (KeyValueStore store = open(options.withoutCompaction())) {
            fill(store, 0, 4, 1);
            store.flush();
            store.deleteRange(range(1, 2));
            store.flush();
            store.deleteRange(KeyRange.of(key(3), null));
            store.get(key(1), trace);
            store.get(key(3), trace);
        }
        LogInspector.describe(disk, DIRECTORY.resolve(FileNames.MANIFEST), lines::add);
        LogInspector.describe(disk, DIRECTORY.resolve(FileNames.LOG), lines::add);

        assertThat(lines)
                .containsSubsequence(
                        "  put range-age = 1",
                        "  delete range from 1000001 to 1000002",
                        "  delete range from 1000003 to the end");
        assertThat(trace.explanation().steps())
                .extracting(Step::why)
                .contains("a newer range tombstone covers the key", "a range tombstone: older tables are not searched");
    }
}
