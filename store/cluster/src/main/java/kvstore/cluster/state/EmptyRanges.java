package kvstore.cluster.state;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import kvstore.WriteBatch;
import kvstore.codec.OperationCursor;
import kvstore.codec.Operations;
import kvstore.internal.WriteBatchInternal;

/**
 * A cache of ranges of stored keys that have no live entry, but are slow to scan because of tombstones or expired
 * entries. Validation skips them, so a replica scans a run of tombstones once instead of once per transaction.
 *
 * <p>The content differs between replicas and is lost at a restart. That affects only speed: a range stays in the cache
 * only while it is empty.
 *
 * <p>Not thread-safe.
 */
final class EmptyRanges {
    private static final int MAX_RANGES = 1 << 10;

    /** The exclusive end of each range, by its start. The ranges neither overlap nor touch. */
    private final NavigableMap<byte[], byte[]> ends = new TreeMap<>(Arrays::compareUnsigned);

    /** A non-empty range of stored keys. The arrays are shared and must not be modified. */
    static final class Span {
        final byte[] from;
        final byte[] to;

        Span(byte[] from, byte[] to) {
            this.from = from;
            this.to = to;
        }
    }

    /** Returns the parts of {@code [from, to)} that may have entries, in ascending order. */
    List<Span> unknownParts(byte[] from, byte[] to) {
        List<Span> parts = new ArrayList<>(1);
        byte[] start = from;
        Map.Entry<byte[], byte[]> covering = ends.floorEntry(from);
        if (covering != null && isBefore(from, covering.getValue())) {
            start = covering.getValue();
        }
        while (isBefore(start, to)) {
            Map.Entry<byte[], byte[]> next = ends.higherEntry(start);
            boolean inside = next != null && isBefore(next.getKey(), to);
            parts.add(new Span(start, next != null && inside ? next.getKey() : to));
            start = next != null && inside ? next.getValue() : to;
        }
        return parts;
    }

    /**
     * Records that a piece of an {@linkplain #unknownParts unknown part} is empty. It is cached if it was slow to scan
     * or extends a cached range.
     */
    void add(byte[] from, byte[] to, boolean slow) {
        if ((!slow && ends.isEmpty()) || !isBefore(from, to)) {
            return;
        }
        Map.Entry<byte[], byte[]> lower = ends.lowerEntry(from);
        byte[] start = lower != null && Arrays.equals(lower.getValue(), from) ? lower.getKey() : null;
        byte[] end = ends.remove(to);
        if (slow || start != null || end != null) {
            put(start == null ? from : start, end == null ? to : end);
        }
    }

    /** Removes the keys that a batch has put. Call for every batch of the store. */
    void removePuts(WriteBatch batch) {
        if (ends.isEmpty()) {
            return;
        }
        OperationCursor operation = new OperationCursor().reset(WriteBatchInternal.operations(batch));
        while (operation.next()) {
            if (operation.kind() == Operations.Kind.PUT) {
                remove(operation.key());
            }
        }
    }

    private void remove(byte[] key) {
        Map.Entry<byte[], byte[]> covering = ends.floorEntry(key);
        if (covering != null && isBefore(key, covering.getValue())) {
            ends.remove(covering.getKey());
            put(covering.getKey(), key);
            put(after(key), covering.getValue());
        }
    }

    private void put(byte[] from, byte[] to) {
        if (!isBefore(from, to)) {
            return;
        }
        if (ends.size() >= MAX_RANGES) {
            ends.clear(); // the slow ranges return with their next scan
        }
        ends.put(from, to);
    }

    /** Returns the smallest key that is greater than this one. */
    static byte[] after(byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }

    private static boolean isBefore(byte[] one, byte[] other) {
        return Arrays.compareUnsigned(one, other) < 0;
    }
}
