package kvstore.wal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import kvstore.KeyValueStore;
import kvstore.ReadSet;
import kvstore.WriteBatch;
import kvstore.clock.Expiry;
import kvstore.codec.Operations;
import kvstore.explain.Trace;
import kvstore.internal.WriteBatchInternal;
import kvstore.txn.CommitTracker;
import kvstore.txn.CommitTracker.Commit;
import org.jspecify.annotations.Nullable;

/**
 * Connects a {@link CommitTracker} to {@linkplain Committer group commit}. The commit leader drops the batch of a
 * conflicting transaction from its group. A dropped batch is not logged, takes no sequence number, and does not affect
 * the rest of the group.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class CommitValidator {
    private final KeyValueStore store;
    private final Expiry expiry;

    /** Identifies each transaction by its batch. */
    private final CommitTracker commits = new CommitTracker();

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
            write(batch);
            return;
        }
        try (Commit transaction = commits.register(WriteBatchInternal.operations(batch), reads)) {
            boolean mayDiffer = !snapshotIsLatest.getAsBoolean() || expiry.isUsed(); // entries expire without a write
            // A conflict that the leader has recorded is thrown only after the queue, when a retry can see its cause.
            if (mayDiffer && transaction.compare(store)) {
                transaction.throwIfConflicting();
            }
            Runnable release = transaction.holdExpiry(store);
            try {
                write(batch);
            } finally {
                release.run();
            }
            transaction.throwIfConflicting();
        }
    }

    private void write(WriteBatch batch) throws IOException {
        try {
            store.write(batch);
        } catch (IOException e) {
            throw FailedCommit.of(e);
        }
    }

    /** Passes a commit group to the target, without the transactions that conflict. Leader only. */
    public void commit(List<Operations> group, @Nullable Trace trace, Committer.Target target) throws IOException {
        List<Operations> admitted = commits.isEmpty() ? group : admit(group);
        if (admitted.isEmpty()) {
            return;
        }
        target.commit(admitted, trace);
        if (!commits.isEmpty()) { // a transaction that registered during the commit may have missed its writes
            admitted.forEach(commits::written);
        }
    }

    /** Decides the group's transactions in order, so that each one is also checked against the earlier batches. */
    private List<Operations> admit(List<Operations> group) {
        List<Operations> admitted = new ArrayList<>(group.size());
        for (Operations batch : group) {
            Commit transaction = commits.find(batch);
            if (transaction == null || decide(transaction)) {
                admitted.add(batch);
                commits.written(batch);
            }
        }
        return admitted;
    }

    /** Returns whether the transaction commits. */
    private boolean decide(Commit transaction) {
        transaction.close(); // later writes, including its own, must not change the result
        return transaction.conflict(store) == null;
    }
}
