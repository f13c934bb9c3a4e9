package kvstore.replication;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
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
import kvstore.replication.v1.Refusal;
import kvstore.replication.v1.Refusal.Reason;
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
 * <p><b>Threads.</b> Thread-safe. Writes are serialized; a server batches the writes of concurrent clients.
 *
 * <p><b>Lifecycle.</b> Owns and closes the underlying store.
 */
public final class LeadingStore implements LocalStore, ExpiryClock, StoreId.Source {
    private final ReplicatedStore replicated;
    private final KeyValueStore store;
    private final LeaderOptions leading;
    private final boolean syncs;
    private final StandbyProgress copies;
    private final Object writing = new Object();
    private final CommitTracker commits = new CommitTracker();
    private final LeaderTransactions transactions;

    /** Notified after a write, when a confirmation round starts, and on close. */
    private final Object changeSignal = new Object();

    /** The ID of a store that has never had a standby; 0 until it is needed. Its lineage will adopt it. */
    private final AtomicLong firstId = new AtomicLong();

    private volatile boolean closed;

    private LeadingStore(ReplicatedStore replicated, LeaderOptions leading, boolean syncs) {
        this.replicated = replicated;
        this.store = replicated.store();
        this.leading = leading;
        this.copies = new StandbyProgress(leading.confirmations());
        this.syncs = syncs;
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
        checkLeads();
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
            checkLeads();
            precondition.check();
            if (batch.size() > 0) {
                write(WriteBatchInternal.operations(batch), batch);
            }
        }
        synchronized (changeSignal) {
            changeSignal.notifyAll();
        }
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
        synchronized (changeSignal) {
            changeSignal.notifyAll();
        }
        return round;
    }

    /** Waits up to {@code millis} for an operation after {@code after}, a round after {@code round}, or close. */
    void awaitNews(long after, long round, long millis) throws InterruptedException {
        long deadline = System.nanoTime() + millis * 1_000_000;
        synchronized (changeSignal) {
            long left = millis;
            while (replicated.position() <= after && copies.lastRound() <= round && !closed && left > 0) {
                changeSignal.wait(left);
                left = (deadline - System.nanoTime()) / 1_000_000;
            }
        }
    }

    /** Responds to a standby's fetch without waiting for new changes, and records the standby's progress. */
    public FetchReply fetch(FetchRequest request) throws IOException {
        Lineage lineage = lineage();
        long last = replicated.position();
        ReplicationState state = replicated.state();
        // Only an older standby can lack the store's format, which is read from disk.
        int format = request.getFormat() < DivergenceCheck.FORMAT ? replicated.format() : DivergenceCheck.FORMAT;
        Optional<Refusal> refusal = state != null && state.role() != Role.LEADER && !state.isFencedBy(request.getCopy())
                ? Optional.of(DivergenceCheck.replaced(state))
                : DivergenceCheck.refusal(request, format, lineage, last);
        if (refusal.isPresent()) {
            if (refusal.get().getReason() == Reason.REPLACED && request.getEpoch() > 0) {
                abdicate(request.getSuccessor());
            }
            return FetchReply.newBuilder().setRefusal(refusal.get()).build();
        }
        replicated.changes().asked();
        if (request.getStore() == 0) {
            return begin();
        }
        if (request.getWhole()) {
            // A standby that has just switched leaders still reports the previous leader's round; ignore that round.
            boolean ours = request.getNewestReign() == lineage.newest().id();
            copies.heard(request.getCopy(), request.getAfter(), ours ? request.getRound() : 0);
        }
        return request.getFence() ? fence(request, lineage) : changes(request, lineage, last);
    }

    /** Stops accepting requests, and returns changes up to a last operation that is final. */
    private FetchReply fence(FetchRequest request, Lineage lineage) throws IOException {
        synchronized (writing) {
            ReplicationState state = Objects.requireNonNull(replicated.state());
            if (state.role() == Role.LEADER) {
                replicated.become(state.fencedBy(request.getCopy()));
            } else if (!state.isFencedBy(request.getCopy())) {
                return FetchReply.newBuilder()
                        .setRefusal(DivergenceCheck.replaced(state))
                        .build();
            }
        }
        return changes(request, lineage, replicated.position());
    }

    private FetchReply changes(FetchRequest request, Lineage lineage, long last) throws IOException {
        if (syncs) {
            store.sync();
        }
        FetchReply.Builder reply =
                FetchReply.newBuilder().setLastOperation(last).setRound(copies.lastRound());
        reply.setFenced(Objects.requireNonNull(replicated.state()).isFenced());
        if (request.getNewestReign() != lineage.newest().id()) {
            reply.setLineage(lineage.toMessage());
        }
        try {
            ChangeLog.Changes changes = replicated.changes().read(request.getAfter(), last, request.getMaxBytes());
            return reply.addAllBatches(changes.batches())
                    .setRemainingBytes(changes.remainingBytes())
                    .build();
        } catch (ChangeLog.GoneException e) {
            return FetchReply.newBuilder()
                    .setRefusal(DivergenceCheck.tooFarBehind())
                    .build();
        }
    }

    /** Responds to a new standby's first request. All changes after the operation in the response are retained. */
    private FetchReply begin() throws IOException {
        synchronized (writing) {
            return FetchReply.newBuilder()
                    .setLastOperation(replicated.position())
                    .setLineage(lineage().toMessage())
                    .build();
        }
    }

    @Override
    public StoreId storeId() {
        ReplicationState state = replicated.state();
        return state == null
                ? new StoreId(firstId.updateAndGet(id -> id == 0 ? leading.ids().getAsLong() : id), 0)
                : new StoreId(state.lineage().store(), state.lineage().newest().epoch() - 1);
    }

    /** Returns the store's lineage, creating it when the first standby connects. */
    private Lineage lineage() throws IOException {
        synchronized (writing) {
            ReplicationState state = replicated.state();
            if (state == null) {
                Lineage first = Lineage.begin(storeId().value(), leading.ids().getAsLong());
                state = new ReplicationState(Role.LEADER, leading.ids().getAsLong(), 0, 0, "", first);
                replicated.become(state);
            }
            return state.lineage();
        }
    }

    /** Returns the address of the replaced leader, or empty if there is none or it has been notified. */
    String predecessor() {
        ReplicationState state = replicated.state();
        return state == null ? "" : state.leader();
    }

    void forgetPredecessor() throws IOException {
        synchronized (writing) {
            ReplicationState state = replicated.state();
            if (state != null) {
                replicated.become(state.at(""));
            }
        }
    }

    /**
     * Returns the request that notifies an old leader that it was replaced, which fences it.
     *
     * @param address the address at which the old leader's clients can reach this store
     */
    FetchRequest announcement(String address) throws IOException {
        return DivergenceCheck.announcement(lineage(), address);
    }

    private void abdicate(String successor) throws IOException {
        synchronized (writing) {
            ReplicationState state = replicated.state();
            if (state != null && (state.role() == Role.LEADER || (state.isFenced() && !successor.isEmpty()))) {
                replicated.become(state.as(Role.REPLACED).at(successor));
            }
        }
    }

    private void checkLeads() throws NotLeaderException {
        ReplicationState state = replicated.state();
        if (state != null && state.role() != Role.LEADER) {
            throw Standbys.notLeader(state);
        }
    }

    @Override
    public byte @Nullable [] get(byte[] key) throws IOException {
        checkLeads();
        return store.get(key);
    }

    @Override
    public @Nullable Entry find(byte[] key) throws IOException {
        checkLeads();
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
        checkLeads();
        return store.scan(range);
    }

    @Override
    public Cursor scanReverse(KeyRange range) throws IOException {
        checkLeads();
        return store.scanReverse(range);
    }

    @Override
    public Snapshot snapshot() throws IOException {
        checkLeads();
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
        closed = true;
        synchronized (changeSignal) {
            changeSignal.notifyAll();
        }
        synchronized (writing) {
            replicated.close();
        }
    }
}
