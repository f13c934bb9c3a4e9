package kvstore.schedules;

import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.TimeSource;

/** A clock that advances by one millisecond per tick. Every reading is a scheduling point. */
final class TickClock implements TimeSource {
    private static final long START_MILLIS = 1_800_000_000_000L;

    private final AtomicInteger ticks = new AtomicInteger();

    static Instant instant(int tick) {
        return Instant.ofEpochMilli(START_MILLIS + tick);
    }

    int now() {
        return ticks.get();
    }

    @Override
    public long wallMillis() {
        return START_MILLIS + now();
    }

    @Override
    public long steadyNanos() {
        return TimeUnit.MILLISECONDS.toNanos(now());
    }

    @Override
    public void sleep(long millis) {
        ticks.addAndGet(Math.toIntExact(millis));
    }
}
