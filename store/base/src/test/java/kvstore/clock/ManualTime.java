package kvstore.clock;

import java.util.concurrent.TimeUnit;
import kvstore.TimeSource;

/** Fake time source that tests advance manually. */
final class ManualTime implements TimeSource {
    long wallMillis = 1_000_000;
    long steadyMillis;
    long sleptMillis;
    long suspendedMillis;

    void pass(long millis) {
        wallMillis += millis;
        steadyMillis += millis;
    }

    @Override
    public long wallMillis() {
        return wallMillis;
    }

    @Override
    public long steadyNanos() {
        return TimeUnit.MILLISECONDS.toNanos(steadyMillis);
    }

    @Override
    public long suspendedMillis() {
        return suspendedMillis;
    }

    @Override
    public void sleep(long millis) {
        sleptMillis += millis;
        pass(millis);
    }
}
