package kvstore.cluster.simulated;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * A deterministic discrete-event scheduler. Time passes only between scheduled events, and the seed determines their
 * delays.
 */
public final class Simulation {
    private static final int SHORTEST_NANOS = 50_000;
    private static final int TYPICAL_NANOS = 1_000_000;
    private static final int LONG_NANOS = 20_000_000;
    private static final int ONE_IS_LONG_IN = 12;
    private static final long MAX_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::nanos).thenComparingLong(Event::number));
    private final Random random;
    private long now;
    private long number;

    Simulation(long seed) {
        this.random = new Random(seed);
    }

    private record Event(long nanos, long number, Runnable work) {}

    public long now() {
        return now;
    }

    /** Returns a random number from 0 up to the bound, exclusive. */
    public int draw(int bound) {
        return random.nextInt(bound);
    }

    public boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }

    public <T> T oneOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    public void after(long nanos, Runnable work) {
        events.add(new Event(now + nanos, number++, work));
    }

    void afterMillis(long millis, Runnable work) {
        after(TimeUnit.MILLISECONDS.toNanos(millis), work);
    }

    /** Schedules work after a message delay. The delay is occasionally long, which reorders messages. */
    public void soon(Runnable work) {
        after(SHORTEST_NANOS + draw(oneIn(ONE_IS_LONG_IN) ? LONG_NANOS : TYPICAL_NANOS), work);
    }

    /** Runs events until the condition holds or the time has passed, and returns whether the condition holds. */
    boolean reachesWithin(long millis, BooleanSupplier done) {
        long end = now + TimeUnit.MILLISECONDS.toNanos(millis);
        runUntil(() -> now >= end || done.getAsBoolean());
        return done.getAsBoolean();
    }

    void runFor(long millis) {
        reachesWithin(millis, () -> false);
    }

    /** Runs events until the condition holds. Failures in callbacks propagate to the caller. */
    public void runUntil(BooleanSupplier done) {
        long deadline = now + MAX_NANOS;
        List<Throwable> failures = new ArrayList<>();
        Thread thread = Thread.currentThread();
        Thread.UncaughtExceptionHandler before = thread.getUncaughtExceptionHandler();
        thread.setUncaughtExceptionHandler((where, failure) -> failures.add(failure));
        try {
            while (!done.getAsBoolean()) {
                Event next = events.remove();
                now = next.nanos;
                next.work.run();
                if (!failures.isEmpty()) {
                    throw new AssertionError("a callback has failed", failures.get(0));
                }
                if (now > deadline) {
                    throw new AssertionError("the group stands still");
                }
            }
        } finally {
            thread.setUncaughtExceptionHandler(before);
        }
    }
}
