package kvstore.cluster.search;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Measures the load by the time to start a thread. An election starts several, and times out if that is slow. */
final class MachineLoad {

    private static final Duration INTERVAL = Duration.ofMillis(400);
    private static final int PROBES = 8;
    private static final Duration SPARE_CAPACITY = Duration.ofMillis(5);
    private static final Duration OVERLOAD = Duration.ofMillis(25);

    /** The clock never stops, so a group that is stuck fails on any machine. */
    private static final int SLOWDOWN_UNDER_OVERLOAD = 10;

    private static final AtomicLong CLOCK_NANOS = new AtomicLong();

    private MachineLoad() {}

    /** Observes the machine for one interval, and returns whether it has spare capacity. Call continuously. */
    static boolean observe() throws InterruptedException {
        long nanos = 0;
        for (int i = 0; i < PROBES; i++) {
            LockSupport.parkNanos(INTERVAL.toNanos() / PROBES);
            long before = System.nanoTime();
            Thread probe = new Thread(() -> {});
            probe.start();
            probe.join();
            nanos += (System.nanoTime() - before) / PROBES;
        }
        CLOCK_NANOS.addAndGet(INTERVAL.toNanos() / (nanos < OVERLOAD.toNanos() ? 1 : SLOWDOWN_UNDER_OVERLOAD));
        return nanos < SPARE_CAPACITY.toNanos();
    }

    /** Returns the clock for liveness timeouts, which runs slowly while the machine is overloaded. */
    static long nanoTime() {
        return CLOCK_NANOS.get();
    }
}
