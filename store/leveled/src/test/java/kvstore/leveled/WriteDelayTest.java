package kvstore.leveled;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import kvstore.KeyRange;
import kvstore.compaction.Compaction;
import kvstore.compaction.CompactionPicker;
import kvstore.compaction.LeveledPicker;
import kvstore.compaction.Levels;
import kvstore.compaction.Settings;
import kvstore.compaction.TableInfo;
import kvstore.compaction.TieredPicker;
import org.junit.jupiter.api.Test;

class WriteDelayTest {
    private static final long MEMTABLE = 1 << 20;
    private static final Settings SETTINGS = Settings.forMemtable(MEMTABLE);

    /** A debt, in memtables, that exceeds any reasonable tolerance and 2 GiB. */
    private static final int LARGE_DEBT = 10_000;

    @Test
    void delayStartsAtZeroAndGrowsWithTheTableCount() {
        WriteDelay delay = new WriteDelay(new LeveledPicker(SETTINGS), MEMTABLE);

        delay.look(Levels.of(runs(IntStream.generate(() -> 1).limit(8))));
        assertThat(delay.nanosFor(1000)).isZero();
        delay.look(Levels.of(runs(IntStream.generate(() -> 1).limit(12))));
        long some = delay.nanosFor(1000);
        delay.look(Levels.of(runs(IntStream.generate(() -> 1).limit(16))));
        assertThat(some).isPositive().isLessThan(delay.nanosFor(1000));
    }

    @Test
    void pressureRisesFromZeroAtEightTablesToFullAtSixteen() {
        assertThat(pressure(1, 4, 1)).isZero();
        assertThat(pressure(1, 8, 1)).isZero();
        assertThat(pressure(1, 10, 1)).isEqualTo(25);
        assertThat(pressure(1, 11, 1)).isEqualTo(38);
        assertThat(pressure(1, 16, 1)).isEqualTo(100);
        assertThat(pressure(1, 32, 1)).isEqualTo(300);
    }

    @Test
    void debtBeyondTheToleranceCountsInProportion() {
        long pressure = pressure(16, 4, LARGE_DEBT);

        assertThat(pressure(16, 4, 1)).as("a debt of one memtable").isZero();
        assertThat(pressure).as("a large debt").isPositive();
        assertThat(pressure(16, 4, 2 * LARGE_DEBT)).as("twice that debt").isCloseTo(2 * pressure + 100, within(2L));
        // Our tolerance is 32 memtables plus half of the 64 in these tables.
        assertThat(pressure(16, 4, 32)).isZero();
        assertThat(pressure(16, 4, 64)).isZero();
        assertThat(pressure(16, 4, 80)).isEqualTo(25);
        assertThat(pressure(16, 4, 128)).isEqualTo(100);
    }

    @Test
    void tablesOfDeeperLevelsAddNoPressure() {
        assertThat(pressureWithLastLevel(64, 1)).isZero();
    }

    @Test
    void dataOfDeeperLevelsRaisesTheDebtTolerance() {
        assertThat(pressureWithLastLevel(64, LARGE_DEBT))
                .isEqualTo(pressure(16, 4, LARGE_DEBT))
                .isLessThan(pressureWithLastLevel(1, LARGE_DEBT));
    }

    @Test
    void pressureIsTheMaximumOfTableAndDebtPressure() {
        for (int debt = 1; debt < LARGE_DEBT; debt += 1 + debt / 4) {
            long ofDebt = pressure(16, 4, debt); // the same bytes, in too few tables to add pressure
            assertThat(pressure(4, 16, debt)).as("tables 100, debt %d", ofDebt).isEqualTo(Math.max(100, ofDebt));
        }
    }

    /** Returns the pressure in percent. Table size and debt are in units of the memtable size. */
    private static long pressure(int tableSize, int tables, int debt) {
        WriteDelay delay = new WriteDelay(new DebtOf(debt * MEMTABLE), MEMTABLE);
        delay.look(Levels.of(runs(IntStream.generate(() -> tableSize).limit(tables))));
        return delay.pressurePercent();
    }

