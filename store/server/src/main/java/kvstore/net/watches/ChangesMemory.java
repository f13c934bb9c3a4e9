package kvstore.net.watches;

import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * A memory budget shared by several {@link RecentChanges}, with FIFO eviction across all of them. A node with ten
 * shards therefore needs no more memory than a node with one, and a busy shard can use what idle ones leave.
 *
 * <p>An array is counted only once it is full. Until then it receives a store's newest changes, which must not be
 * evicted.
 *
 * <p><b>Threads.</b> Any.
 */
final class ChangesMemory {
    private final long maxBytes;

    /** Oldest first. */
    private final Queue<Full> arrays = new ArrayDeque<>();

    private long bytes;

    /** @param owner a weak reference, so that the changes of a closed store can be garbage collected */
    private record Full(WeakReference<RecentChanges> owner, long lastRevision, int bytes) {}

    ChangesMemory(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /**
     * Counts a full array, and evicts the oldest arrays if over budget. The caller must not hold the monitor of any
     * owner.
     */
    synchronized void count(RecentChanges owner, RevisionArray array) {
        arrays.add(new Full(new WeakReference<>(owner), array.last(), array.capacityBytes()));
        bytes += array.capacityBytes();
        while (bytes > maxBytes) {
            Full oldest = arrays.remove();
            bytes -= oldest.bytes();
            RecentChanges changes = oldest.owner().get();
            if (changes != null) {
                changes.forgetUpTo(oldest.lastRevision());
            }
        }
    }
}
