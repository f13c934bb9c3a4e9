package kvstore.wal;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import kvstore.ConflictException;
import kvstore.KeyRange;
import kvstore.KeyRangeSet;
import kvstore.KeyValueStore;
import kvstore.ReadSet;
import kvstore.WriteBatch;
import kvstore.WriteBatchInternal;
import kvstore.codec.OperationCursor;
import kvstore.codec.Operations;
import kvstore.directory.Expiry;
import kvstore.explain.Trace;
import org.jspecify.annotations.Nullable;

/**
 * Validation of optimistic transactions for {@linkplain Committer group commit}. A transaction commits in three steps:
 *
 * <ol>
 *   <li>Its thread registers the read set. From then on, the commit leader checks each write against that read set.
 *   <li>Its thread reads the ranges again, to detect writes between the snapshot and the registration.
 *   <li>The leader drops the transaction's batch from the group if a write has touched the read set.
 * </ol>
 *
 * <p>The leader never reads the store, so a slow range or a failing read delays and fails only its own transaction. A
 * dropped batch is not logged, takes no sequence number, and does not affect the rest of its group.
 *
 * <p><b>Threads.</b> Thread-safe. A transaction registers and then reads; the leader publishes and then checks the
 * registered transactions. Every write is therefore seen by at least one of the two.
 */
public final class CommitValidator {
    private final KeyValueStore store;
    private final Expiry expiry;

    /** The registered transactions, by the identity of their batches. */
    private final Map<Operations, Pending> pending = new ConcurrentHashMap<>();

    /** The size of {@link #pending}. The map's own count is only an estimate during updates. */
    private final AtomicInteger registered = new AtomicInteger();

    /** Leader only. */
    private final OperationCursor operation = new OperationCursor();

    /** A transaction between registration and commit. The handoffs of the committer publish its fields. */
    private static final class Pending {
        final KeyRangeSet reads = new KeyRangeSet();
        Instant validUntil = Instant.MAX;
        boolean decided;

        @Nullable
        KeyRange changed;
    }

    /** @param store must pass every commit group to {@link #commit} */
    public CommitValidator(KeyValueStore store, Expiry expiry) {
        this.store = store;
        this.expiry = expiry;
    }

    /**
     * Implements {@link KeyValueStore#writeIf}.
     *
     * @param snapshotIsLatest returns whether the store has had no write since the read set's snapshot
     */
    public void writeIf(ReadSet reads, WriteBatch batch, BooleanSupplier snapshotIsLatest) throws IOException {
        if (batch.size() == 0 || reads.reads().isEmpty()) {
            store.write(batch);
            return;
        }
        Operations operations = WriteBatchInternal.operations(batch);
        Pending transaction = new Pending();
        reads.reads().forEach(read -> transaction.reads.add(read.range()));
        pending.put(operations, transaction);
        registered.incrementAndGet();
        try {
            if (!snapshotIsLatest.getAsBoolean() || expiry.isUsed()) { // an entry expires without a write
                transaction.validUntil = reads.validate(store);
            }
            store.write(batch);
        } finally {
            pending.remove(operations);
            registered.decrementAndGet();
        }
        if (transaction.changed != null) {
            throw new ConflictException(transaction.changed);
        }
    }

    /** Passes a commit group to the target, without the transactions that conflict. Leader only. */
    public void commit(List<Operations> group, @Nullable Trace trace, Committer.Target target) throws IOException {
        List<Operations> admitted = registered.get() == 0 ? group : admit(group);
        if (admitted.isEmpty()) {
            return;
        }
        target.commit(admitted, trace);
        if (registered.get() > 0) { // a transaction that registered during the commit may have missed its writes
            admitted.forEach(this::markConflicts);
        }
    }

    /** Decides the group's transactions in order, so that each one is also checked against the earlier batches. */
    private List<Operations> admit(List<Operations> group) {
        List<Operations> admitted = new ArrayList<>(group.size());
        for (Operations batch : group) {
            Pending transaction = pending.get(batch);
            if (transaction == null || decide(transaction)) {
                admitted.add(batch);
                markConflicts(batch);
            }
        }
        return admitted;
    }

    /** Returns whether the transaction commits. */
    private boolean decide(Pending transaction) {
        transaction.decided = true;
        if (transaction.changed == null
                && transaction.validUntil.isBefore(Instant.MAX)
                && expiry.time().isAfter(transaction.validUntil)) {
            transaction.changed = transaction.reads.span();
        }
        return transaction.changed == null;
    }

    private void markConflicts(Operations batch) {
        for (Pending transaction : pending.values()) {
            operation.reset(batch);
            while (!transaction.decided && transaction.changed == null && operation.next()) {
                boolean conflicts = switch (operation.kind()) {
                    case PUT, DELETE -> transaction.reads.contains(operation.key());
                    case DELETE_RANGE -> transaction.reads.overlaps(WriteBatchInternal.range(operation));
                };
                if (conflicts) {
                    transaction.changed = WriteBatchInternal.range(operation);
                }
            }
        }
    }
}