    /** Returns the pressure in percent if all tables are on the last level, each of the size of a memtable. */
    private static long pressureWithLastLevel(int tables, int debt) {
        WriteDelay delay = new WriteDelay(new DebtOf(debt * MEMTABLE), MEMTABLE);
        delay.look(Levels.of(IntStream.range(0, tables)
                .mapToObj(i -> {
                    byte[] key = {(byte) i};
                    return new TableInfo(i, SETTINGS.maxLevels() - 1, i, MEMTABLE, 1000, 0, key, key);
                })
                .toList()));
        return delay.pressurePercent();
    }

    private record DebtOf(long bytes) implements CompactionPicker {
        @Override
        public long debtBytes(Levels levels) {
            return bytes;
        }

        @Override
        public Optional<Compaction> pick(Levels levels) {
            return Optional.empty();
        }

        @Override
        public Optional<Compaction> pickWhenIdle(Levels levels) {
            return Optional.empty();
        }

        @Override
        public Optional<Compaction> pickWithin(Levels levels, KeyRange range, long age) {
            return Optional.empty();
        }
    }

    @Test
    void noWriterIsDelayedOnceThrottlingIsAbandoned() {
        WriteDelay delay = new WriteDelay(new LeveledPicker(SETTINGS), MEMTABLE);
        delay.giveUp();
        delay.look(Levels.of(runs(IntStream.generate(() -> 1).limit(100))));
        assertThat(delay.nanosFor(1000)).isZero();
    }

    @Test
    void tablesNotDueForCompactionCauseNoDelay() {
        TieredPicker picker = new TieredPicker(SETTINGS);
        WriteDelay delay = new WriteDelay(picker, MEMTABLE);
        Levels levels = Levels.of(runs(IntStream.of(1, 1, 1, 4, 4, 4, 16, 16, 16, 64, 64, 400)));
        assertThat(picker.pick(levels)).isEmpty();

        delay.look(levels);
        assertThat(delay.nanosFor(1000)).isZero();
    }

    @Test
    void smallCompactionHasLittleWeight() {
        WriteDelay delay = new WriteDelay(new LeveledPicker(SETTINGS), MEMTABLE);
        delay.look(Levels.of(runs(IntStream.generate(() -> 1).limit(16))));
        long before = delay.nanosFor(MEMTABLE);

        delay.measured(4 << 10, 100_000_000); // four small tables plus an entire large level
        assertThat(delay.nanosFor(MEMTABLE)).isLessThan(2 * before);

        for (int i = 0; i < 10; i++) {
            delay.measured(4 << 10, 1000); // four small tables, and nothing else
        }
        assertThat(delay.nanosFor(MEMTABLE)).isGreaterThan(before / 2);

        for (int i = 0; i < 10; i++) {
            delay.measured(4 * MEMTABLE, 4 * MEMTABLE);
        }
        assertThat(delay.nanosFor(MEMTABLE)).isBetween(MEMTABLE * 9 / 10, MEMTABLE * 11 / 10);
    }

    @Test
    void largerMemtableRaisesTheDebtTolerance() {
        WriteDelay delay = new WriteDelay(new DebtOf(LARGE_DEBT * MEMTABLE), 2 * MEMTABLE);

        delay.look(Levels.of(runs(IntStream.of(16, 16, 16, 16))));

        assertThat(delay.pressurePercent()).isLessThan(pressure(16, 4, LARGE_DEBT));
    }

    /** Returns level 0 runs of the given sizes, in units of the memtable size, newest first. */
    private static List<TableInfo> runs(IntStream sizes) {
        int[] newestFirst = sizes.toArray();
        return IntStream.range(0, newestFirst.length)
                .mapToObj(i -> new TableInfo(
                        i,
                        0,
                        newestFirst.length - i,
                        newestFirst[i] * MEMTABLE,
                        1000,
                        0,
                        "a".getBytes(UTF_8),
                        "z".getBytes(UTF_8)))
                .toList();
    }
}
