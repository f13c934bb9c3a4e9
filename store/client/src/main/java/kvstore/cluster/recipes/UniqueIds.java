package kvstore.cluster.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import kvstore.net.ClusterEntry;
import kvstore.net.ClusterStore;
import kvstore.net.Update;

/**
 * Generates IDs that are unique across programs. Each program reserves a block of a thousand, so most IDs need no
 * request. IDs that are unused when a program exits are skipped.
 *
 * <p>Thread-safe.
 */
public final class UniqueIds {
    private static final long AT_ONCE = 1_000;

    private final ClusterStore store;
    private final byte[] counter;
    private long next;
    private long end;

    /** @param counter the key that holds the first unreserved ID */
    public UniqueIds(ClusterStore store, byte[] counter) {
        this.store = store;
        this.counter = counter.clone();
    }

    /** Returns the next ID. IDs start at 1. */
    public synchronized long next() throws IOException {
        if (next == end) {
            takeMore();
        }
        return next++;
    }

    private void takeMore() throws IOException {
        ClusterEntry before = store.getEntry(counter);
        while (true) {
            byte[] value = before.value();
            long first = value == null ? 1 : Long.parseLong(new String(value, UTF_8));
            ClusterEntry other = store.update(new Update()
                            .ifVersion(counter, before.version())
                            .put(counter, Long.toString(first + AT_ONCE).getBytes(UTF_8)))
                    .current();
            if (other == null) {
                next = first;
                end = first + AT_ONCE;
                return;
            }
            before = other;
        }
    }
}
