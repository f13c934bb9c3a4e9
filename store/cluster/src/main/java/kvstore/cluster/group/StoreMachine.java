package kvstore.cluster.group;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import kvstore.StoreOptions;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.NewerLogError;
import kvstore.cluster.state.StateDirectories;
import kvstore.cluster.state.StoreIntegrity;
import kvstore.cluster.v1.LogEntry;
import kvstore.cluster.v1.Progress;
import kvstore.cluster.v1.ReplicaHealth;
import kvstore.consensus.LogPosition;
import kvstore.consensus.NotAppliedException;
import kvstore.consensus.Peer;
import kvstore.consensus.StateMachine;
import org.jspecify.annotations.Nullable;

/**
 * The Raft state machine: applies log entries to a {@link GroupStore}, and installs snapshots fetched from other
 * members.
 *
 * <p>Log entries are no longer needed once the store has flushed them to SSTables.
 *
 * <p><b>Corruption.</b> If an entry needs a corrupt file, or one of its reads fails, the state machine stalls: it
 * applies neither that entry nor any later one, so the log retains them. A {@link StoreRepair} or an installed snapshot
 * ends the stall.
 */
public final class StoreMachine implements StateMachine<LogEntry, GroupStore.Applied> {
    private final StateDirectories directories;
    private final StoreOptions options;
    private final StateSource source;
    private final FetchedSnapshot copy;
    private final AppliedIndex applied = new AppliedIndex();
    private final Checksums checksums = new Checksums();

    /** Replaced only while no entry is being applied. */
    private volatile @Nullable GroupStore store;

    private volatile LogPosition durable = LogPosition.NONE;

    /** Distinct store positions sampled since {@link #durable}, oldest first. */
    private final Deque<GroupStore.Position> passed = new ArrayDeque<>();

    /** Notified of each applied placement. */
    private volatile Runnable placed = () -> {};

    /** Notified of each applied entry and installed snapshot. */
    private volatile Runnable advanced = () -> {};

    /** Whether the last entry had a placement. */
    private boolean hasPlaced;

    private volatile boolean hasDiskFailed;
    private volatile @Nullable String defect;

    /** Keeps a repair from replacing the store while an entry is being applied. Acquired before this object's lock. */
    private final Object applying = new Object();

    /** The last index passed to {@link #apply} or {@link #advance}, even during a stall. Written under {@link #applying}. */
    private volatile long delivered = LogPosition.NONE.index();

    /** The failure for every entry during a stall. Written under {@link #applying}. */
    private volatile @Nullable NotAppliedException stall;

    /** Whether {@link #durable} is frozen, because a repair needs the log after it. */
    private volatile boolean retainsLog;

    /** The entry that a repair needs to be delivered. */
    private volatile long awaited = LogPosition.NONE.index();

    private volatile BooleanSupplier hasIntactPeer = () -> false;

    /** @param source provides a snapshot when log entries that this member needs are no longer available */
    public StoreMachine(StateDirectories directories, StoreOptions options, StateSource source) {
        this.directories = directories;
        this.options = options;
        this.source = source;
        this.copy = new FetchedSnapshot(directories, options);
    }

    @Override
    public LogPosition open() throws IOException {
        directories.removeOthers();
        return use(StoreIntegrity.open(directories.current(), options));
    }

    private LogPosition use(GroupStore opened) {
        LogPosition position = position(opened.progress());
        synchronized (applying) {
            delivered = position.index();
            use(opened, position);
        }
        return position;
    }

    /** Switches to a store that contains every delivered entry. */
    private void use(GroupStore opened, LogPosition flushed) {
        StoreIntegrity.of(opened).retryReadsWhile(this::hasIntactPeer);
        synchronized (this) {
            store = opened;
            passed.clear();
            durable = flushed;
            retainsLog = false;
        }
        if (stall != null) {
            applied.resume();
            stall = null;
        }
        applied.advance(delivered);
        advanced.run();
    }

