package kvstore.cluster.peers;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import kvstore.cluster.contacts.NodeIds;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.health.Candidate;
import kvstore.cluster.health.Fitness;
import kvstore.cluster.health.LeaderRule;
import kvstore.cluster.health.LeaderRule.Decision;
import kvstore.cluster.health.LeaderRule.Isolation;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the {@link LeaderRule} to a local replica. {@link #decide} and {@link #transfer} are separate periodic tasks,
 * because a transfer blocks if the disk hangs, and the leader must then still withhold its heartbeats.
 *
 * <p><b>Threads.</b> Neither method may overlap itself.
 */
public final class Resignation {
    private static final Logger LOG = LoggerFactory.getLogger(Resignation.class);

    private final GroupMember member;
    private final Neighbours neighbours;
    private final HealthMonitor monitor;
    private final Leadership leadership;
    private final Consumer<Boolean> withholdHeartbeats;

    /** Counts checks instead of time, so that a pause of this process does not trigger a transfer. */
    private final AtomicInteger isolatedChecks = new AtomicInteger();

    private final AtomicInteger isolatedTransfers = new AtomicInteger();
    private volatile Decision decision = Decision.STAY;

    public Resignation(
            GroupMember member,
            Neighbours neighbours,
            HealthMonitor monitor,
            Leadership leadership,
            Consumer<Boolean> withholdHeartbeats) {
        this.member = member;
        this.neighbours = neighbours;
        this.monitor = monitor;
        this.leadership = leadership;
        this.withholdHeartbeats = withholdHeartbeats;
    }

    /** Call in each period of {@link Housekeeping}. Does not wait for the disk. */
    public void decide() {
        Isolation isolation = observeIsolation();
        // Whatever the role: an elected leader does not count as one until its disk has stored its first entry.
        decision = LeaderRule.decide(monitor.health(), monitor.lag(), isolation, successors(), member.timing());
        withholdHeartbeats.accept(decision == Decision.WITHHOLD_HEARTBEATS);
    }

    /** A leader that is fit has no use for the successors, whose selection reads the log. */
    private List<Fitness> successors() {
        return monitor.standing() == Fitness.FIT || monitor.lag().inFsync()
                ? List.of()
                : leadership.successors().stream().map(Candidate::fitness).toList();
    }

    private Isolation observeIsolation() {
        List<String> voters = voters();
        Set<String> connected =
                voters.stream().filter(id -> !neighbours.isCutOff(id)).collect(Collectors.toSet());
        boolean hasQuorum = voters.size() < 2 || member.isMajority(connected); // a single other voter is no quorum
        if (hasQuorum) {
            isolatedTransfers.set(0);
        }
        int checks = isolatedChecks.updateAndGet(before -> hasQuorum || !member.leads() ? 0 : before + 1);
        return new Isolation(Duration.ofMillis(checks * Housekeeping.PERIOD_MILLIS), isolatedTransfers.get());
    }

    private List<String> voters() {
        return neighbours.voters().stream().map(peer -> peer.member().getId()).toList();
    }

    /** Makes the transfer that the last decision demands, if any, and blocks until it has ended. Call periodically. */
    public void transfer() throws IOException {
        Decision due = member.isRaftLeader() ? decision : Decision.STAY;
        if (due == Decision.TRANSFER_TO_FITTER) {
            var _ = leadership.transfer(leadership::isImprovement, id -> false);
        } else if (due == Decision.TRANSFER_TO_UNREACHABLE && isolatedChecks.getAndSet(0) > 0) {
            transferToUnreachableVoter();
        }
    }

    /** Tries the candidates in turn, because this node cannot tell whether a silent one reaches a quorum. */
    private void transferToUnreachableVoter() throws IOException {
        List<String> candidates = voters().stream()
                .filter(id -> neighbours.isCutOff(id) && neighbours.couldLead(id))
                .toList();
        if (!candidates.isEmpty()) {
            String next = candidates.get(isolatedTransfers.getAndIncrement() % candidates.size());
            LOG.warn(
                    "the client ports do not connect this leader to a quorum; transferring the leadership of group {} to {}",
                    member.group(),
                    NodeIds.nameOf(next));
            leadership.transferTo(next);
        }
    }
}
