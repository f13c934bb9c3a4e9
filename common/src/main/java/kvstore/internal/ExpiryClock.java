package kvstore.internal;

import java.time.Duration;
import java.time.Instant;
import kvstore.ForwardingStore;
import kvstore.KeyValueStore;

/**
 * The clock that expires a store's keys, for servers and standbys that keep deadlines or validate transactions above
 * the store. Stores that support TTLs implement it.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public interface ExpiryClock {
    /** Returns the clock of a store, looking through any {@link ForwardingStore}. */
    static ExpiryClock of(KeyValueStore store) {
        return Decorators.innermost(store) instanceof ExpiryClock clock ? clock : new Unadjusted(store);
    }

    /**
     * Returns the sum of the system clock's steps that the store has ignored; a step back is negative. At such a step,
     * {@link KeyValueStore#time} and the deadlines of all entries move by the same amount as this lag, so that the
     * remaining TTLs do not change.
     */
    Duration clockLag();

    /**
     * Returns a time from which to derive versions: at least {@link KeyValueStore#time}, and no earlier than the
     * results so far. That also holds across restarts, unless the system clock is set back while the store is closed.
     * May write a file.
     */
    Instant monotonicTime();

    /**
     * Until the result is run, which must happen exactly once, reads find no entry newly expired whose deadline is at
     * or after the given time. {@link KeyValueStore#time} keeps running.
     *
     * @param steadyMillis a deadline in epoch milliseconds, minus the {@link #clockLag}
     */
    Runnable holdExpiry(long steadyMillis);

    /** The clock of a store that neither detects clock steps nor holds expiry. */
    record Unadjusted(KeyValueStore store) implements ExpiryClock {
        @Override
        public Duration clockLag() {
            return Duration.ZERO;
        }

        @Override
        public Instant monotonicTime() {
            return store.time();
        }

        @Override
        public Runnable holdExpiry(long steadyMillis) {
            return () -> {};
        }
    }
}
