package kvstore.replication;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import kvstore.Cursor;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.WriteBatch;
import kvstore.codec.ExpiringValue;
import kvstore.internal.WriteBatchInternal;
import kvstore.replication.v1.FetchReply;
import kvstore.replication.v1.FetchRequest;

/**
 * The standby side of log-shipping replication. It builds fetch requests and applies the responses; the caller provides
 * the transport.
 *
 * <p><b>The initial copy</b> is an ordinary scan that runs concurrently with the leader's writes, so its result is not
 * a consistent snapshot. The standby then replays all changes since the start of the scan, including those that the
 * scan already saw. The last change to each key wins, so the replica converges to a state of the leader. Until then it
 * is not {@link #isWhole consistent}.
 *
 * <p><b>Afterwards</b> each of the leader's batches is applied atomically, so the replica always equals a past state of
 * the leader.
 *
 * <p><b>Threads.</b> Not thread-safe, except that other threads may query the progress.
 *
 * <p><b>Lifecycle.</b> Owns and closes the store.
 */
public final class Standby implements Closeable {
    private static final int COPIED_AT_ONCE_BYTES = 1 << 20;
    private static final int FETCHED_AT_ONCE_BYTES = 4 << 20;

    private final KeyValueStore store;
    private final ReplicatedStore replicated;
    private long round;

    private Standby(ReplicatedStore replicated) {
        this.replicated = replicated;
        this.store = replicated.store();
    }

    /**
     * Opens an existing replica, or initializes one in a new store. Closes the store on failure.
     *
     * @param options the options that the store was opened with
     * @throws IllegalArgumentException if the store contains data that was not replicated from a leader
     */
    public static Standby open(
            KeyValueStore store,
            Path directory,
            StoreOptions options,
            long keepBytes,
            LeaderLink leader,
            LongSupplier ids)
            throws IOException {
        try {
            Standby standby = new Standby(ReplicatedStore.open(store, directory, options, keepBytes));
            standby.begin(directory, leader, ids);
            return standby;
        } catch (IOException | RuntimeException | Error e) {
            try (store) {
                throw e;
            }
        }
    }

    private void begin(Path directory, LeaderLink leader, LongSupplier ids) throws IOException {
        ReplicationState state = replicated.state();
        if (state == null) {
            if (ReplicatedStore.lastOperation(store) > 0) {
                throw new IllegalArgumentException(
                        directory + " has a store of its own; give --data a new directory for the copy");
            }
            beginCopy(leader, ids);
        } else if (!replicated.changesAreWhole()) {
            throw new IllegalArgumentException("another program has written to the copy in " + directory
                    + ", or a power failure lost unsynced changes; start a new standby in another directory");
        } else {
            goOn(state, leader);
        }
    }

    private void beginCopy(LeaderLink leader, LongSupplier ids) throws IOException {
        FetchReply reply = leader.fetch(
                FetchRequest.newBuilder().setFormat(DivergenceCheck.FORMAT).build());
        check(reply);
        replicated.become(new ReplicationState(
                Role.COPYING,
                ids.getAsLong(),
                reply.getLastOperation(),
                0,
                leader.address(),
                Lineage.of(reply.getLineage())));
    }

    /**
     * Resumes replication. A former leader can also become a standby, if its history is a prefix of the new leader's.
     */
    private void goOn(ReplicationState state, LeaderLink leader) throws IOException {
        if (state.role() == Role.LEADER || state.role() == Role.REPLACED) {
            check(leader.fetch(request(0, 0)));
            replicated.become(state.as(Role.STANDBY).at(leader.address()));
        } else if (!state.leader().equals(leader.address())) {
            replicated.become(state.at(leader.address()));
        }
    }

    /** Durably takes a new replica ID, which a clone of this directory does not share. */
    void changeId(long id) throws IOException {
        replicated.become(state().withCopy(id));
    }

    /** Returns whether the initial copy still has to be completed with {@link #copy}. */
    public boolean isCopying() {
        return state().role() == Role.COPYING;
    }

    /** Returns whether the replica is consistent, meaning that it equals a past state of the leader. */
    public boolean isWhole() {
        return !isCopying() && position() >= state().wholeAt();
    }

    /** Returns the last of the leader's operations that this replica has applied. */
    public long position() {
        ReplicationState state = state();
        return state.role() == Role.COPYING ? state.offset() : replicated.position();
    }

    /** Receives progress updates during the initial copy. */
    @FunctionalInterface
    public interface CopyListener {
        void copied(long entries) throws IOException;
    }

    /** Performs the initial copy, resuming where an earlier attempt stopped. */
    public void copy(LeaderLink leader, CopyListener listener) throws IOException {
        long entries = 0;
        try (Cursor cursor = leader.scan(InitialCopy.rest(store))) {
            WriteBatch batch = new WriteBatch();
            while (cursor.next()) {
                WriteBatchInternal.putStored(
                        batch, cursor.key(), ExpiringValue.stored(cursor.value(), cursor.expiry()));
                entries++;
                if (WriteBatchInternal.operations(batch).byteSize() >= COPIED_AT_ONCE_BYTES) {
                    store.write(batch);
                    batch.clear();
                    listener.copied(entries);
                    check(leader.fetch(request(0, 0))); // keeps the leader retaining its change log
                }
            }
            store.write(batch);
        }
        listener.copied(entries);
        FetchReply end = leader.fetch(request(0, 0));
        check(end);
        store.sync();
        ReplicationState copying = state();
        replicated.startAt(copying.offset(), end.getLastOperation());
    }

    /** Returns a request for the next changes, which also reports this replica's position. */
    public FetchRequest request(int waitMillis) {
        return request(FETCHED_AT_ONCE_BYTES, waitMillis);
    }

    private FetchRequest request(int maxBytes, int waitMillis) {
        ReplicationState state = state();
        Lineage lineage = state.lineage();
        long position = position();
        return FetchRequest.newBuilder()
                .setFormat(DivergenceCheck.FORMAT)
                .setCopy(state.copy())
                .setStore(lineage.store())
                .setAfter(position)
                .setReign(lineage.of(position).id())
                .setNewestReign(lineage.newest().id())
                .setEpoch(lineage.newest().epoch())
                .setWhole(isWhole())
                .setMaxBytes(maxBytes)
                .setWaitMillis(waitMillis)
                .setRound(round)
                .build();
    }

    /**
     * Applies a fetch response. On return, the changes are as durable as the store's durability mode guarantees.
     *
     * @throws RefusedStandbyException if the leader rejected this standby
     */
    public void apply(FetchReply reply) throws IOException {
        check(reply);
        round = reply.getRound();
        replicated.changes().asked(); // retain changes for this standby's own followers after a promotion
        if (reply.hasLineage()) {
            replicated.become(state().with(Lineage.of(reply.getLineage())));
        }
        ReceivedBatches received = ReceivedBatches.of(reply.getBatchesList(), position() + 1);
        if (!received.each().isEmpty()) {
            replicated.write(received.each(), received.all());
        }
    }

    private static void check(FetchReply reply) throws RefusedStandbyException {
        if (reply.hasRefusal()) {
            throw new RefusedStandbyException(reply.getRefusal());
        }
    }

    private ReplicationState state() {
        ReplicationState state = replicated.state();
        if (state == null) {
            throw new IllegalStateException("the copy has not begun");
        }
        return state;
    }

    /** Returns the underlying store, which contains the data replicated so far. */
    public KeyValueStore store() {
        return store;
    }

    @Override
    public void close() throws IOException {
        replicated.close();
    }
}
