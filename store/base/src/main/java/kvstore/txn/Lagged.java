package kvstore.txn;

import java.time.Instant;
import kvstore.KeyValueStore;
import kvstore.internal.ExpiryClock;

/**
 * The result of a read, with the {@linkplain ExpiryClock#clockLag lag} that its instants include. Code that keeps
 * deadlines across calls subtracts the lag, and so works in <em>steady time</em>, which no clock step moves.
 */
public record Lagged<T>(T value, long lagMillis) {
    /** A read that may be repeated. */
    @FunctionalInterface
    public interface Read<T, E extends Exception> {
        T run() throws E;
    }

    /** Runs a read, and repeats it if the clock was stepped meanwhile. */
    public static <T, E extends Exception> Lagged<T> read(KeyValueStore store, Read<T, E> read) throws E {
        while (true) {
            long lag = ExpiryClock.of(store).clockLag().toMillis();
            T value = read.run();
            if (ExpiryClock.of(store).clockLag().toMillis() == lag) {
                return new Lagged<>(value, lag);
            }
        }
    }

    /** Returns the store's steady time. */
    public static long steadyNow(KeyValueStore store) {
        Lagged<Instant> time = read(store, store::time);
        return time.steady(time.value);
    }

    /** Converts an instant of this read to steady time. */
    public long steady(Instant instant) {
        return instant.toEpochMilli() - lagMillis;
    }
}
