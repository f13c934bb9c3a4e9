package kvstore.cluster.peers;

import static kvstore.cluster.contacts.TimingOption.TRANSFER_RETRY_DELAY;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.health.Candidate;
import kvstore.cluster.health.Fitness;
import kvstore.cluster.health.LeaderRule;

/**
 * Performs every leadership transfer of one replica. A caller states which candidates it accepts and prefers, and
 * {@link Candidate#best} chooses among them.
 *
 * <p>A stalled voter is never a candidate, because it would win the election and then serve nothing. Thread-safe.
 */
public final class Leadership {
    private final GroupMember member;
    private final Neighbours neighbours;
    private final HealthMonitor monitor;

    /** The time of the last failed transfer, by target. */
    private final Map<String, Long> failedNanos = new ConcurrentHashMap<>();

    public Leadership(GroupMember member, Neighbours neighbours, HealthMonitor monitor) {
        this.member = member;
        this.neighbours = neighbours;
        this.monitor = monitor;
    }

    /** Returns whether a candidate would keep the leadership. One that is less fit than this replica would return it. */
    public boolean wouldStay(Candidate candidate) {
        return !monitor.standing().isBetterThan(candidate.fitness());
    }

    /**
     * Probes the peers, and transfers leadership to the best accepted one. Blocks until it leads.
     *
     * @return the new leader's ID; empty if there is no accepted candidate
     */
    public Optional<String> transfer(Predicate<Candidate> accepted, Predicate<String> preferred) throws IOException {
        Optional<String> next = choose(candidates(neighbours.present()), accepted, preferred);
        if (next.isPresent()) {
            transferTo(next.get());
        }
        return next;
    }

    /** Returns the best accepted candidate according to the recent probes. Does not block. */
    public Optional<String> successor(Predicate<Candidate> accepted) {
        return choose(successors(), accepted, id -> false);
    }

    /** Returns the candidates according to the recent probes. */
    List<Candidate> successors() {
        long since = System.nanoTime() - member.timing().recentContact().toNanos();
        return candidates(neighbours.upToDateSince(since));
    }

    private static Optional<String> choose(
            List<Candidate> candidates, Predicate<Candidate> accepted, Predicate<String> preferred) {
        return Candidate.best(candidates.stream().filter(accepted).toList(), preferred)
                .map(Candidate::id);
    }

    private List<Candidate> candidates(Set<String> present) {
        return neighbours.voters().stream()
                .filter(peer -> present.contains(peer.member().getId()))
                .map(this::candidate)
                .filter(candidate -> candidate.fitness() != Fitness.STALLED)
                .toList();
    }

    private Candidate candidate(Neighbour peer) {
        String id = peer.member().getId();
        Long failed = failedNanos.get(id);
        return new Candidate(
                id,
                peer.health().fitness(),
                failed != null && !member.timing().hasElapsed(TRANSFER_RETRY_DELAY, failed),
                peer.lastIndex());
    }

    /** Returns whether a voter has last reported that it is stalled. */
    public boolean isStalled(String id) {
        return neighbours.voters().stream()
                .anyMatch(peer ->
                        peer.member().getId().equals(id) && peer.health().fitness() == Fitness.STALLED);
    }

    /** Transfers leadership to a voter, whatever its fitness, and blocks until it leads. */
    public void transferTo(String id) throws IOException {
        try {
            member.handOver(id);
            failedNanos.remove(id);
        } catch (IOException e) {
            failedNanos.put(id, System.nanoTime());
            throw e;
        }
    }

    /** Returns whether a recent probe has found a voter that is fitter than this replica. */
    public boolean hasFitterVoter() {
        return successor(this::isImprovement).isPresent();
    }

    boolean isImprovement(Candidate candidate) {
        return LeaderRule.isImprovement(candidate.fitness(), monitor.standing());
    }
}
