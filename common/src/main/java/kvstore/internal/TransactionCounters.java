package kvstore.internal;

import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import kvstore.KeyValueStore;
import kvstore.StoreStats;
import kvstore.StoreTransaction;

/** The conflicts and retries of a store's transactions, including those begun through a decorator. Thread-safe. */
public final class TransactionCounters {
    private final LongAdder conflicts = new LongAdder();
    private final LongAdder retries = new LongAdder();

    /** A store, or a client's connections, whose statistics include the counters. */
    public interface Owner {
        TransactionCounters transactionCounters();
    }

    /** @param identity see {@link Transactions.SnapshotSource#identity} */
    static void countConflict(Object identity) {
        of(identity).ifPresent(counters -> counters.conflicts.increment());
    }

    public static void countRetry(KeyValueStore store, StoreTransaction retry) {
        of(retry instanceof BufferedTransaction buffered ? buffered.identity() : store)
                .ifPresent(counters -> counters.retries.increment());
    }

    private static Optional<TransactionCounters> of(Object identity) {
        Object inner = identity instanceof KeyValueStore store ? Decorators.innermost(store) : identity;
        return inner instanceof Owner owner ? Optional.of(owner.transactionCounters()) : Optional.empty();
    }

    /** For a client: a server's engine runs no transactions, so its counters are 0. */
    public StoreStats replaceIn(StoreStats ofServer) {
        StoreStats own = addTo(StoreStats.none());
        StoreStats replaced = StoreStats.none();
        for (StoreStats.Stat stat : ofServer.all()) {
            replaced = replaced.with(stat.name(), own.value(stat.name()).orElse(stat.value()), stat.unit());
        }
        return replaced;
    }

    public StoreStats addTo(StoreStats stats) {
        return stats.with("transaction_conflicts", conflicts.sum(), "times")
                .with("transaction_retries", retries.sum(), "times");
    }
}
