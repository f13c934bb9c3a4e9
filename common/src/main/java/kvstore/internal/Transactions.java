package kvstore.internal;

import java.io.IOException;
import java.time.Duration;
import kvstore.KeyValueStore;
import kvstore.Snapshot;
import kvstore.StoreTransaction;
import kvstore.codec.ExpiringValue;

/** Starts transactions, for implementations of {@link KeyValueStore}. */
public final class Transactions {
    private Transactions() {}

    /** Takes a snapshot. */
    @FunctionalInterface
    public interface SnapshotSource {
        Snapshot snapshot() throws IOException;

        /** Returns an object that is equal for all views of the store, whose transactions then share retry queues. */
        default Object identity(KeyValueStore store) {
            return store;
        }

        /** Returns whether the store accepts {@link ExpiringValue#KEEP}, so that a TTL is kept without reading it. */
        default boolean keepsTtls() {
            return false;
        }
    }

    /** A snapshot that knows whether its store has ever had a TTL, which saves the lookup of a TTL to keep. */
    public interface TtlAware {
        boolean mayHaveTtls();
    }

    /** Begins a transaction that reads a snapshot from the source, and commits with {@link KeyValueStore#writeIf}. */
    public static StoreTransaction begin(KeyValueStore store, SnapshotSource source, Duration timeout)
            throws IOException {
        checkTimeout(timeout);
        return new BufferedTransaction(store, source, timeout);
    }

    /**
     * Begins a transaction of the decorated store that commits through the decorator. Unlike one on a plain snapshot, it
     * reports a failover as a conflict.
     */
    public static StoreTransaction beginThrough(KeyValueStore decorator, KeyValueStore decorated, Duration timeout)
            throws IOException {
        StoreTransaction begun = decorated.beginTransaction(timeout);
        if (begun instanceof BufferedTransaction buffered) {
            buffered.commitThrough(decorator);
            return buffered;
        }
        begun.close();
        return begin(decorator, decorator::snapshot, timeout);
    }

    /** Rejects a timeout that is not positive. */
    public static void checkTimeout(Duration timeout) {
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("a transaction's timeout must be positive: timeout=" + timeout);
        }
    }
}
