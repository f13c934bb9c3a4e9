package kvstore.bench.workload;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Closed-loop load generator: keeps a fixed number of asynchronous requests in flight. Any failure ends the run. */
public final class ClosedLoop {
    private ClosedLoop() {}

    /** Returns the requests per second. */
    public static double rate(int inFlight, Duration time, Supplier<CompletableFuture<?>> request)
            throws InterruptedException {
        long started = System.nanoTime();
        long requests = runFor(inFlight, time, request);
        return requests * 1e9 / (System.nanoTime() - started);
    }

    /** Sends requests for the given time, and returns their count. */
    public static long runFor(int inFlight, Duration time, Supplier<CompletableFuture<?>> request)
            throws InterruptedException {
        long started = System.nanoTime();
        return run(inFlight, sent -> System.nanoTime() - started < time.toNanos(), number -> request.get());
    }

    /** Sends requests, numbered from 0, while the condition holds for the next number. Returns their count. */
    public static long run(int inFlight, LongPredicate condition, LongFunction<CompletableFuture<?>> request)
            throws InterruptedException {
        Semaphore free = new Semaphore(inFlight);
        AtomicReference<@Nullable Throwable> firstFailure = new AtomicReference<>();
        long sent = 0;
        while (firstFailure.get() == null && condition.test(sent)) {
            await(free, 1);
            var _ = request.apply(sent++).whenComplete((response, failure) -> {
                firstFailure.compareAndSet(null, failure);
                free.release();
            });
        }
        await(free, inFlight);
        if (firstFailure.get() != null) {
            throw new IllegalStateException("a request failed", firstFailure.get());
        }
        return sent;
    }

    /** Waits for responses, each of which releases one permit. */
    public static void await(Semaphore responses, int count) throws InterruptedException {
        if (!responses.tryAcquire(count, 1, TimeUnit.MINUTES)) {
            throw new IllegalStateException("no response within a minute");
        }
    }
}
