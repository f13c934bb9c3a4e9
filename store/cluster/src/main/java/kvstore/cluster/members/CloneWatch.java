package kvstore.cluster.members;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import kvstore.cluster.contacts.VotingRight;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;

/**
 * Detects a clone of this node at run time. {@link CloneDetector#refuse} checks at startup, but misses copies of a
 * directory that start simultaneously. The copy that the peers can reach continues. A node that they might not reach
 * therefore probes the address they know it by, and does not vote until it has the result.
 *
 * <p>Thread-safe.
 */
public final class CloneWatch {
    /** The time within which a node that started simultaneously responds. */
    private static final long TOGETHER_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Member self;
    private final boolean listensElsewhere;
    private final VotingRight vote;
    private final Function<Set<String>, List<NodeStatus>> ask;
    private final LongSupplier nanos;
    private final long begunNanos;

    /** Distinguishes this process from others with the same node ID. */
    private final long start = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);

    private volatile String found = "";

    /**
     * Creates the watch. Must be called before the node can vote.
     *
     * @param known the last known members of the group
     * @param listensElsewhere whether the bind address differs from the advertised one, so that peers might reach
     *     another node
     */
    public CloneWatch(
            Member self,
            Collection<Member> known,
            boolean listensElsewhere,
            VotingRight vote,
            Function<Set<String>, List<NodeStatus>> ask,
            LongSupplier nanos) {
        this.self = self;
        this.listensElsewhere = listensElsewhere;
        this.vote = vote;
        this.ask = ask;
        this.nanos = nanos;
        this.begunNanos = nanos.getAsLong();
        if (isDoubtful(addresses(known))) {
            vote.suspend();
        }
    }

    /** Runs the check. Call periodically once this node is serving requests. */
    public synchronized void look(Collection<Member> known, boolean hasLeader) {
        Set<String> addresses = addresses(known);
        boolean moved = !addresses.equals(Set.of(self.getAddress()));
        if (!found.isEmpty() || (!moved && hasLeader && !vote.isSuspended())) {
            return;
        }
        if (!isDoubtful(addresses)) {
            vote.restore();
            return;
        }
        List<NodeStatus> there = ask.apply(addresses).stream()
                .filter(status -> status.getNode().equals(self.getId()))
                .toList();
        Optional<NodeStatus> other =
                there.stream().filter(status -> status.getStart() != start).findFirst();
        if (other.isPresent()) {
            vote.suspend();
            found = CloneDetector.describe(self, other.get(), "the node at " + self.getAddress());
        } else if (!there.isEmpty() || nanos.getAsLong() - begunNanos > TOGETHER_NANOS) {
            vote.restore();
        }
    }

    /** Returns the addresses under which the peers know this node's ID. */
    private Set<String> addresses(Collection<Member> known) {
        return known.stream()
                .filter(member -> member.getId().equals(self.getId()))
                .map(Member::getAddress)
                .collect(Collectors.toSet());
    }

    private boolean isDoubtful(Set<String> addresses) {
        return !addresses.isEmpty() && (listensElsewhere || !addresses.equals(Set.of(self.getAddress())));
    }

    /** Returns why this node must stop; empty if no clone was found. */
    public String found() {
        return found;
    }

    /** Returns the random ID of this process, as reported in {@link NodeStatus}. */
    public long start() {
        return start;
    }
}
