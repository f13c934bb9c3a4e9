package kvstore.net.link;

import io.grpc.netty.shaded.io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Helpers for fire-and-forget callbacks. Exceptions go to the thread's uncaught exception handler instead of being lost
 * in an unobserved future.
 */
public final class Callbacks {
    private Callbacks() {}

    /** Invokes the callback with the future's value or failure. */
    public static <T extends @Nullable Object> void whenDone(
            CompletableFuture<T> future, BiConsumer<? super T, ? super @Nullable Throwable> callback) {
        CompletableFuture<T> _ = future.whenComplete((value, failure) -> run(() -> callback.accept(value, failure)));
    }

    /** Runs a task, and passes anything it throws to the uncaught exception handler. */
    public static void run(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException | Error e) {
            Thread thread = Thread.currentThread();
            thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
        }
    }

    /**
     * Invokes the callback with the future's value or failure. If the callback throws, {@code dependent} fails with
     * that exception.
     */
    public static <T extends @Nullable Object> void whenDone(
            CompletableFuture<T> future,
            CompletableFuture<?> dependent,
            BiConsumer<? super T, ? super @Nullable Throwable> callback) {
        CompletableFuture<T> _ = future.whenComplete((value, failure) -> {
            try {
                callback.accept(value, failure);
            } catch (RuntimeException | Error e) {
                dependent.completeExceptionally(e);
            }
        });
    }

    public static void later(EventExecutor loop, long nanos, Runnable work) {
        Future<?> _ = loop.schedule(() -> run(work), nanos, TimeUnit.NANOSECONDS);
    }
}
