package kvstore.cluster.peers;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.group.StoreMachine;
import kvstore.cluster.health.Fitness;
import kvstore.cluster.health.Health;
import kvstore.cluster.health.LeaderRule;
import kvstore.cluster.health.StallClock;
import kvstore.cluster.health.Stalls;
import kvstore.cluster.ratis.LogStalls;

/**
 * Measures the {@link Health} of a local replica, and how it compares with the other voters.
 *
 * <p><b>Threads.</b> One thread at a time samples; any thread may read.
 */
public final class HealthMonitor {
    private final LogStalls log;
    private final StoreMachine machine;
    private final GroupMember member;
    private final Neighbours neighbours;
    private final NodeResources node;
    private final StallClock applyClock = new StallClock(System::nanoTime);
    private final StallClock overtakenClock = new StallClock(System::nanoTime);
    private final StallClock hungAloneClock = new StallClock(System::nanoTime);
    private volatile Stalls stalls = Stalls.NONE;
    private volatile boolean diskStalled;
    private volatile Duration overtaken = Duration.ZERO;
    private volatile Duration hungAlone = Duration.ZERO;

    public HealthMonitor(
            LogStalls log, StoreMachine machine, GroupMember member, Neighbours neighbours, NodeResources node) {
        this.log = log;
        this.machine = machine;
        this.member = member;
        this.neighbours = neighbours;
        this.node = node;
    }

    public Health health() {
        return new Health(member.health(), diskStalled, node.room().isFull(), neighbours.isQuorumUnreachable());
    }

    /** Returns the stalls as of the last {@link #sample}. */
    public Stalls stalls() {
        return stalls;
    }

    LeaderRule.Lag lag() {
        return new LeaderRule.Lag(log.isFsyncOutrun(), overtaken, hungAlone);
    }

    /** As {@link LeaderRule#standing}. */
    Fitness standing() {
        return LeaderRule.standing(health(), lag(), member.timing());
    }

    /** Call periodically, after the node's disk calls have been sampled. Does not wait for the disk. */
    public void sample() throws IOException {
        Duration apply = applyClock.observe(member.applied(), machine.isApplying());
        boolean isSlow = apply.compareTo(member.timing().responseTimeout()) > 0;
        // Measured from when the followers were done, because an entry may be slow on all replicas.
        overtaken = overtakenClock.observe(member.applied(), isSlow && isOvertakenByAQuorum());
        hungAlone = hungAloneClock.observe(0, node.diskCalls().isReadHung() && isQuorum(peer -> peer.applied() > 0));
        try {
            stalls = new Stalls(log.fsyncStall(), apply, node.diskCalls().longestCall(), log.commitStall());
        } catch (IllegalArgumentException | IllegalStateException closed) { // thrown by Ratis for a closed log
            stalls = new Stalls(Duration.ZERO, Duration.ZERO, node.diskCalls().longestCall(), Duration.ZERO);
        }
        diskStalled = stalls.overdue(member.timing()).isPresent();
    }

    /** Returns whether voters that form a quorum by themselves have applied an entry that this replica has not. */
    public boolean isOvertakenByAQuorum() {
        long applied = member.applied();
        return isQuorum(peer -> peer.applied() > applied);
    }

    /** Returns whether the responsive voters that pass a test, and are not stalled, form a quorum by themselves. */
    private boolean isQuorum(Predicate<Neighbour> test) {
        long since = System.nanoTime() - member.timing().recentContact().toNanos();
        List<Neighbour> voters = neighbours.voters();
        long working = voters.stream()
                .filter(peer -> peer.wasHeardSince(since) && peer.health().fitness() != Fitness.STALLED)
                .filter(test)
                .count();
        return 2 * working > voters.size() + 1;
    }
}
