package kvstore.net.redis;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Finds the batches of this server that would compete for the locks of two-phase commit. Each would hold its locks for
 * three Raft rounds, so a few dozen pipelines on common keys would time out. They form a group instead, whose waiting
 * batches share one commit. Batches without a common key stay independent, so that an unavailable shard does not delay
 * them. Thread-safe.
 */
final class OverlappingWrites {
    private record Use(long group, int batches) {}

    // Guarded by this.
    private final Map<ContendedKeys.Key, Use> uses = new HashMap<>();
    private long lastGroup;

    /**
     * Registers the keys of a batch until {@link #remove}. Returns its group if an unfinished batch has one of them. It
     * chooses the oldest, so that overlapping groups converge.
     */
    synchronized OptionalLong add(Collection<ContendedKeys.Key> keys) {
        OptionalLong oldest = keys.stream()
                .filter(uses::containsKey)
                .map(uses::get)
                .mapToLong(Use::group)
                .min();
        long group = oldest.isPresent() ? oldest.getAsLong() : ++lastGroup;
        for (ContendedKeys.Key key : keys) {
            uses.compute(key, (same, use) -> new Use(group, use == null ? 1 : use.batches() + 1));
        }
        return oldest;
    }

    synchronized void remove(Collection<ContendedKeys.Key> keys) {
        for (ContendedKeys.Key key : keys) {
            uses.computeIfPresent(
                    key, (same, use) -> use.batches() == 1 ? null : new Use(use.group(), use.batches() - 1));
        }
    }
}
