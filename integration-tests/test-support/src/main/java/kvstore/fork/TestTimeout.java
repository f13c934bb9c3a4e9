package kvstore.fork;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import kvstore.waiting.Overload;

/**
 * The timeout of one test invocation. It is extended on an {@linkplain Overload overloaded} machine, so that a correct
 * solution does not fail there. Not thread-safe.
 */
final class TestTimeout {
    private final long limitMillis;
    private final LongSupplier cpuMillis;
    private final BooleanSupplier allowsExtension;
    private final long cpuMillisAtStart;
    private long deadlineMillis;

    TestTimeout(long limitMillis) {
        this(limitMillis, TestTimeout::processCpuMillis, new Overload()::allowsRetry);
    }

    TestTimeout(long limitMillis, LongSupplier cpuMillis, BooleanSupplier allowsExtension) {
        this.limitMillis = limitMillis;
        this.cpuMillis = cpuMillis;
        this.allowsExtension = allowsExtension;
        this.cpuMillisAtStart = cpuMillis.getAsLong();
        this.deadlineMillis = limitMillis;
    }

    /** Returns whether the test must be stopped. At the deadline, may take a second to measure the load. */
    boolean hasExpired(long elapsedMillis) {
        if (elapsedMillis > deadlineMillis && !hasUsedItsCpuTime() && allowsExtension.getAsBoolean()) {
            deadlineMillis = elapsedMillis + limitMillis;
        }
        return elapsedMillis > deadlineMillis;
    }

    /** An infinite loop in many threads overloads the machine by itself, and must not extend its own timeout. */
    private boolean hasUsedItsCpuTime() {
        return cpuMillis.getAsLong() - cpuMillisAtStart > limitMillis / 2;
    }

    private static long processCpuMillis() {
        return ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .orElse(Duration.ZERO)
                .toMillis();
    }
}
