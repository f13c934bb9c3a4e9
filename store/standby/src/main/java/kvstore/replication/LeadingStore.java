package kvstore.replication;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kvstore.CheckpointMode;
import kvstore.Cursor;
import kvstore.Durability;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.LocalStore;
import kvstore.ReadSet;
import kvstore.Snapshot;
import kvstore.StoreOptions;
import kvstore.StoreStats;
import kvstore.WriteBatch;
import kvstore.codec.Operations;
import kvstore.internal.ExpiryClock;
import kvstore.internal.RangeDeletes;
import kvstore.internal.WriteBatchInternal;
import kvstore.net.StoreId;
import kvstore.replication.v1.FetchReply;
import kvstore.replication.v1.FetchRequest;
import kvstore.txn.CommitTracker;
import kvstore.watch.StorePicture;
import org.jspecify.annotations.Nullable;

/**
 * The leader (primary) side of log-shipping replication: wraps a store so that standbys can follow it. There is no
 * overhead until the first standby connects. From then on, each change is also written to a {@link ChangeLog}.
 *
 * <p><b>Durability.</b> The same as that of the underlying store. In every durability mode, a change is sent to
 * standbys only once it is durable on the leader, so a power failure never leaves a standby ahead of its leader.
 *
 * <p>This is no {@link kvstore.ForwardingStore}, whose inherited methods would bypass the change log and the fence.
 *
 * <p><b>Threads.</b> Thread-safe. Writes are serialized; a server batches the writes of concurrent clients.
 *
 * <p><b>Lifecycle.</b> Owns and closes the underlying store.
 */
public final class LeadingStore implements LocalStore, ExpiryClock, StoreId.Source {
    private final ReplicatedStore replicated;
    private final KeyValueStore store;
    private final LeaderOptions leading;
    private final LeaderRole role;
    private final FetchHandler fetches;
    private final StandbyProgress copies;
    private final Object writing = new Object();
    private final CommitTracker commits = new CommitTracker();
    private final LeaderTransactions transactions;

    private LeadingStore(ReplicatedStore replicated, LeaderOptions leading, boolean syncs) {
        this.replicated = replicated;
        this.store = replicated.store();
        this.leading = leading;
        this.copies = new StandbyProgress(leading.confirmations());
        this.role = new LeaderRole(replicated, leading.ids(), writing);
        this.fetches = new FetchHandler(replicated, role, copies, syncs, writing);
        this.transactions = new LeaderTransactions(store, commits, this::writeHereIf);
    }

    /**
     * Wraps a newly opened store as a leader. Closes the store on failure.
     *
     * @param options the options that the store was opened with
     * @throws NotLeaderException if the store is a standby, or was replaced by a promoted standby
     */
    public static LeadingStore open(KeyValueStore store, Path directory, StoreOptions options, LeaderOptions leading)
            throws IOException {
        try {
            Standbys.requireLeader(directory, options.disk());
            return begin(
                    ReplicatedStore.open(store, directory, options, leading.keepBytes()),
                    leading,
                    options.durability() != Durability.SYNC);
        } catch (IOException | RuntimeException | Error e) {
            try (store) {
                throw e;
            }
        }
    }

    private static LeadingStore begin(ReplicatedStore replicated, LeaderOptions leading, boolean syncs)
            throws IOException {
        ReplicationState state = replicated.state();
        if (state != null) {
            Lineage.Timeline next = new Lineage.Timeline(
                    leading.ids().getAsLong(), state.lineage().newest().epoch(), replicated.position());
            replicated.become(state.with(state.lineage().with(next)));
        }
        return new LeadingStore(replicated, leading, syncs);
    }

    @Override
    public void put(byte[] key, byte[] value) throws IOException {
        write(new WriteBatch().put(key, value));
    }

    @Override
    public void delete(byte[] key) throws IOException {
        write(new WriteBatch().delete(key));
    }

    /**
     * Writes a batch, and waits until the required number of standbys have confirmed it.
     *
     * @throws IOException if the write fails or confirmation times out; after a timeout, the write is applied locally
     *     but may be lost if this disk fails
     */
    @Override
    public void write(WriteBatch batch) throws IOException {
        awaitConfirmation(writeHere(batch));
    }

    /** Commits a transaction, and waits for standbys like {@link #write}. They then also have all that it has read. */
    @Override
    public void writeIf(ReadSet reads, WriteBatch batch) throws IOException {
        role.checkLeads();
        if (batch.size() > 0) {
            transactions.writeIf(reads, batch);
            awaitConfirmation(replicated.position());
        }
    }

