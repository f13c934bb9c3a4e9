package kvstore.embedded;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.TimeSource;

/** A clock that advances only when the test moves it. */
final class ManualTime implements TimeSource {
    private final AtomicLong millis = new AtomicLong(1_766_000_000_000L);

    void pass(Duration time) {
        sleep(time.toMillis());
    }

    @Override
    public long wallMillis() {
        return millis.get();
    }

    @Override
    public long steadyNanos() {
        return TimeUnit.MILLISECONDS.toNanos(millis.get());
    }

    @Override
    public void sleep(long duration) {
        millis.addAndGet(duration);
    }
}
