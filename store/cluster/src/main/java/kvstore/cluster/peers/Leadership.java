package kvstore.cluster.peers;

import static kvstore.cluster.contacts.TimingOption.TRANSFER_RETRY_DELAY;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.ratis.StallClock;
import kvstore.cluster.v1.ConfirmReply;

/**
 * Performs every leadership transfer of one replica. A caller states which candidates it accepts and prefers, and
 * {@link Candidate#best} chooses among them.
 *
 * <p>A leader resigns by itself only for a strictly fitter voter, so leadership cannot circle between unfit nodes. A
 * stalled voter is never a candidate, because it would win the election and then serve nothing. Thread-safe.
 */
public final class Leadership {
    private final GroupMember member;
    private final Neighbours neighbours;
    private final NodeResources node;
    private final StallClock hungClock = new StallClock(System::nanoTime);

    /** Whether a read hangs, and the disks of a quorum have long been working. */
    private volatile boolean hangsAlone;

    /** The time of the last failed transfer, by target. */
    private final Map<String, Long> failedNanos = new ConcurrentHashMap<>();

    public Leadership(GroupMember member, Neighbours neighbours, NodeResources node) {
        this.member = member;
        this.neighbours = neighbours;
        this.node = node;
    }

    /**
     * Returns the fitness of this replica's store and disk. The stalls of its log and its links are excluded, because
     * overload affects those on all nodes: they are judged against the peers, and do not permit an ordinary transfer.
     */
    private Fitness ownFitness() {
        return Fitness.of(ConfirmReply.newBuilder()
                .setHealth(member.health())
                .setDiskFull(node.room().isFull())
                .setDiskStalled(hangsAlone));
    }

    /** Returns whether a candidate would keep the leadership. One that is less fit than this replica would return it. */
    public boolean wouldStay(Candidate candidate) {
        return !ownFitness().isBetterThan(candidate.fitness());
    }

    /**
     * Probes the peers, and transfers leadership to the best accepted one. Blocks until it leads.
     *
     * @return the new leader's ID; empty if there is no accepted candidate
     */
    public Optional<String> transfer(Predicate<Candidate> accepted, Predicate<String> preferred) throws IOException {
        Optional<String> next = choose(neighbours.present(), accepted, preferred);
        if (next.isPresent()) {
            transferTo(next.get());
        }
        return next;
    }

    /** Returns the best accepted candidate according to the recent probes. Does not block. */
    public Optional<String> successor(Predicate<Candidate> accepted) {
        long since = System.nanoTime() - member.timing().recentContact().toNanos();
        return choose(neighbours.upToDateSince(since), accepted, id -> false);
    }

    private Optional<String> choose(Set<String> present, Predicate<Candidate> accepted, Predicate<String> preferred) {
        List<Candidate> candidates = neighbours.voters().stream()
                .filter(peer -> present.contains(peer.member().getId()))
                .map(this::candidate)
                .filter(candidate -> candidate.fitness() != Fitness.STALLED)
                .filter(accepted)
                .toList();
        return Candidate.best(candidates, preferred).map(Candidate::id);
    }

    private Candidate candidate(Neighbour peer) {
        String id = peer.member().getId();
        Long failed = failedNanos.get(id);
        return new Candidate(
                id,
                peer.fitness(),
                failed != null && !member.timing().hasElapsed(TRANSFER_RETRY_DELAY, failed),
                peer.lastIndex());
    }

    /** Returns whether a voter has last reported that it is stalled. */
    public boolean isStalled(String id) {
        return neighbours.voters().stream()
                .anyMatch(peer -> peer.member().getId().equals(id) && peer.fitness() == Fitness.STALLED);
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
        return successor(this::isFitter).isPresent();
    }

    /** Transfers leadership if another voter is fitter. Call periodically. */
    public void resignIfUnfit() throws IOException {
        Duration alone = hungClock.observe(0, node.diskCalls().isReadHung() && isQuorum(peer -> peer.applied() > 0));
        hangsAlone = alone.compareTo(resignationDelay()) > 0;
        if (member.isRaftLeader() && ownFitness() != Fitness.FIT && hasFitterVoter()) {
            var unused = transfer(this::isFitter, id -> false);
        }
    }

    /** Returns how long a stalled leader waits once a quorum is better off, because disks do not all recover at once. */
    public Duration resignationDelay() {
        return member.timing().unreachableTimeout().multipliedBy(2);
    }

    /** An isolated voter would resign in turn, so it is no improvement even for a stalled leader. */
    private boolean isFitter(Candidate candidate) {
        return candidate.fitness().isBetterThan(ownFitness()) && candidate.fitness() != Fitness.ISOLATED;
    }

    /**
     * Returns whether responsive voters that form a quorum by themselves have applied an entry that this replica has
     * not. If an entry is slow on all replicas, another leader would be no better.
     */
    public boolean isOvertakenByAQuorum() {
        long applied = member.applied();
        return isQuorum(peer -> peer.applied() > applied);
    }

    /** Returns whether the responsive voters that pass a test, and are not stalled, form a quorum by themselves. */
    private boolean isQuorum(Predicate<Neighbour> test) {
        long since = System.nanoTime() - member.timing().recentContact().toNanos();
        List<Neighbour> voters = neighbours.voters();
        long working = voters.stream()
                .filter(peer -> peer.wasHeardSince(since) && peer.fitness() != Fitness.STALLED)
                .filter(test)
                .count();
        return 2 * working > voters.size() + 1;
    }
}
