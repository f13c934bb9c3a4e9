package kvstore.replication;

import java.io.IOException;
import kvstore.ConflictException;
import kvstore.ForwardingStore;
import kvstore.KeyValueStore;
import kvstore.ReadSet;
import kvstore.TransactionTimeoutException;
import kvstore.WriteBatch;
import kvstore.codec.Deadline;
import kvstore.codec.Operations;
import kvstore.internal.RangeDeletes;
import kvstore.internal.WriteBatchInternal;
import kvstore.txn.CommitTracker;
import kvstore.wal.FailedCommit;
import org.jspecify.annotations.Nullable;

/**
 * Commits the transactions of a {@link LeadingStore} locally, without waiting for standbys. The engine cannot validate
 * them, because a batch enters the {@link ChangeLog} before it reaches the engine. Range deletions are replaced with
 * deletes of their keys, so that standbys of any version and engine can apply them.
 *
 * <p>Only {@link #writeIf} writes through the change log. This class is a store so that {@link RangeDeletes} can call it.
 */
final class LeaderTransactions extends ForwardingStore {
    /** A check that runs under the leader's write lock, and throws to prevent the write. */
    interface Precondition {
        Precondition NONE = () -> {};

        void check() throws IOException;
    }

    /** Writes a batch without range deletions, and reports it to the {@link CommitTracker}. */
    interface Writer {
        void writeIf(Precondition precondition, WriteBatch batch) throws IOException;
    }

    private final CommitTracker commits;
    private final Writer writer;

    LeaderTransactions(KeyValueStore store, CommitTracker commits, Writer writer) {
        super(store);
        this.commits = commits;
        this.writer = writer;
    }

    @Override
    public void writeIf(ReadSet reads, WriteBatch batch) throws IOException {
        if (WriteBatchInternal.hasRanges(batch)) {
            RangeDeletes.writeIf(this, reads, batch);
        } else if (batch.size() > 0) {
            // The engine must not reject a batch that is already in the change log.
            Operations operations = WriteBatchInternal.operations(batch);
            Deadline deadline = operations.commitDeadline();
            operations.commitBy(null);
            try (CommitTracker.Commit commit = commits.validate(reads, store)) {
                Runnable release = commit.holdExpiry(store);
                try {
                    writer.writeIf(() -> check(commit, reads, deadline), batch);
                } catch (IOException e) {
                    throw FailedCommit.of(e);
                } finally {
                    release.run();
                }
            }
        }
    }

    private void check(CommitTracker.Commit commit, ReadSet reads, @Nullable Deadline deadline) throws IOException {
        if (deadline != null && deadline.remainingNanos() <= 0) {
            throw new TransactionTimeoutException(deadline.timeout());
        }
        CommitTracker.Conflict conflict = commit.conflict(store);
        if (conflict != null) {
            throw new ConflictException(reads.reads().get(conflict.read()).range());
        }
    }
}
