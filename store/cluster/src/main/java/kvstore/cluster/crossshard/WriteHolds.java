package kvstore.cluster.crossshard;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.v1.Hold;
import kvstore.net.link.Callbacks;
import org.jspecify.annotations.Nullable;

/**
 * Short pauses of a shard's writes, so that a snapshot of busy shards can pass its validation. A hold provides only
 * progress, never safety. It therefore lives in the leader's memory, and ends by itself if its owner fails.
 */
final class WriteHolds {

    /** After a pause, writers have the shard for this many times as long. */
    private static final int QUIET_FACTOR = 10;
    /** Bounds the wait of a snapshot after an exceptionally long pause. */
    private static final long MAX_QUIET_MILLIS = 3_000;

    /** An unpaced hold may borrow this much quiet time, because its owner is already pausing another shard. */
    private static final long MAX_BORROWED_MILLIS = 1_000;

    private final GroupMember member;
    private final Waits waits;

    // Guarded by this.
    private final Set<Long> active = new HashSet<>();
    private long pausedAtMillis;
    private long quietUntilMillis;
    /** Completes when the paced holds that are waiting may start, all together. */
    private @Nullable CompletableFuture<Boolean> nextTurn;

    private volatile boolean held;

    WriteHolds(GroupMember member, Waits waits) {
        this.member = member;
        this.waits = waits;
        this.quietUntilMillis = waits.nowMillis();
    }

    boolean isHeld() {
        return held;
    }

    /** Starts a hold. Completes with true once the shard has drained, or with false if the hold has ended before. */
    CompletableFuture<Boolean> acquire(Hold hold, BooleanSupplier isDrained) {
        CompletableFuture<Boolean> turn = hold.getPaced() ? turn() : CompletableFuture.completedFuture(mayBorrow());
        return turn.thenCompose(granted -> {
            if (!granted) {
                return turn;
            }
            add(hold.getId());
            Callbacks.whenDone(waits.pause(hold.getMillis()), (over, stopping) -> release(hold.getId()));
            return waits.until(isDrained, waits.nowMillis() + hold.getMillis());
        });
    }

    private synchronized CompletableFuture<Boolean> turn() {
        if (nextTurn == null || nextTurn.isDone()) {
            long deadline = waits.nowMillis() + 2 * MAX_QUIET_MILLIS;
            // The quiet time is read once, so that later unpaced holds cannot postpone the turn indefinitely.
            nextTurn = waits.until(() -> !held, deadline).thenCompose(ended -> awaitQuietTime(deadline));
        }
        return nextTurn;
    }

    private synchronized CompletableFuture<Boolean> awaitQuietTime(long deadline) {
        long end = quietUntilMillis;
        return waits.until(() -> waits.nowMillis() >= end, deadline);
    }

    private synchronized boolean mayBorrow() {
        return quietUntilMillis - waits.nowMillis() <= MAX_BORROWED_MILLIS;
    }

    private synchronized void add(long id) {
        if (active.isEmpty()) {
            pausedAtMillis = waits.nowMillis();
            held = true;
            member.pauseWrites();
        }
        active.add(id);
    }

    /** Ends a hold, unless it has ended. */
    void release(long id) {
        if (held && remove(id)) {
            member.resumeWrites(); // outside the lock, because it proposes
            pauseIfHeld();
        }
    }

    /** Returns whether that was the last hold. */
    private synchronized boolean remove(long id) {
        if (!active.remove(id) || !active.isEmpty()) {
            return false;
        }
        held = false;
        long now = waits.nowMillis();
        long owed = Math.max(0, quietUntilMillis - now) + QUIET_FACTOR * (now - pausedAtMillis);
        quietUntilMillis = now + Math.min(MAX_QUIET_MILLIS, owed);
        return true;
    }

    /** Restores the pause of a hold that began while the previous one was ending. */
    private synchronized void pauseIfHeld() {
        if (held) {
            member.pauseWrites();
        }
    }
}
