package kvstore.map;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import kvstore.Cursor;
import kvstore.Durability;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Limits;
import kvstore.ReadSet;
import kvstore.StoreOptions;
import kvstore.StoreStats;
import kvstore.WriteBatch;
import kvstore.base.LeakDetector;
import kvstore.clock.Expiry;
import kvstore.codec.OperationCursor;
import kvstore.codec.Operations;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.directory.GuardedDirectory;
import kvstore.explain.Trace;
import kvstore.files.CheckpointDirectory;
import kvstore.files.Inventory;
import kvstore.files.InventoryFile;
import kvstore.internal.ExpiryClock;
import kvstore.internal.RangeDeletes;
import kvstore.internal.TransactionCounters;
import kvstore.internal.WriteBatchInternal;
import kvstore.io.Closing;
import kvstore.wal.CommitSteps;
import kvstore.wal.CommitValidator;
import kvstore.wal.Committer;
import kvstore.wal.FailureLatch;
import kvstore.wal.FirstLog;
import kvstore.wal.IntervalSync;
import kvstore.wal.LogWriter;
import kvstore.wal.ThreadBatch;
import kvstore.watch.StorePicture;
import org.jspecify.annotations.Nullable;

/**
 * A store that keeps all data in memory and logs every write.
 *
 * <p>On a write, the {@link Committer}'s leader appends the commit group to the log, fsyncs if the durability setting
 * requires it, applies the group to the map and publishes it to readers. Reads use only the map. The
 * {@link RewriteScheduler} bounds the size of the log.
 */
final class MapStore implements KeyValueStore, ExpiryClock, TransactionCounters.Owner {
    private final DataDirectory directory;
    private final StoreOptions options;
    private final VersionedMap map = new VersionedMap();
    private final FailureLatch latch = new FailureLatch();
    private final Committer committer = new Committer(latch, this::checkOpen, this::validateAndCommit);
    private final Committer.Target validGroups = this::commitGroup;
    private final OperationCursor cursor = new OperationCursor();
    private final LeakDetector leaks;
    private final Expiry expiry;
    private final CommitValidator validator;
    private final TransactionCounters transactions = new TransactionCounters();
    private final InventoryFile inventory;
    private final long tornTailBytes;
    private final @Nullable IntervalSync intervalSync;
    private final RewriteScheduler rewriter;

    /** Replaced only between commit groups. */
    private volatile LogWriter log;

    private volatile boolean closed;

    private MapStore(DataDirectory directory, StoreOptions options) throws IOException {
        this.directory = directory;
        this.options = options;
        this.leaks = new LeakDetector(directory.path());
        this.expiry = Expiry.open(directory, options.timeSource());
        this.validator = new CommitValidator(this, expiry);
        this.rewriter = new RewriteScheduler(directory, options, map, expiry, committer, latch, new Slot());
        MapRecovery recovery = MapRecovery.recover(directory, map, options.memtableBytes());
        this.log = recovery.log();
        this.inventory = recovery.inventory();
        this.tornTailBytes = recovery.tornTailBytes();
        try {
            this.intervalSync =
                    options.durability() == Durability.INTERVAL ? new IntervalSync(latch, () -> log.force()) : null;
        } catch (RuntimeException | Error e) { // thread creation can fail
            Closing.after(e, log);
            throw e;
        }
    }

    static MapStore open(Path path, StoreOptions options) throws IOException {
        DataDirectory directory = GuardedDirectory.open(path, MapEngine.NAME, options.disk(), FirstLog::createIn);
        try {
            return new MapStore(directory, options);
        } catch (IOException | RuntimeException | Error e) {
            Closing.after(e, directory);
            throw e;
        }
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        return get(key, null);
    }

    @Override
    public byte @Nullable [] get(byte[] key, @Nullable Trace trace) {
        byte[] stored = stored(key, trace);
        byte[] value = expiry.value(stored, trace);
        if (stored == null || value != null) {
            return value;
        }
        Entry renewed = findInSnapshot(key);
        return renewed == null ? null : renewed.value();
    }

    @Override
    public @Nullable Entry find(byte[] key) {
        byte[] stored = stored(key, null);
        Entry entry = expiry.now().entry(stored);
        return stored == null || entry != null ? entry : findInSnapshot(key);
    }

