package kvstore.net.client;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntUnaryOperator;
import kvstore.ConflictException;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.ReadSet;
import kvstore.Snapshot;
import kvstore.WriteBatch;
import kvstore.codec.Deadline;
import kvstore.internal.RangeDeletes;
import kvstore.internal.Transactions;
import kvstore.internal.WriteBatchInternal;
import kvstore.net.RefusedException;
import kvstore.net.StoreConnection;
import kvstore.net.link.ReadConditions;
import kvstore.net.link.SingleShard;
import kvstore.net.link.TtlChecksum;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.ReadPoint;
import kvstore.net.v1.Write;
import org.jspecify.annotations.Nullable;

/**
 * The client side of transactions. A transaction reads a leased snapshot, and commits with one write whose conditions
 * are the ranges that it has read. A transaction that only reads sends no commit.
 *
 * <p>A commit throws {@link ConflictException} only if it was certainly not applied. {@link FailedCommits} marks the other
 * failures.
 *
 * <p><b>Threads.</b> Any.
 */
public final class RemoteTransactions implements Transactions.SnapshotSource {
    /** The minimum wait for the reply to a commit, because giving up leaves its outcome unknown. */
    private static final long MIN_COMMIT_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The number of consecutive attempts with a failed read, after which a transaction pauses the writers. */
    private static final int OPTIMISTIC_ATTEMPTS = 2;

    /** Counts those attempts. A transaction is retried by the thread that began it. */
    private static final ThreadLocal<AtomicInteger> FAILED_ATTEMPTS = ThreadLocal.withInitial(AtomicInteger::new);

    private final KeyValueStore client;
    private final Route route;
    private final HandshakeState greeting;
    private final OrderedWrites writes;
    private final CallTimeout timeout;

    public RemoteTransactions(
            KeyValueStore client, Route route, HandshakeState greeting, OrderedWrites writes, CallTimeout timeout) {
        this.client = client;
        this.route = route;
        this.greeting = greeting;
        this.writes = writes;
        this.timeout = timeout;
    }

    @Override
    public Object identity(KeyValueStore view) {
        return route;
    }

    /** A cluster reports only the remaining TTL, so writing that back would postpone the expiry at each commit. */
    @Override
    public boolean keepsTtls() {
        return greeting.has("ttl");
    }

    /** Opens the snapshot for a transaction. */
    @Override
    public Snapshot snapshot() throws IOException {
        checkSupported();
        AtomicInteger failures = FAILED_ATTEMPTS.get();
        int earlier = failures.getAndSet(0);
        Snapshot snapshot = ReplyDecoder.await(timeout.limit(
                RetryLoop.begin(route, null, true, connection -> open(connection, earlier >= OPTIMISTIC_ATTEMPTS))));
        if (snapshot instanceof RemoteSnapshot remote) {
            remote.markReplaceable();
        }
        return new TransactionSnapshot(snapshot, () -> failures.set(earlier + 1));
    }

    /** @param complete whether to try a plain snapshot first, all of whose keys are readable but which needs all shards */
    private CompletableFuture<Snapshot> open(StoreConnection connection, boolean complete) {
        CompletableFuture<Snapshot> opened = RemoteSnapshot.open(connection, !complete, timeout);
        return complete ? opened.exceptionallyCompose(failure -> open(connection, false)) : opened;
    }

    private void checkSupported() {
        if (!greeting.has(ReadConditions.FEATURE)) {
            throw new UnsupportedOperationException(
                    "this server does not support transactions or atomic range deletion: engine=" + greeting.engine());
        }
    }

    /** Implements {@link KeyValueStore#writeIf}. */
    public void writeIf(ReadSet reads, WriteBatch batch) throws IOException {
        checkSupported();
        if (!(TransactionSnapshot.unwrap(reads.snapshot()) instanceof RemoteSnapshot snapshot)) {
            throw new IllegalArgumentException("the snapshot of a read set must be one that this client has opened");
        }
        List<ReadPoint> readPoints = readPoints(snapshot.readPoints(), reads, batch);
        if (WriteBatchInternal.hasRanges(batch)) {
            RangeDeletes.writeIf(client, reads, batch);
        } else if (batch.size() > 0) {
            Write.Builder commit = Writes.commit(reads, readPoints, batch, greeting);
            if (!snapshot.cluster().isEmpty() && TransactionSnapshot.mayHaveReadTtls(reads.snapshot())) {
                TtlChecksum.addTo(commit, reads.snapshot());
            }
            commit(
                    commit,
                    snapshot.cluster(),
                    WriteBatchInternal.operations(batch).commitDeadline());
        }
    }

    /** Returns the read point of the transaction's shard, or all read points if it spans shards. */
    private static List<ReadPoint> readPoints(List<ReadPoint> shards, ReadSet reads, WriteBatch batch) {

        List<KeyRange> ranges = shards.size() == 1 ? List.of() : SingleShard.ranges(reads, batch);
        IntUnaryOperator shardOfSlot = slot -> indexOfShard(shards, slot);
        if (!SingleShard.hasAll(ranges, shardOfSlot)) {
            return shards;
        }
        return List.of(shards.get(ranges.isEmpty() ? 0 : SingleShard.of(ranges, shardOfSlot)));
    }

    private static int indexOfShard(List<ReadPoint> shards, int slot) {
        for (int i = 0; i < shards.size(); i++) {
            ReadPoint shard = shards.get(i);
            if (slot >= shard.getFirstSlot() && slot < shard.getFirstSlot() + shard.getSlots()) {
                return i;
            }
        }
        throw new IllegalStateException("the server's snapshot has no shard for a hash slot: slot=" + slot);
    }

    private void commit(Write.Builder commit, String cluster, @Nullable Deadline deadline) throws IOException {
        CallTimeout limit = deadline == null
                ? timeout
                : CallTimeout.of(
                        timeout.min(Duration.ofNanos(Math.max(MIN_COMMIT_WAIT_NANOS, deadline.remainingNanos()))));
        int refused;
        try {
            refused = ReplyDecoder.await(limit.limit(writes.send(commit.build(), cluster, CallStyle.BLOCKING)))
                    .getRefusedCondition();
        } catch (IOException e) {
            throw e instanceof RefusedException rejected && rejected.reason() == Reason.SNAPSHOT_GONE
                    ? new ConflictException(e)
                    : FailedCommits.mark(e, !cluster.isEmpty());
        }
        if (refused != 0) {
            throw new ConflictException(ReadConditions.range(commit.getConditions(refused - 1)));
        }
    }
}
