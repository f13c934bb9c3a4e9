package kvstore.leveled;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import kvstore.KeyRange;
import kvstore.explain.Action;
import kvstore.explain.Figure;
import kvstore.explain.Outcome;
import kvstore.explain.Place;
import kvstore.explain.Trace;
import kvstore.lsm.TableHandle;
import kvstore.sorted.EntryCursor;
import kvstore.sorted.KeyBatch;
import kvstore.sorted.SortedTable;
import kvstore.sorted.TableSteps;
import kvstore.sorted.TracedCursor;
import org.jspecify.annotations.Nullable;

/**
 * A level of non-overlapping tables in key order, so that at most one table can contain a key. Immutable and
 * thread-safe.
 */
final class SortedLevel {
    private final int level;
    private final SortedTable[] tables;
    private final byte[][] largestKeys;

    /** @param inOrder the tables in key order; must not be empty */
    SortedLevel(int level, List<TableHandle> inOrder) {
        this.level = level;
        this.tables = inOrder.stream().map(TableHandle::table).toArray(SortedTable[]::new);
        this.largestKeys = Arrays.stream(tables).map(SortedTable::largestKey).toArray(byte[][]::new);
    }

    byte @Nullable [] get(byte[] key, @Nullable Trace trace) throws IOException {
        int table = firstEndingAtOrAfter(key);
        if (trace != null) {
            tell(trace, table);
        }
        return table == tables.length ? null : tables[table].get(key, trace);
    }

    private void tell(Trace trace, int table) {
        boolean pastTheEnd = table == tables.length;
        trace.onLevel(level);
        trace.at(Place.Kind.LEVEL, "level " + level);
        trace.note(Action.INDEX)
                .count(Figure.TABLES, tables.length)
                .count(Figure.TABLES_SKIPPED, pastTheEnd ? tables.length : tables.length - 1)
                .count(Figure.STEPS, TableSteps.binarySearch(0, tables.length, table))
                .as(
                        pastTheEnd ? Outcome.SKIPPED : Outcome.PASSED,
                        pastTheEnd
                                ? "the key is after the last key of all tables, "
                                        + TableSteps.shown(largestKeys[table - 1])
                                : "the only table that can have the key: " + tables[table].name());
    }

    /** See {@link SortedTable#lookups}. */
    KeyBatch.Source lookups() {
        return new KeyBatch.Source() {
            private int current = -1;
            private KeyBatch.Source inCurrent = _ -> null;

            @Override
            public byte @Nullable [] get(byte[] key) throws IOException {
                int table = firstEndingAtOrAfter(key);
                if (table == tables.length) {
                    return null;
                }
                if (table != current) {
                    current = table;
                    inCurrent = tables[table].lookups();
                }
                return inCurrent.get(key);
            }
        };
    }

    /** Returns a concatenating cursor over the tables that may overlap the range. */
    EntryCursor walk(KeyRange range, boolean descending, @Nullable Trace trace) {
        byte[] from = range.from();
        byte[] to = range.to();
        int begin = from == null ? 0 : firstEndingAtOrAfter(from);
        int end = to == null ? tables.length : Math.min(tables.length, firstEndingAtOrAfter(to) + 1);
        SortedTable[] inRange = Arrays.copyOfRange(tables, Math.min(begin, end), end);
        EntryCursor iterator =
                descending ? LevelIterator.descending(inRange, range) : LevelIterator.ascending(inRange, range);
        String whyNone = inRange.length == 0 ? "the range is after the last key of all tables" : "";
        return TracedCursor.of(iterator, level, whyNone, trace);
    }

    private int firstEndingAtOrAfter(byte[] key) {
        int low = 0;
        int high = tables.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Arrays.compareUnsigned(largestKeys[middle], key) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
