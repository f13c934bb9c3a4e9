package kvstore.serializable;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.ConflictException;
import kvstore.KeyValueStore;
import kvstore.Snapshot;
import kvstore.StoreTransaction;
import kvstore.TimeSource;
import kvstore.io.Closing;
import kvstore.serializable.Operation.Delete;
import kvstore.serializable.Operation.Put;
import kvstore.serializable.Transaction.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * Runs random list-append transactions on a store and records their history. The transactions mix appends, gets, and
 * scans in both directions, some stopped early. Gets outside transactions are recorded as transactions of one read.
 *
 * <p>Each transaction stays within one {@link KeyGroup}. The workload regularly moves to a new group, which keeps the
 * lists short and supplies the absent keys that reveal phantoms. It can continue on a store that has been reopened.
 *
 * <p><b>Threads.</b> Thread-safe. Each {@link Attempt} is confined to one thread.
 */
public final class ListAppendWorkload {
    private static final int ATTEMPTS_PER_GROUP = 24;
    private static final int MAX_STEPS = 4;

    /** Short enough that most keys expire while their group is in use. */
    private static final int MAX_TTL_MILLIS = 20;

    /** Odd, so that groups with and without overwrites keep their hash tag. */
    private static final int GROUPS_PER_TAGGED_GROUP = 5;

    private final String prefix;
    private final boolean mixed;
    private final boolean acrossShards;
    private final AtomicInteger lastId = new AtomicInteger();
    private final AtomicInteger randomAttempts = new AtomicInteger();
    private final AtomicLong lastValue = new AtomicLong();
    private final AtomicLong clock = new AtomicLong();
    private final AtomicLong conflicts = new AtomicLong();
    private final Queue<Transaction> history = new ConcurrentLinkedQueue<>();

    /** @param prefix begins every key; the store must have no such keys yet */
    public ListAppendWorkload(String prefix) {
        this(prefix, false, false);
    }

    private ListAppendWorkload(String prefix, boolean mixed, boolean acrossShards) {
        this.prefix = prefix;
        this.mixed = mixed;
        this.acrossShards = acrossShards;
    }

    /**
     * Returns a workload in which every second group also has deletes and blind puts, some with a TTL, inside and
     * outside transactions. In those groups, a transaction that writes is recorded as starting at its commit, because
     * validation promises that its reads still hold then.
     *
     * @param prefix begins every key; the store must have no such keys yet
     */
    public static ListAppendWorkload mixed(String prefix) {
        return new ListAppendWorkload(prefix, true, false);
    }

    /**
     * Returns a {@linkplain #mixed mixed} workload in which most groups have no hash tag, so that its transactions span
     * the shards of a cluster. It also takes snapshots, and records them as read-only transactions. Sharded servers
     * reject it, because their transactions need a hash tag.
     *
     * @param prefix begins every key, and has no hash tag; the store must have no such keys yet
     */
    public static ListAppendWorkload acrossShards(String prefix) {
        return new ListAppendWorkload(prefix, true, true);
    }

    /** Returns a simulated clock that advances with the workload. A store that uses it expires keys reproducibly. */
    public TimeSource timeSource() {
        return new TimeSource() {
            @Override
            public long wallMillis() {
                return clock.get();
            }

            @Override
            public long steadyNanos() {
                return TimeUnit.MILLISECONDS.toNanos(clock.get());
            }

            @Override
            public void sleep(long millis) {
                clock.addAndGet(millis);
            }
        };
    }

    /**
     * Runs one random transaction or plain call, without retrying a conflict.
     *
     * @throws IOException if the store failed; the attempt is recorded, and the workload can continue
     */
    public void runOne(KeyValueStore store, Random random) throws IOException {
        attempt(store, random).finish();
    }

