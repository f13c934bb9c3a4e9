package kvstore.sorted;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import kvstore.Limits;
import org.jspecify.annotations.Nullable;

/**
 * The unresolved keys of a multi-get. The caller searches one source after the other, newest first.
 * The first source that has a value or a tombstone for a key resolves it.
 *
 * <p><b>Threads.</b> Not thread-safe. After an exception, the batch must be discarded.
 */
public final class KeyBatch {
    /** A memtable, table or level. Keys mostly ascend after {@link #sort}, so it may reuse what it read last. */
    @FunctionalInterface
    public interface Source {
        /** See {@link SortedTable#get(byte[])}. */
        byte @Nullable [] get(byte[] key) throws IOException;
    }

    private final byte[][] keys;
    private final List<byte @Nullable []> values;

    /** For each unresolved key: its index in the bits of {@link #indexMask}, and its sort key in the higher bits. */
    private final long[] order;

    private final long indexMask;

    /** The number of unresolved keys, which are at the start of {@link #order}. */
    private int count;

    /** @throws IllegalArgumentException if a key is empty or too long */
    public KeyBatch(List<byte[]> wanted) {
        this.keys = wanted.toArray(new byte[0][]);
        this.values = new ArrayList<>(Collections.nCopies(keys.length, null));
        this.count = keys.length;
        this.order = new long[count];
        this.indexMask = 2L * Integer.highestOneBit(count | 1) - 1;
        for (int i = 0; i < count; i++) {
            Limits.checkKey(keys[i]);
            order[i] = i;
        }
    }

    /**
     * Orders the unresolved keys by the first bytes after their common prefix. Comparing whole keys would cost more than
     * cached lookups gain from the order, and no result depends on it.
     */
    public void sort() {
        int common = count == 0 ? 0 : keyAt(0).length;
        for (int i = 1; i < count; i++) {
            byte[] key = keyAt(i);
            int same = Arrays.mismatch(keyAt(0), 0, common, key, 0, Math.min(common, key.length));
            common = same < 0 ? common : same;
        }
        for (int i = 0; i < count; i++) {
            byte[] key = keyAt(i);
            long signed = KeyPrefix.of(key, common, key.length - common) ^ Long.MIN_VALUE;
            order[i] = (signed & ~indexMask) | indexAt(i);
        }
        Arrays.sort(order, 0, count);
    }

    /** Looks up the unresolved keys in a source. */
    public void search(Source source) throws IOException {
        int unresolved = 0;
        for (int i = 0; i < count; i++) {
            byte[] answer = source.get(keyAt(i));
            if (answer == null) {
                order[unresolved++] = order[i];
            } else if (!Tombstone.is(answer)) {
                values.set(indexAt(i), answer);
            }
        }
        count = unresolved;
    }

    /** Returns the stored values in the caller's order, with null for each missing key. The caller may change the list. */
    public List<byte @Nullable []> values() {
        return values;
    }

    private int indexAt(int position) {
        return (int) (order[position] & indexMask);
    }

    private byte[] keyAt(int position) {
        return keys[indexAt(position)];
    }
}
