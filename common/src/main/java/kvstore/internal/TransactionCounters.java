package kvstore.internal;

import java.util.concurrent.atomic.LongAdder;
import kvstore.KeyValueStore;
import kvstore.StoreStats;

/** The conflicts and retries of a store's transactions, including those begun through a decorator. Thread-safe. */
public final class TransactionCounters {
    private final LongAdder conflicts = new LongAdder();
    private final LongAdder retries = new LongAdder();

    /** A store that reports the counters in its statistics. */
    public interface Owner {
        TransactionCounters transactionCounters();
    }

    static void countConflict(KeyValueStore store) {
        if (Decorators.innermost(store) instanceof Owner owner) {
            owner.transactionCounters().conflicts.increment();
        }
    }

    public static void countRetry(KeyValueStore store) {
        if (Decorators.innermost(store) instanceof Owner owner) {
            owner.transactionCounters().retries.increment();
        }
    }

    public StoreStats addTo(StoreStats stats) {
        return stats.with("transaction_conflicts", conflicts.sum(), "times")
                .with("transaction_retries", retries.sum(), "times");
    }
}
