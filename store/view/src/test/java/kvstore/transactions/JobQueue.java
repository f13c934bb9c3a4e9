package kvstore.transactions;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import kvstore.KeyValueStore;
import kvstore.view.Codec;
import kvstore.view.KeySpace;
import kvstore.view.StoreMap;
import kvstore.view.Tuple;

/** The manual's recipe for a queue with leases and retries. */
final class JobQueue {
    record Job(Tuple key, String payload, long attempt) {}

    private final KeyValueStore store;
    private final StoreMap<Tuple, Tuple> jobs; // (due time, ID) to (payload, attempts so far)

    JobQueue(KeyValueStore store, KeySpace space) {
        this.store = store;
        this.jobs = StoreMap.of(store, space, Codec.tuples(), Codec.tuples());
    }

    void add(String payload) throws IOException {
        jobs.set(Tuple.of(store.time(), UUID.randomUUID()), Tuple.of(payload, 0));
    }

    /** Takes the job that has been due longest. It is due again when the lease ends. */
    Optional<Job> take(Duration lease) throws IOException {
        return store.transact(txn -> {
            Instant now = store.time();
            Map.Entry<Tuple, Tuple> due =
                    jobs.in(txn).toPrefix(Tuple.of(now), true).pollFirstEntry();
            if (due == null) {
                return Optional.empty();
            }
            Tuple key = Tuple.of(now.plus(lease), UUID.randomUUID());
            Job job = new Job(key, due.getValue().getString(0), due.getValue().getLong(1) + 1);
            jobs.in(txn).set(key, Tuple.of(job.payload(), job.attempt()));
            return Optional.of(job);
        });
    }

    /** Returns false if the lease has ended, and another worker has taken the job. */
    boolean finish(Job job) {
        return jobs.remove(job.key()) != null;
    }

    /** Gives a job back. Returns false if another worker has taken it. */
    boolean retry(Job job, Duration delay) throws IOException {
        return store.transact(txn -> {
            Tuple value = jobs.in(txn).remove(job.key());
            if (value != null) {
                jobs.in(txn).set(Tuple.of(store.time().plus(delay), UUID.randomUUID()), value);
            }
            return value != null;
        });
    }
}
