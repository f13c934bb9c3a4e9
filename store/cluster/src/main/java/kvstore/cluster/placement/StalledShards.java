package kvstore.cluster.placement;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import kvstore.cluster.v1.PlacedGroup;

/**
 * Detects shards that do not match their placement, and make no progress toward it. Progress is a change of the
 * assigned or the actual replicas, or the growth of an incoming replica.
 *
 * <p>Not thread-safe.
 */
final class StalledShards {
    private final Map<String, Move> moves = new HashMap<>();
    private final long timeoutNanos;
    private final LongSupplier nanoTime;

    /** @param received a high-water mark, so that a transfer that keeps restarting counts as stalled */
    private record Move(Set<String> wanted, Set<String> there, long received, long sinceNanos) {}

    StalledShards(Duration timeout, LongSupplier nanoTime) {
        this.timeoutNanos = timeout.toNanos();
        this.nanoTime = nanoTime;
    }

    void update(PlacedGroup shard, ShardMap now) {
        Move move = new Move(
                Set.copyOf(shard.getNodesList()), now.nodesOf(shard), now.received(shard), nanoTime.getAsLong());
        if (move.wanted.equals(move.there)) {
            moves.remove(shard.getGroup());
        } else {
            moves.merge(
                    shard.getGroup(),
                    move,
                    (last, next) -> last.wanted.equals(next.wanted)
                                    && last.there.equals(next.there)
                                    && last.received >= next.received
                            ? last
                            : next);
        }
    }

    boolean contains(PlacedGroup shard) {
        Move move = moves.get(shard.getGroup());
        return move != null && nanoTime.getAsLong() - move.sinceNanos > timeoutNanos;
    }

    void clear() {
        moves.clear();
    }
}
