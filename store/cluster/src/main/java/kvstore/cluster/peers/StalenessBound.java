package kvstore.cluster.peers;

import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.v1.ConfirmReply;
import kvstore.net.Moment;
import org.jspecify.annotations.Nullable;

/**
 * Computes an upper bound on this replica's staleness, regardless of which node is the leader.
 *
 * <p>An acknowledged write is in the logs of a quorum. This node polls all peers for their last log index. Once a
 * quorum has responded and this node has applied the highest of those indexes, it has every write acknowledged before
 * the poll.
 *
 * <p>Thread-safe.
 */
public final class StalenessBound {
    private final GroupMember member;
    private final Supplier<Moment> clock;
    private @Nullable Round round;
    private long rounds;

    /** Every write acknowledged before this moment has been applied locally. */
    private volatile @Nullable Moment fresh;

    StalenessBound(GroupMember member, Supplier<Moment> clock) {
        this.member = member;
        this.clock = clock;
    }

    private static final class Round {
        private final long number;
        private final Moment asked;
        private final Set<String> heard = new HashSet<>();
        private long furthest;

        Round(long number, Moment asked, long ownEnd) {
            this.number = number;
            this.asked = asked;
            this.furthest = ownEnd;
        }
    }

    /** Starts a polling round and returns its number, which is negative, for the requests to the peers. */
    long ask() {
        Round begun;
        synchronized (this) {
            begun = new Round(--rounds, clock.get(), member.lastIndex());
            round = begun;
        }
        look(begun); // a single node is a quorum by itself
        return begun.number;
    }

    void heard(String id, ConfirmReply reply) {
        Round current;
        synchronized (this) {
            current = round;
            if (current == null || current.number != reply.getRound() || !reply.hasLastIndex()) {
                return;
            }
            current.heard.add(id);
            current.furthest = Math.max(current.furthest, reply.getLastIndex());
        }
        look(current);
    }

    private synchronized void look(Round asked) {
        if (round == asked && member.isMajority(asked.heard)) {
            round = null;
            var _ = member.reach(asked.furthest).thenRun(() -> reached(asked.asked));
        }
    }

    private synchronized void reached(Moment asked) {
        Moment before = fresh;
        if (before == null || asked.nanos() - before.nanos() > 0) {
            fresh = asked;
        }
    }

    /** Returns the upper bound on staleness; empty if it is not known yet. */
    public Optional<Duration> staleness() {
        Moment known = fresh;
        return known == null ? Optional.empty() : Optional.of(Duration.ofNanos(known.nanosUntil(clock.get())));
    }
}