    /** As {@link kvstore.cluster.state.StoreIntegrity#retryReadsWhile}, for the current store and all later ones. */
    public void retryReadsWhile(BooleanSupplier hasIntactPeer) {
        this.hasIntactPeer = hasIntactPeer;
    }

    public boolean hasIntactPeer() {
        return hasIntactPeer.getAsBoolean();
    }

    public ReplicaHealth health() {
        if (isStalled()) {
            return ReplicaHealth.STALLED;
        }
        return StoreIntegrity.of(store()).damage().isPresent() ? ReplicaHealth.DAMAGED : ReplicaHealth.INTACT;
    }

    boolean isStalled() {
        return stall != null;
    }

    long delivered() {
        synchronized (applying) {
            return delivered;
        }
    }

    /** Returns whether a committed entry is being applied. Does not block, even if that entry hangs. */
    public boolean isApplying() {
        return !isStalled() && delivered > applied.get();
    }

    /**
     * Returns the number of entries that a stall or a repair keeps in the log; 0 while a repair needs further ones to reach
     * its snapshot. Does not block.
     */
    public long pinnedEntries() {
        return (isStalled() || retainsLog) && delivered >= awaited ? delivered - durable.index() : 0;
    }

    void setAwaited(long index) {
        awaited = index;
    }

    FetchedSnapshot fetched() {
        return copy;
    }

    /** Stops or resumes log compaction, and returns whether it was stopped before. */
    synchronized boolean retainLog(boolean retain) {
        boolean before = retainsLog;
        retainsLog = retain;
        return before;
    }

    /**
     * Switches to a repaired store. The caller must {@link #discard} the previous one.
     *
     * @param flushed the position up to which the repaired store is durable
     * @param catchUp applies the last delivered entries to the repaired store, while no further ones are delivered
     */
    void replace(GroupStore repaired, LogPosition flushed, FetchedSnapshot.Steps catchUp) throws IOException {
        synchronized (applying) {
            catchUp.run();
            use(repaired, flushed);
        }
        placed.run();
    }

    static LogPosition position(Progress progress) {
        return progress.getTerm() == 0 ? LogPosition.NONE : new LogPosition(progress.getTerm(), progress.getIndex());
    }

    /** Returns the store's directory, which may not exist yet. */
    public Path directory() throws IOException {
        return directories.current();
    }

    /** Returns the current store. Installing a snapshot replaces it and closes the old instance. */
    public GroupStore store() {
        return Objects.requireNonNull(store, "not opened yet");
    }

    Path divided(long placement) {
        return directories.divided(placement);
    }

    /** Returns the index of the last applied entry. */
    long applied() {
        return applied.get();
    }

    /** Completes when the log has been applied up to the index. */
    public CompletableFuture<Void> reach(long index) {
        return applied.reach(index);
    }

    Checksums checksums() {
        return checksums;
    }

    void whenAdvanced(Runnable listener) {
        advanced = listener;
    }

    void whenPlaced(Runnable listener) {
        placed = listener;
    }

    @Override
    public byte[] encode(LogEntry entry) {
        return entry.toByteArray();
    }

    @Override
    public LogEntry decode(ByteBuffer bytes) throws IOException {
        try {
            return LogEntry.parseFrom(bytes);
        } catch (IOException e) {
            applied.stop(e);
            throw e;
        }
    }

    @Override
    public LogEntry nothing() {
        return LogEntry.getDefaultInstance();
    }

    @Override
    public GroupStore.Applied apply(long term, long index, LogEntry entry) throws IOException {
        synchronized (applying) {
            delivered = index;
            NotAppliedException stalled = stall;
            if (stalled != null) {
                throw stalled;
            }
            try {
                GroupStore.Applied result = applyTo(store(), term, index, entry);
                hasPlaced = entry.hasPlacement();
                return result;
            } catch (NewerLogError e) {
                defect = "it cannot apply entry " + index + ": " + e.getMessage();
                throw stopApplying(e);
            } catch (IOException e) {
                throw stopApplying(e);
            } catch (RuntimeException | Error e) {
                if (!(e instanceof UncheckedIOException)) {
                    defect = "applying entry " + index + " of its log failed with " + e
                            + (e instanceof OutOfMemoryError
                                    ? "; give it a larger heap"
                                    : "; keep its directory, and report this error");
                }
                throw e;
            }
        }
    }

