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
import kvstore.cluster.v1.ConfirmReply;

/**
 * Performs every leadership transfer of one replica. A caller states which candidates it accepts and prefers, and
 * {@link Candidate#best} chooses among them.
 *
 * <p>A leader resigns by itself only for a strictly fitter voter, so leadership cannot circle between unfit nodes.
 * Thread-safe.
 */
public final class Leadership {
    private final GroupMember member;
    private final Neighbours neighbours;
    private final DiskFullState disk;

    /** The time of the last failed transfer, by target. */
    private final Map<String, Long> failedNanos = new ConcurrentHashMap<>();

    public Leadership(GroupMember member, Neighbours neighbours, DiskFullState disk) {
        this.member = member;
        this.neighbours = neighbours;
        this.disk = disk;
    }

    /**
     * Returns the fitness of this replica's store and disk space. Its stalls and links are excluded, because overload
     * affects those on all nodes: they are judged against the peers, and do not permit an ordinary transfer.
     */
    public Fitness ownFitness() {
        return Fitness.of(ConfirmReply.newBuilder().setHealth(member.health()).setDiskFull(disk.isFull()));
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
        if (member.isRaftLeader() && ownFitness() != Fitness.FIT && hasFitterVoter()) {
            var unused = transfer(this::isFitter, id -> false);
        }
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
        long since = System.nanoTime() - member.timing().recentContact().toNanos();
        long applied = member.applied();
        List<Neighbour> voters = neighbours.voters();
        long ahead = voters.stream()
                .filter(peer -> peer.wasHeardSince(since) && peer.applied() > applied)
                .filter(peer -> peer.fitness() != Fitness.STALLED)
                .count();
        return 2 * ahead > voters.size() + 1;
    }
}
