package kvstore.cluster.hosting;

import java.io.IOException;
import java.time.Duration;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.group.StoreMachine;
import kvstore.cluster.peers.DiskCalls;
import kvstore.cluster.peers.Leadership;
import kvstore.cluster.ratis.RatisMember;
import kvstore.cluster.ratis.StallClock;

/**
 * Measures how long a replica has made no progress in each stage of its log, whatever the cause. A leader that stops
 * applying entries resigns once a quorum of followers has long been ahead.
 *
 * <p><b>Threads.</b> One thread at a time samples; any thread may read.
 */
public final class Stalls {
    private final RatisMember<?, ?> log;
    private final StoreMachine machine;
    private final GroupMember member;
    private final Leadership leadership;
    private final DiskCalls diskCalls;
    private final StallClock applyClock = new StallClock(System::nanoTime);
    private final StallClock overtakenClock = new StallClock(System::nanoTime);
    private volatile Sample last = Sample.NONE;

    /**
     * The time for which a replica has been waiting in each stage.
     *
     * @param fsync see {@link RatisMember#fsyncStall}
     * @param commit see {@link RatisMember#commitStall}
     * @param apply the time spent on one committed entry
     */
    public record Sample(Duration fsync, Duration commit, Duration apply) {
        static final Sample NONE = new Sample(Duration.ZERO, Duration.ZERO, Duration.ZERO);
    }

    Stalls(
            RatisMember<?, ?> log,
            StoreMachine machine,
            GroupMember member,
            Leadership leadership,
            DiskCalls diskCalls) {
        this.log = log;
        this.machine = machine;
        this.member = member;
        this.leadership = leadership;
        this.diskCalls = diskCalls;
    }

    public Sample last() {
        return last;
    }

    /** Returns whether the disk hangs, or a stage that depends only on the local disk is overdue. */
    public boolean isDiskStalled() {
        Sample now = last;
        Duration limit = member.timing().unreachableTimeout();
        return now.fsync.compareTo(limit) > 0 || now.apply.compareTo(limit) > 0 || diskCalls.isHung();
    }

    /** Call periodically. Does not wait for the disk. */
    public void sample() throws IOException {
        try {
            Duration apply = applyClock.observe(member.applied(), machine.isApplying());
            last = new Sample(log.fsyncStall(), log.commitStall(), apply);
            boolean isSlow = apply.compareTo(member.timing().responseTimeout()) > 0;
            // Measured from when the followers were done, because an entry may be slow on all replicas.
            Duration behind = overtakenClock.observe(member.applied(), isSlow && leadership.isOvertakenByAQuorum());
            log.setResigning(behind.compareTo(leadership.resignationDelay()) > 0);
        } catch (IllegalArgumentException | IllegalStateException closed) { // thrown by Ratis for a closed log
            last = Sample.NONE;
        }
    }
}