    /** Interleaves the steps of several open transactions in the calling thread. The seed determines the history. */
    public void runInterleaved(KeyValueStore store, long seed, int clients, int transactions) throws IOException {
        Random random = new Random(seed);
        List<Attempt> open = new ArrayList<>();
        for (int started = 0; started < transactions || !open.isEmpty(); ) {
            for (; started < transactions && open.size() < clients; started++) {
                open.add(attempt(store, random));
            }
            int next = random.nextInt(open.size());
            if (!open.get(next).step()) {
                open.remove(next);
            }
        }
    }

    /** Returns a random transaction or plain call that has not begun, for a caller that schedules the steps itself. */
    public Attempt attempt(KeyValueStore store, Random random) {
        KeyGroup keys = group(randomAttempts.getAndIncrement() / ATTEMPTS_PER_GROUP);
        if (random.nextInt(10) == 0) {
            int key = random.nextInt(KeyGroup.SIZE);
            return new Attempt(store, List.of(attempt -> List.of(keys.get(store, key))), false);
        }
        if (acrossShards && random.nextInt(20) == 0) {
            return new Attempt(store, List.of(attempt -> readSnapshot(store, keys)), false);
        }
        boolean overwrites = mixed && keys.number() % 2 == 1;
        if (overwrites && random.nextInt(8) == 0) {
            return new Attempt(store, List.of(blindWrite(keys, random, true)), true);
        }
        List<Step> steps = new ArrayList<>();
        for (int count = 2 + random.nextInt(MAX_STEPS - 1); count > 0; count--) {
            steps.add(
                    overwrites && random.nextInt(4) == 0 ? blindWrite(keys, random, false) : randomStep(keys, random));
        }
        if (overwrites && random.nextBoolean()) {
            // Only a read shows the checker that a key expired before this transaction's commit.
            steps.add(attempt -> {
                readGroup(store, keys).finish();
                return List.of();
            });
        }
        return new Attempt(store, steps, overwrites);
    }

    private KeyGroup group(int number) {
        return new KeyGroup(prefix, number, !acrossShards || (number + 1) % GROUPS_PER_TAGGED_GROUP == 0);
    }

    private static List<Operation> readSnapshot(KeyValueStore store, KeyGroup keys) throws IOException {
        try (Snapshot snapshot = store.snapshot()) {
            return keys.scan(snapshot, 0, KeyGroup.SIZE, false, KeyGroup.SIZE);
        }
    }

    /** @param plain whether the write is outside a transaction */
    private Step blindWrite(KeyGroup keys, Random random, boolean plain) {
        int index = random.nextInt(KeyGroup.SIZE);
        byte[] key = keys.bytes(index);
        long number = lastValue.incrementAndGet();
        byte[] value = KeyGroup.encode(number);
        Duration ttl = Duration.ofMillis(1 + random.nextInt(MAX_TTL_MILLIS));
        Write write = switch (random.nextInt(3)) {
            case 0 -> new Write(new Delete(keys.key(index)), to -> to.delete(key), to -> to.delete(key));
            case 1 ->
                new Write(new Put(keys.key(index), number, false), to -> to.put(key, value), to -> to.put(key, value));
            default ->
                new Write(
                        new Put(keys.key(index), number, true),
                        to -> to.put(key, value, ttl),
                        to -> to.put(key, value, ttl));
        };
        return attempt -> {
            if (plain) {
                attempt.plainWrite = write.plain();
            } else {
                write.buffered().run(attempt.transaction());
            }
            return List.of(write.operation());
        };
    }

    private Step randomStep(KeyGroup keys, Random random) {
        int key = random.nextInt(KeyGroup.SIZE);
        int choice = random.nextInt(10);
        if (choice < 4) {
            return attempt -> keys.append(attempt.transaction(), key, lastValue.incrementAndGet());
        }
        if (choice < 7) {
            return attempt -> List.of(keys.get(attempt.transaction(), key));
        }
        int end = key + 1 + random.nextInt(KeyGroup.SIZE - key);
        boolean reverse = random.nextBoolean();
        int limit = random.nextBoolean() ? KeyGroup.SIZE : 1 + random.nextInt(2);
        return attempt -> keys.scan(attempt.transaction(), key, end, reverse, limit);
    }

