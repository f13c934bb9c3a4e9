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
    private static final int QUIET_FACTOR = 20;
    /** Bounds the wait of a snapshot after an exceptionally long pause. */
    private static final long MAX_QUIET_MILLIS = 3_000;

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
        CompletableFuture<Boolean> turn = hold.getPaced() ? turn() : CompletableFuture.completedFuture(true);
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
            nextTurn = waits.until(this::isRested, waits.nowMillis() + 2 * MAX_QUIET_MILLIS);
        }
        return nextTurn;
    }

    private synchronized boolean isRested() {
        return !held && waits.nowMillis() >= quietUntilMillis;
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
        quietUntilMillis = now + Math.min(MAX_QUIET_MILLIS, QUIET_FACTOR * (now - pausedAtMillis));
        return true;
    }

    /** Restores the pause of a hold that began while the previous one was ending. */
    private synchronized void pauseIfHeld() {
        if (held) {
            member.pauseWrites();
        }
    }
}