    private void awaitConfirmation(long operation) throws IOException {
        int needed = leading.confirmations();
        if (needed > 0) {
            try {
                int having = copies.await(operation, leading.patience());
                if (having < needed) {
                    throw new IOException("written on this server, but " + having + " of " + needed
                            + " standbys confirmed it within "
                            + leading.patience().toMillis() / 1000
                            + " s; start a standby with kv follow");
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while a write waited for standbys");
            }
        }
    }

    /** Writes locally without waiting for standbys. Returns the last operation's number, for {@link #isConfirmed}. */
    public long writeHere(WriteBatch batch) throws IOException {
        synchronized (writing) {
            if (WriteBatchInternal.hasRanges(batch) && replicated.state() != null) { // standbys get point deletes
                RangeDeletes.write(transactions, this::snapshot, batch);
            } else {
                writeHereIf(LeaderTransactions.Precondition.NONE, batch);
            }
        }
        return replicated.position();
    }

    private void writeHereIf(LeaderTransactions.Precondition precondition, WriteBatch batch) throws IOException {
        synchronized (writing) {
            role.checkLeads();
            precondition.check();
            if (batch.size() > 0) {
                write(WriteBatchInternal.operations(batch), batch);
            }
        }
        fetches.signal();
    }

    private void write(Operations operations, WriteBatch batch) throws IOException {
        try {
            Deadlines.during(store, operations, () -> replicated.write(List.of(batch), batch));
        } finally {
            commits.written(operations);
        }
    }

    /** Returns whether the required number of standbys have confirmed an operation. */
    public boolean isConfirmed(long operation) {
        return copies.confirmed(operation);
    }

    /**
     * Confirms with the standbys that this store is still the leader. Once the future completes, anything read before
     * this call is known to have been current and to survive a failover. Requires as many standbys as a write does.
     */
    public CompletableFuture<@Nullable Void> confirmLead() {
        CompletableFuture<@Nullable Void> round = copies.beginRound(replicated.visiblePosition());
        fetches.signal();
        return round;
    }

    /** Responds to a standby's fetch without waiting for new changes, and records the standby's progress. */
    public FetchReply fetch(FetchRequest request) throws IOException {
        return fetches.fetch(request);
    }

    @Override
    public StoreId storeId() {
        return role.storeId();
    }

    LeaderRole role() {
        return role;
    }

    FetchHandler fetches() {
        return fetches;
    }

    @Override
    public byte @Nullable [] get(byte[] key) throws IOException {
        role.checkLeads();
        return store.get(key);
    }

    @Override
    public @Nullable Entry find(byte[] key) throws IOException {
        role.checkLeads();
        return store.find(key);
    }

    @Override
    public Instant time() {
        return store.time();
    }

    @Override
    public Duration clockLag() {
        return ExpiryClock.of(store).clockLag();
    }

    @Override
    public Instant monotonicTime() {
        return ExpiryClock.of(store).monotonicTime();
    }

    @Override
    public Runnable holdExpiry(long steadyMillis) {
        return ExpiryClock.of(store).holdExpiry(steadyMillis);
    }

    @Override
    public Cursor scan(KeyRange range) throws IOException {
        role.checkLeads();
        return store.scan(range);
    }

    @Override
    public Cursor scanReverse(KeyRange range) throws IOException {
        role.checkLeads();
        return store.scanReverse(range);
    }

    @Override
    public Snapshot snapshot() throws IOException {
        role.checkLeads();
        return store.snapshot();
    }

    @Override
    public void sync() throws IOException {
        store.sync();
    }

    @Override
    public void flush() throws IOException {
        store.flush();
    }

    @Override
    public void compact(KeyRange range) throws IOException {
        store.compact(range);
    }

    @Override
    public void checkpoint(Path directory) throws IOException {
        store.checkpoint(directory);
    }

    @Override
    public void checkpoint(Path directory, CheckpointMode mode) throws IOException {
        store.checkpoint(directory, mode);
    }

    /** Adds the number of standbys and the lag of the slowest one to the store's statistics. */
    @Override
    public StoreStats stats() {
        StoreStats stats = store.stats();
        if (copies.count() == 0) {
            return stats;
        }
        long position = replicated.position();
        return stats.with("standbys", copies.count(), "standbys")
                .with("standby_lag", position - copies.slowest(position), "operations");
    }

    @Override
    public StorePicture picture() {
        return store.picture();
    }

    /** Returns the sequence number of the last operation, in the numbering that the leader and its standbys share. */
    @Override
    public long lastOperation() {
        return replicated.position();
    }

    @Override
    public long flushedOperation() {
        return local().flushedOperation();
    }

    @Override
    public CompletableFuture<Long> flushAsync() {
        return local().flushAsync();
    }

    @Override
    public boolean tryWrite(WriteBatch batch) throws IOException {
        if (isBehind()) {
            return false;
        }
        write(batch);
        return true;
    }

    /** Returns whether the local store is behind, or whether writes must wait for standby confirmations. */
    @Override
    public boolean isBehind() {
        return leading.confirmations() > 0 || (store instanceof LocalStore local && local.isBehind());
    }

    @Override
    public long exactCheckpoint(Path directory, CheckpointMode mode) throws IOException {
        return local().exactCheckpoint(directory, mode);
    }

    private LocalStore local() {
        if (store instanceof LocalStore local) {
            return local;
        }
        throw new UnsupportedOperationException("this engine has no tables");
    }

    @Override
    public void close() throws IOException {
        fetches.close();
        synchronized (writing) {
            replicated.close();
        }
    }
}
