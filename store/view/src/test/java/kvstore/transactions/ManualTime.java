package kvstore.transactions;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.TimeSource;

/** A clock that advances only when the test moves it. */
final class ManualTime implements TimeSource {
    private final AtomicLong millis = new AtomicLong(1_766_000_000_000L);

    private final Map<Thread, Runnable> pauses = new ConcurrentHashMap<>();

    /** Runs an action when the calling thread next reads the clock, as if the thread were paused there. */
    void beforeNextReading(Runnable action) {
        pauses.put(Thread.currentThread(), action);
    }

    void pass(Duration time) {
        sleep(time.toMillis());
    }

    @Override
    public long wallMillis() {
        Runnable pause = pauses.remove(Thread.currentThread());
        if (pause != null) {
            pause.run();
        }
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
