package kvstore.cluster.ratis;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The conditions of the node that limit the size of a member's log.
 *
 * @param isDiskFull whether no log entries are retained for other members
 * @param prefersLog whether the log is retained for absent members even if a snapshot would be smaller
 * @param declinesEntries whether the member takes no entries from its leader, but still follows it
 * @param pinnedEntries counts the entries that a fault keeps the member from purging. The member declines entries if they
 *     are too many.
 */
public record SpacePolicy(
        BooleanSupplier isDiskFull,
        BooleanSupplier prefersLog,
        BooleanSupplier declinesEntries,
        LongSupplier pinnedEntries) {
    static final SpacePolicy NONE = new SpacePolicy(() -> false, () -> false, () -> false, () -> 0);
}
