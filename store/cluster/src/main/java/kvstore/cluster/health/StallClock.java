package kvstore.cluster.health;

import java.time.Duration;
import java.util.function.LongSupplier;

/** Measures by sampling how long a log index has not advanced although it should. Thread-safe. */
public final class StallClock {
    private final LongSupplier nanoTime;
    private boolean running;
    private long index;
    private long sinceNanos;

    public StallClock(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Returns the time since the first of the consecutive samples in which this index should have advanced. */
    public synchronized Duration observe(long currentIndex, boolean shouldAdvance) {
        long now = nanoTime.getAsLong();
        if (!running || !shouldAdvance || currentIndex != index) {
            sinceNanos = now;
        }
        running = shouldAdvance;
        index = currentIndex;
        return Duration.ofNanos(now - sinceNanos);
    }
}