    /** Reads a key whose value has expired again, because it may have been renewed: see {@link Expiry#value}. */
    private @Nullable Entry findInSnapshot(byte[] key) {
        try (MapSnapshot snapshot = snapshot()) {
            return snapshot.find(key);
        }
    }

    private byte @Nullable [] stored(byte[] key, @Nullable Trace trace) {
        Limits.checkKey(key);
        checkOpen();
        MapSteps.begins(trace);
        return MapSteps.answer(map.newest(key), trace);
    }

    @Override
    public Cursor scan(KeyRange range) {
        return scan(range, null);
    }

    @Override
    public Cursor scanReverse(KeyRange range) {
        return scanReverse(range, null);
    }

    @Override
    public Cursor scan(KeyRange range, @Nullable Trace trace) {
        return MapSteps.cursor(openCursor(range, false), trace);
    }

    @Override
    public Cursor scanReverse(KeyRange range, @Nullable Trace trace) {
        return MapSteps.cursor(openCursor(range, true), trace);
    }

    @Override
    public void put(byte[] key, byte[] value) throws IOException {
        WriteBatch batch = ThreadBatch.empty();
        try {
            write(batch.put(key, value));
        } finally {
            batch.clear();
        }
    }

    @Override
    public void delete(byte[] key) throws IOException {
        WriteBatch batch = ThreadBatch.empty();
        try {
            write(batch.delete(key));
        } finally {
            batch.clear();
        }
    }

    @Override
    public void write(WriteBatch batch) throws IOException {
        write(batch, null);
    }

    @Override
    public void write(WriteBatch batch, @Nullable Trace trace) throws IOException {
        checkOpen();
        Operations operations = WriteBatchInternal.operations(batch);
        if (operations.hasRanges()) {
            RangeDeletes.write(this, this::snapshot, batch);
        } else if (operations.isExpiring()) {
            expiry.write(operations, () -> committer.commit(operations, trace));
        } else if (batch.size() > 0) {
            committer.commit(operations, trace);
        }
        if (batch.size() > 0) {
            CommitSteps.unforced(trace, options.durability());
        }
    }

    @Override
    public void writeIf(ReadSet reads, WriteBatch batch) throws IOException {
        if (WriteBatchInternal.hasRanges(batch)) {
            RangeDeletes.writeIf(this, reads, batch);
        } else {
            validator.writeIf(reads, batch, () -> reads.snapshot() instanceof MapSnapshot own && own.isLatestOf(map));
        }
    }

    @Override
    public MapSnapshot snapshot() {
        checkOpen();
        return new MapSnapshot(map, expiry::now, this::checkOpen, leaks);
    }

    @Override
    public void sync() throws IOException {
        checkOpen();
        if (options.durability() == Durability.NONE) {
            flush();
            return;
        }
        latch.check();
        try {
            directory.check(); // even if there is nothing left to fsync
            log.force();
            latch.check(); // force() can be a no-op on a log that was closed after a failure
        } catch (Throwable e) {
            latch.fail(e);
            throw e;
        }
    }

    @Override
    public void flush() throws IOException {
        checkOpen();
        if (options.durability() != Durability.NONE) {
            sync(); // this engine stores its data only in the log
        } else {
            committer.exclusively(this::writeUnlogged);
        }
    }

    @Override
    public void checkpoint(Path target) throws IOException {
        checkOpen();
        CheckpointDirectory copy = CheckpointDirectory.create(target, directory);
        long moment = map.pin();
        try {
            copy.fill(MapEngine.NAME, path -> {
                InventoryFile.write(path, directory.disk(), new Inventory(moment, List.of()));
                DataDirectory.publish(
                        path,
                        directory.disk(),
                        FileNames.LOG,
                        file -> LiveLog.write(file, FirstLog.NUMBER, map, moment)
                                .mark());
            });
        } finally {
            map.unpin(moment);
        }
    }

    @Override
    public Instant time() {
        checkOpen();
        return expiry.time();
    }

    @Override
    public Duration clockLag() {
        checkOpen();
        return expiry.lag();
    }

    @Override
    public Instant monotonicTime() {
        checkOpen();
        return expiry.monotonicTime();
    }

    @Override
    public Runnable holdExpiry(long steadyMillis) {
        return expiry.hold(steadyMillis);
    }

    @Override
    public TransactionCounters transactionCounters() {
        return transactions;
    }

