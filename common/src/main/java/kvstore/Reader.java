package kvstore;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kvstore.explain.Action;
import kvstore.explain.Outcome;
import kvstore.explain.Trace;
import org.jspecify.annotations.Nullable;

/** A readable view of the data: the live store, a {@link Snapshot} or a {@link StoreTransaction}. */
public interface Reader {
    /**
     * Returns the value of a key, or {@code null} if the key is missing or deleted. An empty array is a value.
     *
     * @return a new array, which the caller may change
     */
    byte @Nullable [] get(byte[] key) throws IOException;

    /**
     * Returns the values of several keys in the same order, with {@code null} for each missing key: a multi-get. On a
     * remote store, it takes one round trip for each shard.
     */
    default List<byte @Nullable []> getAll(List<byte[]> keys) throws IOException {
        List<byte @Nullable []> values = new ArrayList<>(keys.size());
        for (byte[] key : keys) {
            values.add(get(key));
        }
        return values;
    }

    /**
     * Returns the value of a key together with its remaining TTL, or {@code null} if the key is absent. {@link
     * #get(byte[])} may be faster if only the value is needed.
     */
    default @Nullable Entry find(byte[] key) throws IOException {
        Limits.checkKey(key);
        try (Cursor cursor = scan(KeyRange.only(key))) {
            return cursor.next() ? new Entry(cursor.value(), cursor.expiry(), cursor.timeToLive()) : null;
        }
    }

    /**
     * Iterates over the entries of a range in ascending key order. The cursor does not see writes after this call.
     * Close it, because it retains memory and disk space.
     */
    Cursor scan(KeyRange range) throws IOException;

    /** Like {@link #scan}, in descending order. */
    Cursor scanReverse(KeyRange range) throws IOException;

    /**
     * Like {@link #get(byte[])}, and records the steps.
     *
     * @param trace receives the steps; {@code null} to record nothing
     */
    default byte @Nullable [] get(byte[] key, @Nullable Trace trace) throws IOException {
        if (trace == null) {
            return get(key);
        }
        trace.resume();
        byte[] value = get(key);
        trace.note(Action.ALL)
                .as(value == null ? Outcome.ABSENT : Outcome.FOUND, "this engine does not report how it reads");
        return value;
    }

    /**
     * Like {@link #scan(KeyRange)}, and records the steps. The cursor reports its totals when it is closed.
     *
     * @param trace receives the steps; {@code null} to record nothing
     */
    default Cursor scan(KeyRange range, @Nullable Trace trace) throws IOException {
        Cursor cursor = scan(range);
        if (trace != null) {
            trace.note(Action.ALL).as(Outcome.DONE, "this engine does not report how it scans");
        }
        return cursor;
    }

    /** Like {@link #scan(KeyRange, Trace)}, in descending order. */
    default Cursor scanReverse(KeyRange range, @Nullable Trace trace) throws IOException {
        Cursor cursor = scanReverse(range);
        if (trace != null) {
            trace.note(Action.ALL).as(Outcome.DONE, "this engine does not report how it scans");
        }
        return cursor;
    }
}
