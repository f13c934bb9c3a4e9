package kvstore.leveled;

import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import kvstore.KeyRange;
import kvstore.clock.ReadTime;
import kvstore.codec.ExpiringValue;
import kvstore.compaction.Compaction;
import kvstore.compaction.CompactionPicker;
import kvstore.compaction.Levels;
import kvstore.compaction.TableInfo;
import kvstore.table.BlockTable;

/**
 * Finds the tables in which most bytes have expired, and plans their compaction. Other compactions may never reach such
 * a table: with ascending keys, tables overlap nothing and are only moved.
 *
 * <p>The table format stores no expiry statistics, so each table is sampled once. Rewriting a table at least halves it,
 * which bounds the extra writes by the table's original size, plus the tables that it overlaps.
 *
 * <p><b>Threads.</b> Used only by the compaction thread.
 */
final class ExpiredTables {
    /** A merge must read at most this multiple of the expired table, which allows for one step between levels. */
    private static final int MAX_INPUT_RATIO = 20;

    /** Smaller tables are left to the regular compactions. */
    private static final long MIN_TABLE_BYTES = 256 << 10;

    private final CompactionPicker picker;

    /** The median deadline of each sampled table, by table number. */
    private final Map<Long, Long> deadlines = new HashMap<>();

    ExpiredTables(CompactionPicker picker) {
        this.picker = picker;
    }

    /** Returns a table that still needs {@link #sample}. */
    Optional<TableInfo> unsampled(LevelSet tables) {
        deadlines.keySet().retainAll(tables.numbers());
        return tables.levels().tables().stream()
                .filter(table -> table.bytes() >= MIN_TABLE_BYTES && !deadlines.containsKey(table.number()))
                .findFirst();
    }

    void sample(LevelSet tables, TableInfo table) throws IOException {
        long deadline = tables.handle(table).table() instanceof BlockTable blocks
                ? blocks.medianDeadline()
                : ExpiringValue.NEVER;
        deadlines.put(table.number(), deadline);
    }

    /**
     * Returns the next step towards dropping the expired entries of a table, if there is one worth its cost.
     *
     * @param now not called unless a table can expire, because the store's clock never goes back after a reading
     */
    Optional<Compaction> pick(Levels levels, Supplier<ReadTime> now) {
        for (TableInfo table : levels.tables()) {
            long deadline = deadlines.getOrDefault(table.number(), ExpiringValue.NEVER);
            if (deadline != ExpiringValue.NEVER && now.get().isAfter(deadline)) {
                Optional<Compaction> step = picker.pickWithin(
                                levels.outdatedBefore(table.number() + 1), firstKeyOf(table), table.age())
                        .filter(plan -> plan.isTrivialMove() || plan.inputBytes() <= MAX_INPUT_RATIO * table.bytes())
                        .map(plan -> plan.because("table " + table.number() + " has mostly expired"));
                if (step.isPresent()) {
                    return step;
                }
            }
        }
        return Optional.empty();
    }

    private static KeyRange firstKeyOf(TableInfo table) {
        byte[] key = table.smallestKey();
        return KeyRange.of(key, Arrays.copyOf(key, key.length + 1));
    }
}
