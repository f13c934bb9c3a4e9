package kvstore.map;

import java.util.HashSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Reference counts of the sequence numbers ("moments") pinned by snapshots and cursors.
 *
 * <p>{@link #pin} reads the current sequence number under the lock that also guards lookups of pinned ones, so a reader
 * can never pin a sequence number whose versions were just unlinked.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class PinnedSequences {
    /** Number of readers per pinned sequence number. */
    private final TreeMap<Long, Integer> readers = new TreeMap<>();

    /** Sequence numbers whose last reader has unpinned them since the last {@link #takeUnpinned}. */
    private Set<Long> unpinned = new HashSet<>();

    synchronized long pin(LongSupplier present) {
        long sequence = present.getAsLong();
        readers.merge(sequence, 1, Integer::sum);
        return sequence;
    }

    synchronized void unpin(long sequence) {
        if (readers.merge(sequence, -1, Integer::sum) == 0) {
            readers.remove(sequence);
            unpinned.add(sequence);
        }
    }

    /**
     * Returns the highest pinned sequence number at or below the given one, or 0 (which sees no version) if there is
     * none.
     */
    synchronized long newestUpTo(long sequence) {
        Long newest = readers.floorKey(sequence);
        return newest == null ? 0 : newest;
    }

    /**
     * Returns the sequence numbers that lost their last reader since the last call. One of them may have been pinned
     * again.
     */
    synchronized Set<Long> takeUnpinned() {
        if (unpinned.isEmpty()) {
            return Set.of();
        }
        Set<Long> taken = unpinned;
        unpinned = new HashSet<>();
        return taken;
    }

    synchronized int count() {
        return readers.values().stream().mapToInt(Integer::intValue).sum();
    }
}
