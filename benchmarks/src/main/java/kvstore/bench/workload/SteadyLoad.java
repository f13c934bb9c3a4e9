package kvstore.bench.workload;

import java.io.Closeable;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntPredicate;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Open-loop load generator that sends numbered requests at a fixed rate. Latency is measured from each request's
 * scheduled time, which avoids coordinated omission. Any failure ends the run.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class SteadyLoad implements Closeable {
    private static final long RESPONSE_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final double perSecond;
    private final LongFunction<CompletableFuture<?>> request;
    private final Thread thread = new Thread(() -> send(Integer.MAX_VALUE), "steady-load");
    private final long began;
    private volatile boolean closed;
    private @Nullable Throwable firstFailure;

    /** Latencies by request number, or 0 before the response. An object for each would lengthen the client's GC pauses. */
    private long[] nanos;

    private SteadyLoad(double perSecond, int capacity, LongFunction<CompletableFuture<?>> request) {
        this.perSecond = perSecond;
        this.request = request;
        this.nanos = new long[capacity];
        this.began = System.nanoTime();
    }

    /** Sends requests in the background until the load is closed. */
    public static SteadyLoad start(double perSecond, LongFunction<CompletableFuture<?>> request) {
        SteadyLoad load = new SteadyLoad(perSecond, 0, request);
        load.thread.start();
        return load;
    }

    /** Sends requests for the given time, and returns their p99 latency. */
    public static double p99Millis(double perSecond, Duration time, Supplier<CompletableFuture<?>> request)
            throws InterruptedException {
        int count = (int) Math.ceil(perSecond * time.toNanos() / 1e9);
        try (SteadyLoad load = new SteadyLoad(perSecond, count, number -> request.get())) {
            load.send(count);
            return load.p99Of(IntStream.range(0, count).toArray());
        }
    }

    /**
     * Waits for the selected requests that were scheduled in the given interval, and returns their p99 latency.
     *
     * @throws IllegalStateException if any request has failed so far
     */
    public double p99Millis(IntPredicate selected, long fromNanos, long toNanos) throws InterruptedException {
        return p99Of(IntStream.iterate(0, number -> due(number) - toNanos < 0, number -> number + 1)
                .filter(number -> due(number) - fromNanos >= 0)
                .filter(selected)
                .toArray());
    }

    private long due(int number) {
        return began + (long) (number * 1e9 / perSecond);
    }

    private void send(int count) {
        for (int i = 0; i < count && !closed; i++) {
            int number = i;
            long due = due(number);
            for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
                LockSupport.parkNanos(left);
            }
            try {
                var _ = request.apply(number)
                        .whenComplete((response, failure) -> complete(number, System.nanoTime() - due, failure));
            } catch (RuntimeException e) {
                complete(number, 0, e);
            }
        }
    }

    private synchronized void complete(int number, long latencyNanos, @Nullable Throwable failure) {
        if (failure != null && firstFailure == null) {
            firstFailure = failure;
            closed = true;
        }
        if (number >= nanos.length) {
            nanos = Arrays.copyOf(nanos, 2 * number + 1);
        }
        nanos[number] = Math.max(1, latencyNanos);
        notifyAll();
    }

    private double p99Of(int[] numbers) throws InterruptedException {
        long[] sorted = new long[numbers.length];
        for (int i = 0; i < numbers.length; i++) {
            sorted[i] = awaitLatency(numbers[i]);
        }
        Arrays.sort(sorted);
        return sorted[(int) (sorted.length * 99L / 100)] / 1e6;
    }

    private synchronized long awaitLatency(int number) throws InterruptedException {
        long deadline = System.nanoTime() + RESPONSE_TIMEOUT_NANOS;
        while (firstFailure == null && (number >= nanos.length || nanos[number] == 0)) {
            long left = deadline - System.nanoTime();
            if (left <= 0) {
                throw new IllegalStateException("no response within a minute");
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        if (firstFailure != null) {
            throw new IllegalStateException("a request failed", firstFailure);
        }
        return nanos[number];
    }

    /** Stops the load and blocks until the last request has been sent. The client can then be closed. */
    @Override
    public void close() {
        closed = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
