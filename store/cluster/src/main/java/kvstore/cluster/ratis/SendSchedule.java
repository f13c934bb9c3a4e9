package kvstore.cluster.ratis;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a {@link LogSender} sends its next request. Entries that a commit waits for are sent at once. Other
 * entries, and a new commit index, wait briefly to share a request with later entries.
 *
 * <p><b>Threads.</b> Confined to the sender's thread, except for {@link #wake}.
 */
final class SendSchedule {
    /** The commit index is piggybacked on the next entries, or sent after this delay if there are none. */
    private static final long COMMIT_NOTICE_MILLIS = 5;

    /** Batching delay for a follower that is not needed for the quorum. */
    private static final long GATHERING_MILLIS = 3;

    private final LogSender sender;
    private final PreferredFollowers followers;
    private final WritePace pace = new WritePace(Duration.ofMillis(COMMIT_NOTICE_MILLIS), System::nanoTime);

    /** Unlike Ratis' own signal, this one is not lost if it fires just before the wait. */
    private final Semaphore wakeups = new Semaphore(0);

    /** What the sender is waiting for, or null. Publishes the other fields to {@link #wake}. */
    private volatile @Nullable BooleanSupplier awaited;

    private long sentCommitIndex = RaftLog.INVALID_LOG_INDEX;

    SendSchedule(LogSender sender, PreferredFollowers followers) {
        this.sender = sender;
        this.followers = followers;
    }

    /** Wakes the sender if its wait is over. Ratis calls this about four times for each entry. */
    void wake() {
        BooleanSupplier condition = awaited;
        if (condition != null && wakeups.availablePermits() == 0 && isOver(condition)) {
            wakeups.release();
        }
    }

    /** Waits until entries, a heartbeat or a commit index are due. */
    void awaitNextRequest() throws InterruptedException {
        pace.observe(sender.hasAppendEntries());
        if (sender.matchIndex() > sender.getFollower().getCommitIndex() || sender.isBehindOnCommits()) {
            // The next entry usually follows, and would have to wait for the round trip of a commit notice.
            await(sender::hasAppendEntries, Math.max(COMMIT_NOTICE_MILLIS, followers.busyDelayMillis()));
        }
        await(() -> sender.hasAppendEntries() || sender.isBehindOnCommits(), Long.MAX_VALUE);
        pace.observe(sender.hasAppendEntries());
        if (sender.hasAppendEntries() && !isSparse() && sender.mayWait()) {
            await(() -> false, Math.max(GATHERING_MILLIS, followers.busyDelayMillis()));
        }
        sentCommitIndex = committed();
    }

    private void await(BooleanSupplier condition, long millis) throws InterruptedException {
        wakeups.drainPermits();
        awaited = condition; // before the check, so that either this thread or wake() sees a change
        try {
            if (!isOver(condition)) {
                var _ = wakeups.tryAcquire(Math.min(millis, sender.getHeartbeatWaitTimeMs()), TimeUnit.MILLISECONDS);
            }
        } finally {
            awaited = null;
        }
    }

    private boolean isOver(BooleanSupplier condition) {
        return !sender.isRunning()
                || condition.getAsBoolean()
                || isAnnouncementDue()
                || sender.getHeartbeatWaitTimeMs() <= 0;
    }

    /**
     * True once for each announcement, so that a follower that cannot advance is not flooded with heartbeats. While
     * writes are sparse, every commit is announced.
     */
    private boolean isAnnouncementDue() {
        return followers.isAnnouncementDue(sentCommitIndex) || (isSparse() && sentCommitIndex < committed());
    }

    /** On an overloaded node, even the entries of a busy log are far apart. */
    private boolean isSparse() {
        return pace.isSparse() && followers.busyDelayMillis() == 0;
    }

    private long committed() {
        return sender.getRaftLog().getLastCommittedIndex();
    }
}