    @Override
    public StoreStats stats() {
        checkOpen();
        StoreStats stats = StoreStats.of(map.memoryBytes(), 0)
                .with("entries", map.liveEntries(), "entries")
                .with("payload_size", map.livePayloadBytes(), "bytes")
                .with("log_size", log.size(), "bytes")
                .with("log_rewrites", rewriter.rewrites(), "times")
                .with("torn_tail", tornTailBytes, "bytes")
                .with("batches", committer.batches(), "batches")
                .with("commit_groups", committer.groups(), "groups")
                .with("open_views", map.pinned(), "snapshots and cursors")
                .with("background_work", rewriter.isBusy() ? 1 : 0, "(1: yes)")
                .with("writes_stopped", latch.failed() ? 1 : 0, "(1: yes)");
        return transactions.addTo(stats);
    }

    @Override
    public StorePicture picture() {
        checkOpen();
        LogWriter current = log;
        return new StorePicture(
                current.picture(),
                List.of(new StorePicture.MemtablePart(current.number(), map.liveEntries(), map.memoryBytes(), 0)),
                List.of());
    }

    @Override
    public synchronized void close() throws IOException {
        if (closed) {
            return;
        }
        rewriter.close();
        try {
            committer.exclusively(this::closeLog);
        } finally {
            if (closed) { // false if closeLog could not start (out of memory); the store is then unchanged
                expiry.close();
                directory.close();
            }
        }
        checkDurable();
    }

    private void validateAndCommit(List<Operations> group, @Nullable Trace trace) throws IOException {
        validator.commit(group, trace, validGroups);
    }

    /** Called only by the group commit leader. */
    void commitGroup(List<Operations> group, @Nullable Trace trace) throws IOException {
        long first = map.visibleSequence() + 1;
        if (options.durability() != Durability.NONE) {
            for (Operations batch : group) {
                log.append(batch);
            }
            log.write(trace);
            if (options.durability() == Durability.SYNC) {
                log.force(trace);
            }
        }
        long next = first;
        for (Operations batch : group) {
            map.apply(next, cursor.reset(batch));
            next += batch.count();
        }
        map.publish(next - 1);
        MapSteps.applied(trace, next - first);
        rewriter.beginIfMostlyDead();
    }

    /** Gives the {@link RewriteScheduler} access to the current log. */
    private final class Slot implements LogRewrite.LogSlot {
        @Override
        public LogWriter log() {
            return log;
        }

        @Override
        public void replaceLog(LogWriter fresh) throws IOException {
            LogWriter old = log;
            log = fresh;
            old.close();
        }
    }

    /** Persists unlogged writes by replacing the log with the map's current contents. */
    private void writeUnlogged() throws IOException {
        checkOpen();
        latch.check();
        try {
            LogWriter old = log;
            long number = old.number() + 1;
            if (map.visibleSequence() + 1 != old.nextSequence()) {
                MapRecovery.rewriteLog(directory, map, number);
                log = MapRecovery.resumeFresh(directory, map, number);
                old.close();
            }
        } catch (Throwable e) {
            latch.fail(e);
            throw e;
        }
    }

    private void closeLog() throws IOException {
        if (closed) {
            return;
        }
        if (intervalSync != null) {
            intervalSync.close();
        }
        try {
            if (!latch.failed()) {
                if (options.durability() == Durability.NONE) {
                    writeUnlogged();
                }
                log.mark();
                inventory.reachedIfPossible(log.nextSequence() - 1);
            }
        } finally {
            closed = true;
            log.close();
        }
    }

    /** Throws after a failure, because writes acknowledged without an fsync may then not be durable. */
    private void checkDurable() throws IOException {
        if (options.durability() != Durability.SYNC) {
            latch.check();
        }
    }

    private Cursor openCursor(KeyRange range, boolean descending) {
        Objects.requireNonNull(range, "range");
        checkOpen();
        MapReadPoint point = MapReadPoint.capture(map, expiry::now);
        return new MapCursor(
                map.chains(range, descending).entrySet().iterator(),
                point.sequence(),
                point.time(),
                this::checkOpen,
                new SequencePin(map, point.sequence(), leaks));
    }

    private void checkOpen() {
        if (closed) {
            throw new IllegalStateException("the store is closed: directory=" + directory.path());
        }
    }
}