    /** Returns why an entry could not be applied, with a suggested action, unless the cause was the disk. */
    Optional<String> defect() {
        return Optional.ofNullable(defect);
    }

    /** Applies an entry for the first time since the start, with its effects outside the store. */
    GroupStore.Applied applyTo(GroupStore target, long term, long index, LogEntry entry) throws IOException {
        if (target.isDividedBy(entry)) {
            directories.divide(entry.getPlacement().getVersion(), target::copyTo);
        }
        GroupStore.Applied result = target.apply(term, index, entry);
        if (entry.getTakeChecksum()) {
            checksums.take(target, index);
        }
        return result;
    }

    /** Returns the exception that stalls the state machine if the store is damaged, and otherwise stops the member. */
    private IOException stopApplying(IOException failure) {
        IOException reason = failure;
        if (StoreIntegrity.of(store()).explains(failure)) {
            NotAppliedException stalled =
                    new NotAppliedException("this replica applies no entries until it has been repaired", failure);
            stall = stalled;
            reason = stalled;
        }
        applied.stop(reason);
        return reason;
    }

    @Override
    public void advance(long index) {
        synchronized (applying) {
            delivered = index;
            if (isStalled()) {
                return;
            }
            applied.advance(index);
            advanced.run();
        }
        if (hasPlaced) {
            hasPlaced = false;
            placed.run();
        }
    }

    @Override
    public synchronized LogPosition durable() {
        if (retainsLog) {
            return durable;
        }
        GroupStore current = store();
        GroupStore.Position latest = current.position();
        if (!latest.equals(passed.peekLast())) { // an idle store never flushes, so duplicates would accumulate
            passed.add(latest);
        }
        while (!passed.isEmpty() && current.hasInTables(passed.element())) {
            LogPosition reached = position(passed.remove().progress());
            durable = reached.equals(LogPosition.NONE) ? durable : reached;
        }
        return durable;
    }

    /** Returns the number of sampled positions that await a flush. For tests. */
    synchronized int pendingPositions() {
        return passed.size();
    }

    /** Returns the last result of {@link #durable}, without recomputing it. */
    LogPosition lastDurable() {
        return durable;
    }

    @Override
    public void flush() throws IOException {
        if (!retainsLog) { // otherwise the log would stay too long, and request one flush after another
            store().flush();
        }
    }

    @Override
    public synchronized long snapshotBytes() {
        return store().stats().value("table_size").orElseThrow();
    }

    @Override
    public LogPosition fetch(Peer from, long minIndex) throws IOException {
        try {
            return position(copy.fetch(source, Peers.node(from), minIndex));
        } catch (SnapshotWriteException e) {
            hasDiskFailed = true;
            throw e;
        }
    }

    @Override
    public void keepFetched() throws IOException {
        copy.keep();
    }

    /**
     * Returns whether writing a snapshot failed. A member that needs a snapshot writes nothing else, so only this
     * detects a failed disk.
     */
    boolean hasDiskFailed() {
        return hasDiskFailed;
    }

    /** Readers keep using the old store until the new one has replaced it. */
    @Override
    public LogPosition adopt() throws IOException {
        GroupStore fetched = Objects.requireNonNull(copy.take(), "nothing was fetched");
        GroupStore before = store();
        LogPosition position = use(fetched);
        discard(before);
        return position;
    }

    /** Closes and deletes a store that has been replaced. */
    void discard(GroupStore replaced) throws IOException {
        replaced.close();
        directories.removeOlderStores();
    }

    @Override
    public void close() throws IOException {
        try (copy) {
            closeStore();
        }
    }

    private synchronized void closeStore() throws IOException {
        applied.stop(new IOException("this node is stopping"));
        GroupStore open = store;
        if (open != null) {
            open.close();
        }
    }
}
