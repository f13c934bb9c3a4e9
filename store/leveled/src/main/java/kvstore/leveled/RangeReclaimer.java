package kvstore.leveled;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import kvstore.compaction.Compaction;
import kvstore.compaction.Edit;
import kvstore.compaction.Levels;
import kvstore.compaction.Settings;
import kvstore.compaction.TableInfo;
import kvstore.leveled.Compactor.Work;
import kvstore.sorted.EntryCursor;
import kvstore.sorted.RangeTombstones.Fragment;
import org.jspecify.annotations.Nullable;

/**
 * Garbage collection for range deletions. It plans these tasks, in order:
 *
 * <ol>
 *   <li>Drop the tables that tombstones cover completely, without reading them.
 *   <li>Probe each table that a newer tombstone overlaps, to estimate its garbage.
 *   <li>Rewrite a table in place once a quarter of it is garbage.
 *   <li>Remove the tombstones that no longer hide anything.
 * </ol>
 *
 * <p>Each tombstone counts as garbage of the tables that keep it alive. The number of tombstones is thus bounded by the
 * size of the data, and a small deletion never causes a large rewrite.
 *
 * <p><b>Threads.</b> Any thread may plan. The tasks must run on the compaction thread: if a table were dropped while a
 * merge reads it, the merge's edit would no longer apply.
 */
final class RangeReclaimer {
    /** A table is rewritten when 1/n of it is garbage; this value is n. */
    private static final int GARBAGE_SHARE = 4;

    /** The garbage that a tombstone counts as, besides its bounds. */
    private static final int TOMBSTONE_BYTES = 8 << 10;

    /** With more tombstones than this, reclaiming takes priority over all other compactions. */
    private static final int MAX_WAITING_TOMBSTONES = 1000;

    private final LevelTables tables;
    private final Settings settings;
    private final BooleanSupplier closing;

    /** By table number. Not persisted: after a restart, the tables are probed again. */
    private final Map<Long, Probe> probes = new ConcurrentHashMap<>();

    /** The tables for which the obsolete tombstones were last removed. */
    private volatile @Nullable Levels pruned;

    /**
     * The result of probing a table.
     *
     * @param age the tombstones up to this age were probed
     * @param garbageBytes 0 if those tombstones hide nothing in the table
     */
    private record Probe(long age, long garbageBytes) {}

    RangeReclaimer(LevelTables tables, Settings settings, BooleanSupplier closing) {
        this.tables = tables;
        this.settings = settings;
        this.closing = closing;
    }

    /** Returns a task that should run before the required compactions. */
    Optional<Work> urgent(LevelSet current) {
        return current.ranges().size() > MAX_WAITING_TOMBSTONES ? next(current) : Optional.empty();
    }

    /** Returns the next task, if there is one. */
    Optional<Work> next(LevelSet current) {
        if (current.ranges().isEmpty()) {
            return Optional.empty();
        }
        return dropCovered(current)
                .or(() -> probeNext(current))
                .or(() -> rewriteNext(current))
                .or(() -> current.levels() == pruned
                        ? Optional.empty()
                        : Optional.of(new Work(() -> prune(current), "removing obsolete range tombstones")));
    }

    /** Returns a task that frees space without writing a table, if there is one. */
    Optional<Work> dropCovered(LevelSet current) {
        if (current.ranges().isEmpty()) {
            return Optional.empty();
        }
        List<Long> covered = current.levels().tables().stream()
                .filter(table -> current.ranges().hidesAll(table.smallestKey(), table.largestKey(), table.age()))
                .map(TableInfo::number)
                .toList();
        return covered.isEmpty()
                ? Optional.empty()
                : Optional.of(new Work(
                        () -> tables.replace(new Edit(List.of(), covered), Map.of()), "dropping deleted tables"));
    }

    private Optional<Work> probeNext(LevelSet current) {
        return current.levels().tables().stream()
                .filter(table -> current.newestRangeIn(table) > probeOf(table).age)
                .findFirst()
                .map(table -> new Work(() -> probe(current, table), "measuring deleted ranges"));
    }

    /** Adds the garbage of the tombstones that are new since the last probe. Reads at most a quarter of the table. */
    private void probe(LevelSet current, TableInfo table) throws IOException {
        Probe before = probeOf(table);
        long averageEntryBytes = table.bytes() / table.entries();
        long hiddenBytes = before.garbageBytes;
        long tombstoneBytes = 0;
        for (Fragment tombstone : current.ranges().overlapping(table.smallestKey(), table.largestKey())) {
            if (tombstone.stamp() <= before.age || isWorthRewriting(table, hiddenBytes)) {
                continue;
            }
            tombstoneBytes += TOMBSTONE_BYTES + tombstone.boundBytes();
            try (EntryCursor hidden = current.handle(table).table().ascending(tombstone.range())) {
                while (!closing.getAsBoolean() && !isWorthRewriting(table, hiddenBytes) && hidden.next()) {
                    hiddenBytes += Math.max(averageEntryBytes, hidden.keyLength() + hidden.valueLength());
                }
            }
            if (closing.getAsBoolean()) {
                return; // an incomplete probe must not be recorded
            }
        }
        long garbageBytes = hiddenBytes == 0 ? 0 : hiddenBytes + tombstoneBytes;
        probes.put(table.number(), new Probe(current.newestRangeIn(table), garbageBytes));
    }

    private Optional<Work> rewriteNext(LevelSet current) {
        return current.levels().tables().stream()
                .filter(table -> isWorthRewriting(table, probeOf(table).garbageBytes))
                .findFirst()
                .map(table -> Compaction.inPlace(
                        current.levels(), table, settings, "table " + table.number() + " has deleted ranges"))
                .map(plan -> new Work(new CompactionJob(plan, tables, closing)::run, plan.reason()));
    }

    private static boolean isWorthRewriting(TableInfo table, long garbageBytes) {
        return garbageBytes > table.bytes() / GARBAGE_SHARE;
    }

    private void prune(LevelSet planned) throws IOException {
        probes.keySet().retainAll(planned.numbers());
        tables.retainRanges(table -> probeOf(table).garbageBytes == 0 ? probeOf(table).age : table.age());
        pruned = planned.levels();
    }

    private Probe probeOf(TableInfo table) {
        return probes.getOrDefault(table.number(), new Probe(table.age(), 0));
    }
}
