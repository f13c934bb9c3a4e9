package kvstore.sharded;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Limits;
import kvstore.ReadSet;
import kvstore.Snapshot;
import kvstore.WriteBatch;
import kvstore.internal.RangeDeletes;
import kvstore.internal.TransactionCounters;
import kvstore.internal.Transactions;
import kvstore.internal.WriteBatchInternal;
import kvstore.net.client.FailedCommits;
import kvstore.net.client.TransactionSnapshot;
import kvstore.net.link.SingleShard;

/**
 * Commits the transactions of a sharded store. Like a batch, a transaction must stay in one slot, which keeps it on one
 * server for any server list.
 *
 * <p>The commit is fenced by adding the server's {@link ListRecord} to the read set. Every step of a rebalance changes
 * that record, so a transaction conflicts instead of writing to a former owner or omitting a change marker.
 */
final class ShardedTransactions implements Transactions.SnapshotSource, TransactionCounters.Owner {
    private static final ReadSet.Read FENCE = new ReadSet.Read(KeyRange.only(ReservedKeys.record()), 1);

    private final KeyValueStore sharded;
    private final Shards shards;
    private final TransactionCounters counters = new TransactionCounters();

    ShardedTransactions(KeyValueStore sharded, Shards shards) {
        this.sharded = sharded;
        this.shards = shards;
    }

    @Override
    public Snapshot snapshot() {
        return new OnDemandSnapshot(shards);
    }

    @Override
    public Object identity(KeyValueStore view) {
        return this;
    }

    @Override
    public TransactionCounters transactionCounters() {
        return counters;
    }

    /** Implements {@link KeyValueStore#writeIf}. */
    void writeIf(ReadSet reads, WriteBatch batch) throws IOException {
        List<KeyRange> ranges = SingleShard.ranges(reads, batch);
        if (ranges.isEmpty()) {
            return;
        }
        int slot = SingleShard.of(ranges, same -> same);
        // A range in one slot has a lower bound, and includes reserved keys only if that bound is reserved.
        ranges.forEach(range -> ReservedKeys.checkNotReserved(Objects.requireNonNull(range.from())));
        if (WriteBatchInternal.hasRanges(batch)) {
            RangeDeletes.writeIf(sharded, reads, batch);
        } else if (reads.reads().isEmpty()) {
            try {
                sharded.write(batch);
            } catch (IOException e) {
                throw FailedCommits.mark(e, false);
            }
        } else if (batch.size() > 0) {
            commit(covering(slot, reads.snapshot()), slot, reads.reads(), batch);
        }
    }

    private static ShardedSnapshot covering(int slot, Snapshot snapshot) throws IOException {
        if (snapshot instanceof OnDemandSnapshot onDemand) {
            return onDemand.covering(OptionalInt.of(slot));
        }
        if (snapshot instanceof ShardedSnapshot complete) {
            return complete;
        }
        throw new IllegalArgumentException("the snapshot of a read set must be one that this store has opened");
    }

    private void commit(ShardedSnapshot snapshot, int slot, List<ReadSet.Read> reads, WriteBatch batch)
            throws IOException {
        ListRecord record = snapshot.record();
        ReadSet fenced = new ReadSet(TransactionSnapshot.unwrap(snapshot.partOf(slot)), withFence(reads));
        shards.at(record.list().serverOf(slot)).store().writeIf(fenced, RebalanceCopier.noting(batch, record));
    }

    private static List<ReadSet.Read> withFence(List<ReadSet.Read> reads) {
        int entries = reads.stream().mapToInt(ReadSet.Read::cost).sum();
        if (entries >= Limits.MAX_TRANSACTION_READS) {
            throw new IllegalArgumentException("a transaction on sharded servers reads or deletes by range at most "
                    + (Limits.MAX_TRANSACTION_READS - 1) + " entries, because it also reads the list of servers; split"
                    + " it: entries=" + entries);
        }
        List<ReadSet.Read> fenced = new ArrayList<>(reads);
        fenced.add(FENCE);
        return fenced;
    }
}
