package kvstore;

import java.time.InstantSource;

/** Derives both clocks from one, so that they never disagree and no step is ignored. */
record InstantTimeSource(InstantSource clock) implements TimeSource {
    @Override
    public long wallMillis() {
        return clock.millis();
    }

    @Override
    public long steadyNanos() {
        return clock.millis() * 1_000_000; // may overflow, like System.nanoTime
    }

    @Override
    public long steadyMillis() {
        return clock.millis();
    }

    @Override
    public void sleep(long millis) {
        // Waiting would not advance a test's clock.
    }
}
