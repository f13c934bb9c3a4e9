package kvstore.sorted;

import java.io.IOException;
import java.util.Arrays;
import kvstore.KeyRange;
import kvstore.explain.Action;
import kvstore.explain.Figure;
import kvstore.explain.Outcome;
import kvstore.explain.Place;
import kvstore.explain.Trace;
import org.jspecify.annotations.Nullable;

/** Wraps a source cursor of a traced scan: counts its entries and time, and records them in the trace on close. */
public final class TracedCursor extends EntryCursor {
    private final EntryCursor iterator;
    private final Trace trace;
    private final Place place;
    private final String whyNone;
    private long entries;
    private long nanos;
    private boolean closed;

    private TracedCursor(EntryCursor iterator, Trace trace, Place place, String whyNone) {
        this.iterator = iterator;
        this.trace = trace;
        this.place = place;
        this.whyNone = whyNone;
    }

    /** Returns the cursor, wrapped if there is a trace. */
    public static EntryCursor of(EntryCursor iterator, Place.Kind kind, String name, @Nullable Trace trace) {
        return trace == null ? iterator : new TracedCursor(iterator, trace, Place.of(kind, name), "");
    }

    /** Opens a cursor over a table, wrapped if there is a trace. */
    public static EntryCursor of(
            SortedTable table, int level, KeyRange range, boolean descending, @Nullable Trace trace) {
        EntryCursor iterator = descending ? table.descending(range) : table.ascending(range);
        return trace == null
                ? iterator
                : new TracedCursor(
                        iterator, trace, new Place(Place.Kind.TABLE, table.name(), level), whyOutOf(range, table));
    }

    /** Returns the cursor over the tables of a level, wrapped if there is a trace. */
    public static EntryCursor of(EntryCursor iterator, int level, String whyNone, @Nullable Trace trace) {
        return trace == null
                ? iterator
                : new TracedCursor(iterator, trace, new Place(Place.Kind.LEVEL, "level " + level, level), whyNone);
    }

    @Override
    public boolean next() throws IOException {
        long started = System.nanoTime();
        boolean more = iterator.next();
        nanos += System.nanoTime() - started;
        if (more) {
            entries++;
            show(iterator);
        }
        return more;
    }

    @Override
    public ReadCounts tally() {
        return iterator.tally();
    }

    @Override
    public void close() throws IOException {
        if (!closed) {
            closed = true;
            tell();
        }
        iterator.close();
    }

    private void tell() {
        trace.at(place);
        Trace.Note step = trace.note(Action.WALK, nanos).count(Figure.ENTRIES, entries);
        if (!whyNone.isEmpty()) {
            step.as(Outcome.SKIPPED, whyNone);
        } else if (place.kind() == Place.Kind.TABLE || place.kind() == Place.Kind.LEVEL) {
            iterator.tally().countIn(step).as(Outcome.DONE, "");
        } else {
            step.as(Outcome.DONE, "");
        }
    }

    /** Returns why the table's key bounds exclude the range, or an empty string if they do not. */
    private static String whyOutOf(KeyRange range, SortedTable table) {
        byte[] from = range.from();
        byte[] to = range.to();
        byte[] smallest = table.smallestKey();
        byte[] largest = table.largestKey();
        if (largest.length == 0) {
            return "it has no keys";
        }
        if (from != null && Arrays.compareUnsigned(from, largest) > 0) {
            return "the range is after the last key, " + TableSteps.shown(largest);
        }
        if (to != null && Arrays.compareUnsigned(to, smallest) <= 0) {
            return "the range is before the first key, " + TableSteps.shown(smallest);
        }
        return "";
    }
}
