package kvstore.bench.workload;

import java.io.IOException;
import java.util.Arrays;
import kvstore.bench.store.Subject;

/**
 * Verifies a store that one thread filled in random order: a full scan must return every key once, in order, with its
 * value. Expected values are computed from the key's number, so this works for stores too large to mirror in a map.
 */
public final class CheckedScan {
    private final Keys keys;
    private final Values values;
    private final byte[] expected = new byte[Keys.BYTES];
    private long next;

    private CheckedScan(Plan plan, Keys keys) {
        this.keys = keys;
        this.values = plan.values();
    }

    /**
     * Scans and checks the whole store.
     *
     * @return the number of key-value pairs
     * @throws IllegalStateException if a pair is wrong, missing or unexpected
     */
    public static long of(Subject subject, Plan plan, Keys keys) throws IOException {
        CheckedScan scan = new CheckedScan(plan, keys);
        long entries = subject.scan(null, Long.MAX_VALUE, scan::check);
        if (entries != keys.count()) {
            throw new IllegalStateException("a scan has " + entries + " entries instead of " + keys.count());
        }
        return entries;
    }

    private void check(byte[] key, byte[] value) {
        Keys.inOrder(next, expected);
        if (!Arrays.equals(key, expected)) {
            throw new IllegalStateException("entry " + next + " of a scan has another key than that of the order");
        }
        if (!values.isAt(keys.turnOf(next), value)) {
            throw new IllegalStateException("entry " + next + " of a scan has another value than was put");
        }
        next++;
    }
}
