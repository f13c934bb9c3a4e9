package kvstore.compaction;

import static kvstore.compaction.Tables.run;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class LeveledPickerTest {
    private static final long SEED = Setting.seed();
    private static final int MEMTABLE_ENTRIES = 20;
    private static final Settings SETTINGS = Settings.forMemtable((long) MEMTABLE_ENTRIES * ModelStore.ENTRY_BYTES);

    private final LeveledPicker picker = new LeveledPicker(SETTINGS);
    private final ModelStore store = new ModelStore(picker);

    private void put(int key) {
        store.put(key);
        if (store.memtableEntries() == MEMTABLE_ENTRIES) {
            store.flush();
            store.compact();
        }
    }

    @Test
    void picksTheTableWithTheLeastOverlap() {
        TableInfo meetsTwo = Tables.table(1, 1, 0, 10);
        TableInfo meetsOne = Tables.table(2, 1, 20, 30);
        Levels levels = Levels.of(List.of(
                meetsTwo, meetsOne, Tables.table(3, 2, 3, 5), Tables.table(4, 2, 6, 12), Tables.table(5, 2, 20, 22)));

        assertThat(LeveledPicker.cheapest(levels, 1)).isEqualTo(meetsOne);
    }

    @Test
    void overlapIsMeasuredInBytesRatherThanTables() {
        TableInfo meetsOneLarge = Tables.table(1, 1, 0, 10);
        TableInfo meetsTwoSmall = Tables.table(2, 1, 20, 30);
        Levels levels = Levels.of(List.of(
                meetsOneLarge,
                meetsTwoSmall,
                sized(Tables.table(3, 2, 3, 5), 900),
                sized(Tables.table(4, 2, 21, 22), 100),
                sized(Tables.table(5, 2, 26, 27), 100)));

        assertThat(LeveledPicker.cheapest(levels, 1)).isEqualTo(meetsTwoSmall);
    }

    @Test
    void overlapBeyondTheNextLevelDoesNotCount() {
        TableInfo overlapsLevelTwo = Tables.table(1, 1, 0, 10);
        TableInfo overlapsLevelThree = Tables.table(2, 1, 20, 30);
        Levels levels = Levels.of(List.of(
                overlapsLevelTwo,
                overlapsLevelThree,
                Tables.table(3, 2, 3, 5),
                sized(Tables.table(4, 3, 21, 22), 5_000)));

        assertThat(LeveledPicker.cheapest(levels, 1)).isEqualTo(overlapsLevelThree);
    }

    @Test
    void overlapRatiosBelowOneAreDistinguished() {
        TableInfo ratioOneHalf = sized(Tables.table(1, 1, 0, 10), 10_000);
        TableInfo ratioOneTenth = sized(Tables.table(2, 1, 20, 30), 10_000);
        TableInfo ratioOneThird = sized(Tables.table(3, 1, 40, 50), 9_000);
        Levels levels = Levels.of(List.of(
                ratioOneHalf,
                ratioOneTenth,
                ratioOneThird,
                sized(Tables.table(4, 2, 3, 5), 5_000),
                sized(Tables.table(5, 2, 21, 22), 1_000),
                sized(Tables.table(6, 2, 41, 42), 3_000)));

        assertThat(LeveledPicker.cheapest(levels, 1)).isEqualTo(ratioOneTenth);
    }

    @Test
    void overlapIsRelativeToTheTableSize() {
        TableInfo small = Tables.table(1, 1, 0, 10);
        TableInfo large = sized(Tables.table(2, 1, 20, 30), 10_000);
        Levels levels = Levels.of(List.of(
                small, large, sized(Tables.table(3, 2, 3, 5), 2_000), sized(Tables.table(4, 2, 21, 22), 4_000)));

        assertThat(LeveledPicker.cheapest(levels, 1)).isEqualTo(large);
    }

    @Test
    void levelZeroIsNotCompactedBelowFourTables() {
        for (int key = 0; key < 3 * MEMTABLE_ENTRIES; key++) {
            put(key % MEMTABLE_ENTRIES);
        }

        assertThat(store.levels().level(0)).hasSize(3);
        assertThat(picker.pick(store.levels())).isEmpty();
    }

    @Test
    void smallTablesOfLevelZeroAreMergedWithEachOtherAndNotWithTheLevelBelow() {
        Levels levels = Levels.of(
                List.of(sized(Tables.table(1, 6, 0, 99), 12_000), run(14, 20), run(13, 20), run(12, 20), run(11, 20)));

        assertThat(picked(levels)).containsExactly(14L, 13L, 12L, 11L);
    }

    @Test
    void smallLevelZeroTablesAreMergedBeforeAnOlderLargeOne() {
        Levels levels = Levels.of(List.of(
                sized(Tables.table(1, 6, 0, 99), 12_000),
                run(14, 20),
                run(13, 20),
                run(12, 20),
                run(11, 20),
                run(10, 3_000)));

        assertThat(picked(levels)).containsExactly(14L, 13L, 12L, 11L);
    }

    private static List<Long> picked(Levels levels) {
        return new LeveledPicker(Tables.SETTINGS)
                .pick(levels).orElseThrow().inputs().stream()
                        .map(TableInfo::number)
                        .toList();
    }

    /** A merge into the next level never completes, because it takes longer than the store stays open. */
    @Test
    void manyShortSessionsLeaveFewTables() {
        int keys = 5_000;
        long aMoment = keys * (long) ModelStore.ENTRY_BYTES / 2;
        LeveledPicker large = new LeveledPicker(Settings.forMemtable(1_000L * ModelStore.ENTRY_BYTES));
        ModelStore opened = new ModelStore(large);
        Random random = new Random(SEED);
        for (int key = 0; key < keys; key++) {
            opened.put(key);
        }
        opened.flush();
        opened.settle();

        for (int session = 0; session < 400; session++) {
            opened.put(random.nextInt(keys));
            opened.flush();
            for (Optional<Compaction> next = large.pick(opened.levels());
                    next.isPresent() && next.get().inputBytes() < aMoment;
                    next = large.pick(opened.levels())) {
                opened.run(next.get());
            }

            assertThat(opened.levels().level(0))
                    .as("seed %d, session %d", SEED, session)
                    .hasSizeLessThan(8);
        }
    }

    @Test
    void sequentialFillIsNeverRewritten() {
        for (int key = 0; key < 60 * MEMTABLE_ENTRIES; key++) {
            put(key);
        }
        store.settle();

        assertThat(store.writeAmplification()).isEqualTo(1);
        assertThat(store.levels().level(0)).isEmpty();
    }

    static IntStream sizesInMemtables() {
        return Sample.isLarge() ? IntStream.of(1, 2, 5, 10, 50, 100, 300) : IntStream.of(1, 2, 5, 10, 50);
    }

    @ParameterizedTest
    @MethodSource("sizesInMemtables")
    @LongTest
    void overwritingEverythingTenTimesWastesLittleSpace(int memtables) {
        int keys = memtables * MEMTABLE_ENTRIES;
        Random random = new Random(SEED);
        for (int key = 0; key < keys; key++) {
            put(key);
        }
        for (int i = 0; i < 10 * keys; i++) {
            put(random.nextInt(keys));
        }
        store.flush();

        store.settle();

        assertThat(store.spaceAmplification()).as("seed %d", SEED).isLessThanOrEqualTo(1.25);
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 100})
    @LongTest
    void randomWritesHaveBoundedWriteAmplification(int memtables) {
        int keys = memtables * MEMTABLE_ENTRIES;
        Random random = new Random(SEED);
        for (int i = 0; i < 10 * keys; i++) {
            put(random.nextInt(keys));
        }

        assertThat(store.writeAmplification()).as("seed %d", SEED).isLessThan(12);
    }

    @Test
    void idleLevelsAreWithinTheirTargetSizes() {
        Random random = new Random(SEED);
        for (int i = 0; i < 100 * MEMTABLE_ENTRIES; i++) {
            put(random.nextInt(60 * MEMTABLE_ENTRIES));
        }

        Levels levels = store.levels();
        assertThat(levels.bytes(5)).isLessThanOrEqualTo(levels.bytes(6) / 10);
        assertThat(picker.debtBytes(levels)).isZero();
    }

    @Test
    void debtGrowsWithEveryUncompactedFlush() {
        Random random = new Random(SEED);
        for (int i = 0; i < 40 * MEMTABLE_ENTRIES; i++) {
            put(random.nextInt(40 * MEMTABLE_ENTRIES));
        }

        long before = 0;
        for (int tables = 4; tables < 12; tables++) {
            while (store.levels().level(0).size() < tables) {
                store.put(random.nextInt(40 * MEMTABLE_ENTRIES));
                if (store.memtableEntries() == MEMTABLE_ENTRIES) {
                    store.flush();
                }
            }
            assertThat(picker.debtBytes(store.levels())).isGreaterThan(before);
            before = picker.debtBytes(store.levels());
        }
    }

    @ParameterizedTest
    @MethodSource("kvstore.repeat.TestData#largeOffsets")
    void overlapOfSeveralGigabytesDoesNotOverflow(long bytes) {
        TableInfo expensive = Tables.table(1, 1, 0, 10);
        TableInfo cheap = Tables.table(2, 1, 20, 30);
        Levels levels = Levels.of(List.of(
                expensive, cheap, sized(Tables.table(3, 2, 3, 5), bytes), sized(Tables.table(4, 2, 21, 22), 1_000)));

        assertThat(LeveledPicker.cheapest(levels, 1)).isEqualTo(cheap);
    }

    private static TableInfo sized(TableInfo table, long bytes) {
        return new TableInfo(
                table.number(),
                table.level(),
                table.age(),
                bytes,
                table.entries(),
                table.tombstones(),
                table.smallestKey(),
                table.largestKey());
    }
}