    /** Reads every key that has been used, so that the checker sees lost appends and resolves unknown outcomes. */
    public void readAll(KeyValueStore store) throws IOException {
        for (int group = 0; group * ATTEMPTS_PER_GROUP < randomAttempts.get(); group++) {
            readGroup(store, group(group)).finishOrThrow();
        }
    }

    private Attempt readGroup(KeyValueStore store, KeyGroup keys) {
        Step scan = attempt -> keys.scan(attempt.transaction(), 0, KeyGroup.SIZE, false, KeyGroup.SIZE);
        return new Attempt(store, List.of(scan), false);
    }

    /** Returns the attempts that have ended. Check the history only when no attempt is in flight. */
    public List<Transaction> history() {
        return List.copyOf(history);
    }

    /** Returns how many of the aborted attempts ended with a {@link ConflictException}. */
    public long conflicts() {
        return conflicts.get();
    }

    @FunctionalInterface
    private interface Step {
        List<Operation> run(Attempt attempt) throws IOException;
    }

    @FunctionalInterface
    private interface Call<T> {
        void run(T target) throws IOException;
    }

    /** A write, and the calls that perform it outside and inside a transaction. */
    private record Write(Operation operation, Call<KeyValueStore> plain, Call<StoreTransaction> buffered) {}

    /** One attempt of a transaction. It is added to the history when it commits, conflicts or fails. */
    public final class Attempt {
        private final KeyValueStore store;
        private final List<Step> steps;
        private final boolean writerStartsAtCommit;
        private final List<Operation> operations = new ArrayList<>();
        private final int id = lastId.incrementAndGet();
        private @Nullable StoreTransaction transaction;
        private @Nullable ConflictException conflict;
        private int nextStep;
        private long start;

        /** Runs in place of the commit, so that a failure has an unknown outcome. */
        private @Nullable Call<KeyValueStore> plainWrite;

        private Attempt(KeyValueStore store, List<Step> steps, boolean writerStartsAtCommit) {
            this.store = store;
            this.steps = steps;
            this.writerStartsAtCommit = writerStartsAtCommit;
        }

        /** Returns whether the next step is the commit. */
        public boolean isReadyToCommit() {
            return nextStep == steps.size();
        }

        /** Runs the next operation, or the commit after the last one. Returns false if the attempt has ended. */
        public boolean step() throws IOException {
            if (nextStep == 0 || (writerStartsAtCommit && isReadyToCommit() && Transaction.writes(operations))) {
                start = clock.incrementAndGet();
            }
            Outcome outcome = isReadyToCommit() ? Outcome.UNKNOWN : Outcome.ABORTED; // if the step throws
            try {
                if (!isReadyToCommit()) {
                    operations.addAll(steps.get(nextStep++).run(this));
                    return true;
                }
                if (transaction != null) {
                    transaction.commit();
                } else if (plainWrite != null) {
                    plainWrite.run(store);
                }
                outcome = Outcome.COMMITTED;
            } catch (ConflictException e) {
                conflicts.incrementAndGet();
                conflict = e;
                outcome = Outcome.ABORTED;
            } catch (IOException | RuntimeException e) {
                record(outcome);
                if (transaction != null) {
                    Closing.after(e, transaction);
                }
                throw e;
            }
            record(outcome);
            if (transaction != null) {
                transaction.close();
            }
            return false;
        }

        /** Runs the remaining steps. */
        public void finish() throws IOException {
            boolean open = true;
            while (open) {
                open = step();
            }
        }

        private void finishOrThrow() throws IOException {
            finish();
            if (conflict != null) {
                throw conflict;
            }
        }

        private StoreTransaction transaction() throws IOException {
            if (transaction == null) {
                transaction = store.beginTransaction();
            }
            return transaction;
        }

        private void record(Outcome outcome) {
            history.add(new Transaction(id, outcome, start, clock.incrementAndGet(), operations));
        }
    }
}
