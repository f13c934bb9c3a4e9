package kvstore.net;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.TimeSource;

/** A clock that advances only in {@link #sleep}, which returns immediately. */
public final class SteppedTime implements TimeSource {
    private final AtomicLong millis = new AtomicLong(1_000_000);

    @Override
    public long wallMillis() {
        return millis.get();
    }

    @Override
    public long steadyNanos() {
        return TimeUnit.MILLISECONDS.toNanos(millis.get());
    }

    @Override
    public void sleep(long more) {
        millis.addAndGet(more);
    }
}
