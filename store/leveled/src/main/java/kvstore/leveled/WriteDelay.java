package kvstore.leveled;

import kvstore.compaction.CompactionPicker;
import kvstore.compaction.Levels;

/**
 * Proportional write throttling that lets compaction keep up. There is no hard write stall: above a threshold, the
 * delay grows with the compaction debt. The debt stabilizes where the delay slows writers to the speed of compaction.
 *
 * <p>That speed is measured as compaction time per byte compacted out of level 0.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class WriteDelay {
    /** The number of level-0 tables that does not yet cause a delay. */
    private static final int TABLES_WITHOUT_DELAY = 8;

    /** With this many additional level-0 tables, a write is delayed for as long as it takes to compact its bytes. */
    private static final int TABLES_UNTIL_EQUAL = 8;

    /** The assumed compaction speed before the first measurement: 20 MB/s. */
    private static final double FIRST_NANOS_A_BYTE = 50;

    /** The maximum delay of one write: one second. */
    private static final double MAX_NANOS = 1e9;

    private final CompactionPicker picker;
    private final long memtableBytes;
    private volatile double pressure;
    private volatile double nanosPerByte = FIRST_NANOS_A_BYTE;
    private volatile boolean givenUp;

    WriteDelay(CompactionPicker picker, long memtableBytes) {
        this.picker = picker;
        this.memtableBytes = memtableBytes;
    }

    /**
     * Recomputes the pressure from the current tables. At a pressure of 1, writers run at the speed of compaction.
     * Without compaction debt, the pressure is 0.
     *
     * <p>The pressure is the greater of two ratios, and never negative: the level-0 tables beyond {@link
     * #TABLES_WITHOUT_DELAY} to {@link #TABLES_UNTIL_EQUAL}, and the debt beyond a tolerance to that tolerance. The
     * tolerance is a tuning choice that grows with the memtable size and the data, such as 32 memtables plus half of
     * all table bytes.
     */
    synchronized void look(Levels levels) {
        long debtBytes = picker.debtBytes(levels);
        if (debtBytes == 0 || givenUp) {
            pressure = 0;
            return;
        }
        double tables = (double) (levels.level(0).size() - TABLES_WITHOUT_DELAY) / TABLES_UNTIL_EQUAL;
        double tolerance = 32.0 * memtableBytes + levels.bytes() / 2.0;
        double debt = debtBytes / tolerance - 1;
        pressure = Math.max(0, Math.max(tables, debt));
    }

    /**
     * Updates the speed estimate after a level-0 compaction. Samples smaller than a memtable get proportionally less
     * weight.
     */
    void measured(long bytes, long nanos) {
        double now = (double) nanos / Math.max(memtableBytes, bytes);
        double weight = Math.min(1, (double) bytes / memtableBytes) / 2;
        nanosPerByte = (1 - weight) * nanosPerByte + weight * now;
    }

    /** Disables throttling permanently. Called when compaction has stopped, since delaying writers would not help. */
    synchronized void giveUp() {
        givenUp = true;
        pressure = 0;
    }

    long nanosFor(long bytes) {
        double nanos = pressure * nanosPerByte * bytes;
        return (long) Math.min(nanos, MAX_NANOS);
    }

    /** Returns the pressure as a percentage. */
    long pressurePercent() {
        return Math.round(pressure * 100);
    }
}
