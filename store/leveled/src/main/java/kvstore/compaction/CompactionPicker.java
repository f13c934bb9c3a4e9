package kvstore.compaction;

import java.util.Optional;
import kvstore.KeyRange;

/**
 * A compaction strategy, which selects the tables to merge next. The selection is a pure function of the current
 * tables: it is deterministic and has no side effects.
 *
 * <p>The caller runs the compaction, applies its {@link Edit} with {@link Levels#with}, and calls the picker again.
 * Flushes may have added level-0 tables in the meantime. This loop terminates: eventually the picker returns nothing.
 *
 * <p><b>Threads.</b> Immutable and thread-safe.
 */
public interface CompactionPicker {
    /** Returns the next required compaction, if any. Without these compactions, every flush makes reads slower. */
    Optional<Compaction> pick(Levels levels);

    /**
     * Returns an optional compaction that reclaims space from obsolete versions and tombstones. Intended for when no
     * compaction is required, and the store is idle or its tombstones {@linkplain Levels#hideMuchData hide much data}.
     */
    Optional<Compaction> pickWhenIdle(Levels levels);

    /**
     * Returns the next step of a manual compaction, which pushes a range down as far as possible, drops all its
     * tombstones, and rewrites outdated tables. Each step reduces the remaining work, so the result is eventually
     * empty.
     *
     * @param age newer tables are ignored, so that the compaction terminates despite concurrent writes
     */
    Optional<Compaction> pickWithin(Levels levels, KeyRange range, long age);

    /**
     * Returns the compaction debt: an estimate of the bytes to rewrite before no compaction is required. The debt grows
     * while flushes outpace compaction, and is used to throttle writers.
     */
    long debtBytes(Levels levels);
}
