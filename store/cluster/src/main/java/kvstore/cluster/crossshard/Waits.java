package kvstore.cluster.crossshard;

import java.util.Collection;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import kvstore.cluster.group.Timer;
import kvstore.net.RefusedException;
import kvstore.net.v1.Failure.Reason;

/** Non-blocking waits on a {@link Timer}. They end at once if the timer is closed. */
final class Waits {

    private static final long MAX_POLL_MILLIS = 20;

    private final Timer timer;

    Waits(Timer timer) {
        this.timer = timer;
    }

    long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(timer.nanoTime());
    }

    /** Returns a number that is unlikely to be drawn elsewhere. It follows from the timer, so simulations repeat. */
    long random() {
        return new SplittableRandom(timer.nanoTime()).nextLong(1, Long.MAX_VALUE);
    }

    CompletableFuture<Void> pause(long millis) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        if (!timer.after(millis, () -> over.complete(null))) {
            over.completeExceptionally(new RefusedException(Reason.UNAVAILABLE, "this node is stopping"));
        }
        return over;
    }

    /**
     * Completes with true once the condition holds, or with false at the deadline. It polls, because these waits are
     * rare and short, and notifications would cost the apply thread time for every log entry.
     */
    CompletableFuture<Boolean> until(BooleanSupplier condition, long deadlineMillis) {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        poll(condition, nowMillis(), deadlineMillis, result);
        return result;
    }

    private void poll(BooleanSupplier condition, long start, long deadline, CompletableFuture<Boolean> result) {
        boolean holds = condition.getAsBoolean();
        long now = nowMillis();
        long delay = Math.min(MAX_POLL_MILLIS, 1 + (now - start) / 8);
        if (holds || now >= deadline || !timer.after(delay, () -> poll(condition, start, deadline, result))) {
            result.complete(holds);
        }
    }

    /** Completes normally once all futures have completed in any way. */
    static CompletableFuture<Void> settled(Collection<? extends CompletableFuture<?>> futures) {
        return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new))
                .exceptionally(reportedByItsFuture -> null);
    }
}
