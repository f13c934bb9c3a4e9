package kvstore.waiting;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;

/**
 * Distinguishes an overloaded machine from a missed time bound. A test that checks a promised recovery time creates an
 * instance for each wait, and calls {@link #allowsRetry} when the bound has passed.
 *
 * <p>Retries are limited, so a system that never recovers fails on any machine. Not thread-safe.
 */
public final class Overload {
    /** A machine is overloaded if a runnable thread gets less than a quarter of a processor. */
    private static final double MAX_SLOWDOWN = 4;

    private static final int MAX_RETRIES = 3;
    private static final long PROBE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final DoubleSupplier probe;
    private final Consumer<String> notices;
    private int retries;
    private double slowdown = 1;

    public Overload() {
        this(Overload::measureSlowdown, System.out::println);
    }

    Overload(DoubleSupplier probe, Consumer<String> notices) {
        this.notices = notices;
        this.probe = probe;
    }

    /** Returns whether the machine is so overloaded that the caller should wait once more. Takes a second. */
    public boolean allowsRetry() {
        slowdown = probe.getAsDouble();
        if (slowdown <= MAX_SLOWDOWN || retries == MAX_RETRIES) {
            return false;
        }
        retries++;
        notices.accept("OVERLOADED: a time bound was missed, and is applied again; " + this);
        return true;
    }

    /** Spins, and returns the ratio of elapsed time to the CPU time that this thread received. */
    private static double measureSlowdown() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long cpuAtStart = threads.getCurrentThreadCpuTime();
        long start = System.nanoTime();
        long elapsed;
        do {
            elapsed = System.nanoTime() - start;
        } while (elapsed < PROBE_NANOS);
        return (double) elapsed / Math.max(1, threads.getCurrentThreadCpuTime() - cpuAtStart);
    }

    /** Describes the last measurement, for failure messages. */
    @Override
    public String toString() {
        return "a thread gets " + Math.round(100 / slowdown) + " % of a processor, retries: " + retries;
    }
}
