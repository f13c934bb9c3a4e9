package kvstore.lsm;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kvstore.Durability;
import kvstore.StoreOptions;
import kvstore.StoreStats;
import kvstore.WriteBatch;
import kvstore.codec.Deadline;
import kvstore.codec.OperationCursor;
import kvstore.codec.Operations;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.explain.Trace;
import kvstore.internal.WriteBatchInternal;
import kvstore.memtable.Memtable;
import kvstore.wal.CommitSteps;
import kvstore.wal.CommitValidator;
import kvstore.wal.Committer;
import kvstore.wal.FailureLatch;
import kvstore.wal.IntervalSync;
import kvstore.wal.LogWriter;
import org.jspecify.annotations.Nullable;

/**
 * The write path of an LSM store. The {@link Committer}'s leader ensures that the memtable has space (see {@link
 * #makeRoom}), appends the commit group to the log, fsyncs if the durability setting requires it, applies the group to
 * the active memtable and publishes it to readers. A full memtable is frozen together with its log, and the {@link
 * Flusher} writes it to a table.
 *
 * <p>This class alone determines the order in which a write becomes durable and visible. Readers use only {@link
 * #visibleSequence()} and the check that the store is open.
 *
 * <p>Invariants:
 *
 * <ol>
 *   <li>An operation is written to the log before it becomes visible, unless there is no log ({@link Durability#NONE}).
 *   <li>Every sequence number in a frozen memtable is smaller than every one in the active memtable.
 *   <li>Only the leader changes the log, the active memtable, {@link #visibleSequence} and {@link #closed}.
 * </ol>
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class WritePath {
    /** Space for the index of a table, the manifest edit and the new log. */
    private static final long MIN_FLUSH_MARGIN_BYTES = 64 << 10;

    private final DataDirectory directory;
    private final StoreOptions options;
    private final TableLayer tables;
    private final CurrentView view;
    private final CommitValidator validator;
    private final FailureLatch latch = new FailureLatch();
    private final Committer committer = new Committer(latch, this::checkOpen, new Groups());
    private final OperationCursor operation = new OperationCursor();
    private final DeletedRuns deletedRuns = new DeletedRuns();
    private final FlushRequests requests;
    private final MemtableLimit room;
    private final Flusher flusher;
    private final Throttle throttle;
    private final LsmStats stats;
    private final @Nullable IntervalSync intervalSync;

    private volatile LogWriter log;
    private volatile long visibleSequence;
    private volatile boolean closed;

    /** @param log the log, ready for appends; the view holds all earlier operations */
    WritePath(
            DataDirectory directory,
            StoreOptions options,
            TableLayer tables,
            CurrentView view,
            CommitValidator validator,
            LogWriter log) {
        this.directory = directory;
        this.options = options;
        this.tables = tables;
        this.view = view;
        this.validator = validator;
        this.log = log;
        this.visibleSequence = log.nextSequence() - 1;
        this.requests = new FlushRequests(
                latch, committer::requestDeferredTask, view.peek().flushedOperation());
        this.room = new MemtableLimit(options, this::freeMemorySoon, view::pinnedBytes);
        this.flusher = new Flusher(directory, view, tables, latch, requests, room, options);
        this.throttle = new Throttle(flusher, tables, options.listener());
        this.stats = new LsmStats(committer, latch, flusher, throttle, tables);
        this.intervalSync =
                options.durability() == Durability.INTERVAL ? new IntervalSync(latch, this::forceLogs) : null;
    }

    /** Starts the flusher, which fails if no thread can be created. */
    void start() {
        view.whenUnpinned(() -> room.changed(view.peek()));
        room.changed(view.peek());
        flusher.start();
    }

    /** Cleans up after a failed start. Leaves the log open. */
    void giveUp() {
        if (intervalSync != null) {
            intervalSync.close();
        }
        flusher.close();
        room.close();
    }

    /** Blocks until the batch is visible and has the configured durability. */
    void write(WriteBatch batch, @Nullable Trace trace) throws IOException {
        checkOpen();
        if (batch.size() > 0) {
            committer.commit(WriteBatchInternal.operations(batch), trace);
            CommitSteps.unforced(trace, options.durability());
        }
    }

    /**
     * Like {@link #write}, but returns {@code false} and changes nothing if it would have to wait for a flush or
     * compaction.
     */
    boolean tryWrite(WriteBatch batch) throws IOException {
        checkOpen();
        return batch.size() == 0 || committer.tryCommit(WriteBatchInternal.operations(batch));
    }

    /** Returns whether a write can proceed without waiting for a flush or compaction. */
    boolean isReady() {
        return throttle.isReady(view.peek(), room.limitBytes());
    }

    /** Callbacks from the {@link Committer}. */
    private final class Groups implements Committer.Target {
        private final Committer.Target validGroups = WritePath.this::commitGroup;

        @Override
        public void commit(List<Operations> group, @Nullable Trace trace) throws IOException {
            validator.commit(group, trace, validGroups);
        }

        @Override
        public boolean isReady() {
            return WritePath.this.isReady();
        }

        @Override
        public void awaitReady(@Nullable Deadline deadline) throws IOException {
            throttle.awaitReady(view, room, deadline);
        }

        @Override
        public void runDeferredTask() {
            freezeForRequests();
        }
    }

    /** Logs the group, applies it to the memtable and publishes it. Leader only. */
    private void commitGroup(List<Operations> group, @Nullable Trace trace) throws IOException {
        makeRoom(group, trace);
        upgradeFormat(group);
        deletedRuns.writing(group, visibleSequence);
        if (options.durability() != Durability.NONE) {
            for (Operations batch : group) {
                log.append(batch);
            }
            log.write(trace);
            if (options.durability() == Durability.SYNC) {
                log.force(trace);
            }
        }
        Memtable active = view.peek().active();
        long next = visibleSequence + 1;
        for (Operations batch : group) {
            LsmRecovery.apply(active, next, operation.reset(batch));
            next += batch.count();
        }
        operation.release();
        visibleSequence = next - 1;
        room.grown(view.peek());
        WriteSteps.applied(trace, active, options.memtableBytes());
    }

    /** Durably upgrades the directory's format before the first range deletion is logged. */
    private void upgradeFormat(List<Operations> group) throws IOException {
        for (int i = 0; i < group.size(); i++) {
            if (group.get(i).hasRanges() && !directory.mayHaveRangeTombstones()) {
                directory.allowRangeTombstones();
            }
        }
    }

    /**
     * Ensures that the active memtable is not full. Delays the group if flushes are behind, and blocks it if all
     * memtables are full. Memory is thus bounded by the active memtable, {@link Throttle#MAX_FROZEN} frozen memtables
     * and one group.
     */
    private void makeRoom(List<Operations> group, @Nullable Trace trace) throws IOException {
        long bytes = 0;
        for (Operations batch : group) {
            bytes += batch.byteSize();
        }
        ReadView current = view.peek();
        throttle.slow(current.frozen().size(), bytes);
        if (current.active().usedBytes() >= room.limitBytes()) {
            freezeActive();
        }
        WriteSteps.room(trace, current, view.peek());
    }

    /**
     * Seals the log under its number, starts the next log, and freezes the active memtable for the flusher.
     *
     * @return the number of the newest frozen memtable, or -1 if there is nothing to flush
     */
    private long freezeActive() throws IOException {
        checkOpen();
        latch.check();
        ReadView current = view.peek();
        if (current.active().isEmpty()) {
            return log.number() - 1;
        }
        if (current.frozen().size() >= Throttle.MAX_FROZEN) {
            throttle.hold(null);
        }
        try {
            LogWriter sealed = log;
            LogWriter fresh = beginNextLog(sealed);
            String name = tables.needsLogs() ? FileNames.sealedLog(sealed.number()) : FileNames.LOG;
            FrozenMemtable full = new FrozenMemtable(current.active(), sealed, name, visibleSequence);
            options.listener().happened(full.event()); // first: the flusher can start once the view is replaced
            view.replace(before -> before.withFrozen(full, tables.newMemtable()));
            log = fresh; // last: forceLogs must find the sealed log in the view once it sees the new log
            room.changed(view.peek());
            flusher.wake();
            return sealed.number();
        } catch (Throwable e) {
            latch.fail(e);
            throw e;
        }
    }

    /**
     * Rotates the log. If logs are not needed, only the log number advances, and an existing log keeps its name until
     * its memtable is flushed.
     */
    private LogWriter beginNextLog(LogWriter full) throws IOException {
        if (!tables.needsLogs()) {
            return LogWriter.none(full.number() + 1, visibleSequence + 1);
        }
        directory.rename(FileNames.LOG, FileNames.sealedLog(full.number()));
        return LogWriter.create(directory, FileNames.LOG, full.number() + 1, visibleSequence + 1, full.syncedTo());
    }

    /** Makes all acknowledged writes durable. */
    void sync() throws IOException {
        checkOpen();
        if (options.durability() == Durability.NONE) {
            flush();
            return;
        }
        latch.check();
        try {
            directory.check(); // even if there is nothing left to fsync
            forceLogs();
            latch.check(); // force() can be a no-op on a log that was closed after a failure
        } catch (Throwable e) {
            latch.fail(e);
            throw e;
        }
    }

    /** Fsyncs the logs oldest first, so that no log records an operation as durable before it is. */
    private void forceLogs() throws IOException {
        LogWriter newest = log;
        List<FrozenMemtable> frozen = view.peek().frozen();
        for (int i = frozen.size() - 1; i >= 0; i--) {
            frozen.get(i).log().force();
        }
        newest.force();
    }

    /** Blocks until all earlier writes are in tables. */
    void flush() throws IOException {
        checkOpen();
        long[] last = new long[1];
        committer.exclusively(() -> last[0] = freezeActive());
        flusher.awaitFlushed(last[0]);
    }

    /** Returns, without blocking, a future that completes when all earlier writes are in tables. */
    CompletableFuture<Long> flushAsync() {
        checkOpen();
        return requests.add(visibleSequence);
    }

    /**
     * Freezes the active memtable if a request needs it. At the limit of frozen memtables, the flusher retries after
     * its next flush.
     */
    private void freezeForRequests() {
        ReadView current = view.peek();
        if (current.frozen().size() < Throttle.MAX_FROZEN && requests.takeNeed(current.frozenOperation())) {
            try {
                freezeActive();
            } catch (Throwable e) {
                // The latch is tripped or the store is closed. The flusher will stop and fail the pending requests.
                flusher.wake();
            }
        }
    }

    /** Called on another store's thread, so the freeze is delegated to this store's flusher. */
    private void freeMemorySoon() {
        requests.needMemory();
        flusher.wake();
    }

    /** See {@link TableLayer.StoreCallbacks#flushBeyond}. */
    void flushBeyond(long bytes) throws IOException {
        ReadView current = view.peek();
        long averageEntryBytes =
                current.tables().bytes() / Math.max(1, current.tables().entries());
        long shadowedBytes = current.active().deletedRanges(Long.MAX_VALUE).isEmpty()
                ? current.active().versions() * averageEntryBytes
                : Long.MAX_VALUE;
        if (Math.max(current.active().usedBytes(), shadowedBytes) < bytes || latch.failed() || !fitsOnDisk(current)) {
            return;
        }
        long[] last = {-1};
        committer.exclusively(() -> {
            if (!closed && !latch.failed()) {
                last[0] = freezeActive();
            }
        });
        flusher.awaitFlushed(last[0]);
    }

    /** Returns whether the tables of all memtables fit, even uncompressed. True if the free space is unknown. */
    private boolean fitsOnDisk(ReadView current) throws IOException {
        long bytes = current.active().usedBytes()
                + current.frozen().stream()
                        .mapToLong(full -> full.memtable().usedBytes())
                        .sum();
        long needed = bytes + Math.max(bytes / 4, MIN_FLUSH_MARGIN_BYTES);
        return options.disk()
                .space(directory.path())
                .map(space -> space.freeBytes() >= needed)
                .orElse(true);
    }

    /** Returns the sequence number of the last visible operation. {@link LsmReadPoint} pairs it with a view. */
    long visibleSequence() {
        return visibleSequence;
    }

    DeletedRuns deletedRuns() {
        return deletedRuns;
    }

    /** Returns the active log. */
    LogWriter log() {
        return log;
    }

    /** @param tornTailBytes the number of bytes discarded from the logs during recovery */
    StoreStats stats(long tornTailBytes) {
        return stats.at(view, options, log.size(), tornTailBytes);
    }

    /** Throws if the store is closed. Readers call this too, because reads and writes stop at the same moment. */
    void checkOpen() {
        if (closed) {
            throw new IllegalStateException("the store is closed: directory=" + directory.path());
        }
    }

    boolean isClosed() {
        return closed;
    }

    /** Rejects all further operations. The remaining flushes and fsyncs are left to {@link #closeLogs}. */
    void close() throws IOException {
        committer.exclusively(this::refuseWrites);
    }

    private void refuseWrites() throws IOException {
        try {
            if (options.durability() == Durability.NONE && !latch.failed()) {
                freezeActive();
            }
        } finally {
            closed = true;
        }
    }

    /** Flushes the frozen memtables if possible, and closes the logs. */
    void closeLogs() throws IOException {
        flusher.close();
        room.close();
        if (intervalSync != null) {
            intervalSync.close();
        }
        try {
            if (!latch.failed()) {
                log.mark();
                tables.closing(log.nextSequence() - 1);
            }
        } finally {
            closeAll(log, view.peek().frozen());
        }
        checkDurable();
    }

    /** Closes the active log and the logs left by a failed flush, continuing if one of them fails to close. */
    private static void closeAll(LogWriter active, List<FrozenMemtable> frozen) throws IOException {
        try (active) {
            if (!frozen.isEmpty()) {
                closeAll(frozen.get(0).log(), frozen.subList(1, frozen.size()));
            }
        }
    }

    /** Throws after a failure, because writes acknowledged without an fsync may then not be durable. */
    private void checkDurable() throws IOException {
        if (options.durability() != Durability.SYNC) {
            latch.check();
        }
    }
}
