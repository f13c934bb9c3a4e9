package kvstore.cluster.group;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import kvstore.StoreOptions;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.StateDirectories;
import kvstore.cluster.v1.LogEntry;
import kvstore.cluster.v1.Progress;
import kvstore.consensus.LogPosition;
import kvstore.consensus.Peer;
import kvstore.consensus.StateMachine;
import org.jspecify.annotations.Nullable;

/**
 * The Raft state machine: applies log entries to a {@link GroupStore}, and installs snapshots fetched from other
 * members.
 *
 * <p>Log entries are no longer needed once the store has flushed them to SSTables.
 */
public final class StoreMachine implements StateMachine<LogEntry, GroupStore.Applied> {
    private final StateDirectories directories;
    private final StoreOptions options;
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

    /** @param source provides a snapshot when log entries that this member needs are no longer available */
    public StoreMachine(StateDirectories directories, StoreOptions options, StateSource source) {
        this.directories = directories;
        this.options = options;
        this.copy = new FetchedSnapshot(directories, options, source);
    }

    @Override
    public LogPosition open() throws IOException {
        directories.removeOthers();
        return use(GroupStore.open(directories.current(), options));
    }

    private LogPosition use(GroupStore opened) {
        LogPosition position = position(opened.progress());
        store = opened;
        passed.clear();
        durable = position;
        applied.advance(position.index());
        advanced.run();
        return position;
    }

    private static LogPosition position(Progress progress) {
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
        try {
            GroupStore current = store();
            if (current.isDividedBy(entry)) {
                directories.divide(entry.getPlacement().getVersion(), current::copyTo);
            }
            GroupStore.Applied result = current.apply(term, index, entry);
            if (entry.getTakeChecksum()) {
                checksums.take(current, index);
            }
            hasPlaced = entry.hasPlacement();
            return result;
        } catch (IOException e) {
            applied.stop(e);
            throw e;
        }
    }

    @Override
    public void advance(long index) {
        applied.advance(index);
        advanced.run();
        if (hasPlaced) {
            hasPlaced = false;
            placed.run();
        }
    }

    @Override
    public synchronized LogPosition durable() {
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
        store().flush();
    }

    @Override
    public synchronized long snapshotBytes() {
        return store().stats().value("table_size").orElseThrow();
    }

    @Override
    public LogPosition fetch(Peer from, long minIndex) throws IOException {
        try {
            return position(copy.fetch(Peers.node(from), minIndex));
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
    public synchronized LogPosition adopt() throws IOException {
        GroupStore fetched = Objects.requireNonNull(copy.take(), "nothing was fetched");
        GroupStore before = store();
        LogPosition position = use(fetched);
        before.close();
        directories.removeOlderStores();
        return position;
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
