package kvstore.lsm;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import kvstore.CheckpointMode;
import kvstore.Cursor;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.Limits;
import kvstore.LocalStore;
import kvstore.ReadSet;
import kvstore.Snapshot;
import kvstore.StoreOptions;
import kvstore.StoreStats;
import kvstore.VerifyReport;
import kvstore.WriteBatch;
import kvstore.base.LeakDetector;
import kvstore.clock.Expiry;
import kvstore.clock.ReadTime;
import kvstore.codec.Operations;
import kvstore.directory.DataDirectory;
import kvstore.directory.ExistingDirectory;
import kvstore.directory.GuardedDirectory;
import kvstore.explain.Trace;
import kvstore.files.CheckpointDirectory;
import kvstore.internal.ExpiryClock;
import kvstore.internal.OptionalFlush;
import kvstore.internal.RangeDeletes;
import kvstore.internal.ResourcePool;
import kvstore.internal.TransactionCounters;
import kvstore.internal.WriteBatchInternal;
import kvstore.io.Closing;
import kvstore.wal.CommitValidator;
import kvstore.wal.ThreadBatch;
import kvstore.watch.StorePicture;
import org.jspecify.annotations.Nullable;

/**
 * A log-structured merge tree: a write-ahead log, memtables and a {@link TableLayer}. This class opens, reads and
 * closes the store; {@link WritePath} handles writes.
 *
 * <p>A read searches the active memtable, the frozen memtables and the tables, newest first (see {@link ReadView}).
 *
 * @see kvstore.simple.lsm.SimpleLsm the simple version, to read first
 */
public final class LsmStore
        implements LocalStore, ExpiryClock, OptionalFlush, RangeDeletes.Tombstones, TransactionCounters.Owner {
    private final DataDirectory directory;
    private final StoreOptions options;
    private final TableLayout layout;
    private final Expiry expiry;
    private final CurrentView view;
    private final TableLayer tables;
    private final CommitValidator validator;
    private final TransactionCounters transactions = new TransactionCounters();
    private final WritePath writes;
    private final long tornTailBytes;

    private LsmStore(
            DataDirectory directory,
            StoreOptions options,
            TableLayout layout,
            Expiry expiry,
            TableLayer tables,
            LsmRecovery.Recovered recovered) {
        this.directory = directory;
        this.options = options;
        this.layout = layout;
        this.expiry = expiry;
        this.tables = tables;
        this.view = new CurrentView(
                new ReadView(recovered.active(), List.of(), tables.tables(), recovered.flushedOperation()),
                new LeakDetector(directory.path()));
        this.validator = new CommitValidator(this, expiry);
        this.writes = new WritePath(directory, options, tables, view, validator, recovered.log());
        this.tornTailBytes = recovered.tornTailBytes();
    }

    /** Opens the store in a directory with the given table layout, creating the store if necessary. */
    public static LsmStore open(Path path, StoreOptions options, TableLayout layout) throws IOException {
        ResourcePool.of(options).ifPresent(ResourcePool::retain);
        try {
            return openAlone(path, options, layout);
        } catch (IOException | RuntimeException | Error e) {
            ResourcePool.of(options).ifPresent(ResourcePool::release);
            throw e;
        }
    }

    private static LsmStore openAlone(Path path, StoreOptions options, TableLayout layout) throws IOException {
        DataDirectory directory = GuardedDirectory.open(
                path, layout.engine(), options.disk(), created -> layout.create(created, options));
        try {
            return open(directory, options, layout);
        } catch (IOException | RuntimeException | Error e) {
            Closing.after(e, directory);
            throw e;
        }
    }

    private static LsmStore open(DataDirectory directory, StoreOptions options, TableLayout layout) throws IOException {
        Expiry expiry = Expiry.open(directory, options.timeSource());
        TableLayer tables = layout.open(directory, options);
        try {
            return begin(directory, options, layout, expiry, tables, LsmRecovery.recover(directory, tables));
        } catch (IOException | RuntimeException | Error e) {
            Closing.after(e, tables);
            throw e;
        }
    }

    /** Starts the background work, and cleans up if that fails, for example because no thread can be created. */
    private static LsmStore begin(
            DataDirectory directory,
            StoreOptions options,
            TableLayout layout,
            Expiry expiry,
            TableLayer tables,
            LsmRecovery.Recovered recovered) {
        LsmStore store = null;
        try {
            store = new LsmStore(directory, options, layout, expiry, tables, recovered);
            store.writes.start();
            store.beginWork();
            return store;
        } catch (RuntimeException | Error e) {
            if (store != null) {
                store.giveUp();
            }
            Closing.after(e, recovered.log());
            throw e;
        }
    }

    private void beginWork() {
        tables.beginWork(new TableLayer.StoreCallbacks() {
            @Override
            public void publish(TableSet merged) {
                view.replace(current -> current.withTables(merged));
            }

            @Override
            public void flushBeyond(long bytes) throws IOException {
                writes.flushBeyond(bytes);
            }

            @Override
            public ReadTime now() {
                return expiry.now();
            }
        });
    }

    /** Cleans up after a failed start. */
    private void giveUp() {
        writes.giveUp();
        view.close();
    }

    /** Verifies every byte of a store directory; see {@link kvstore.StorageEngine#verify}. */
    public static VerifyReport verify(Path path, StoreOptions options, TableLayout layout) throws IOException {
        try (DataDirectory directory = ExistingDirectory.open(path, layout.engine(), options.disk())) {
            return new LsmVerifier(directory, options, layout).verify();
        }
    }

    @Override
    public byte @Nullable [] get(byte[] key) throws IOException {
        return get(key, null);
    }

    @Override
    public byte @Nullable [] get(byte[] key, @Nullable Trace trace) throws IOException {
        byte[] stored = stored(key, trace);
        byte[] value = expiry.value(stored, trace);
        if (stored == null || value != null) {
            return value;
        }
        Entry renewed = findInSnapshot(key);
        return renewed == null ? null : renewed.value();
    }

    @Override
    public @Nullable Entry find(byte[] key) throws IOException {
        byte[] stored = stored(key, null);
        Entry entry = expiry.now().entry(stored);
        return stored == null || entry != null ? entry : findInSnapshot(key);
    }

    /** Reads a key whose value has expired again, because it may have been renewed: see {@link Expiry#value}. */
    private @Nullable Entry findInSnapshot(byte[] key) throws IOException {
        try (Snapshot snapshot = snapshot()) {
            return snapshot.find(key);
        }
    }

    /**
     * Returns the value that a key had at some instant during the call. This needs no {@link LsmReadPoint}: if the memtable
     * is switched after the view is acquired, the result is the value at the switch, and the sequence number is not kept.
     */
    private byte @Nullable [] stored(byte[] key, @Nullable Trace trace) throws IOException {
        Limits.checkKey(key);
        writes.checkOpen();
        if (trace != null) {
            trace.resume();
        }
        ReadView current = view.acquire();
        try {
            return current.get(key, writes.visibleSequence(), trace);
        } finally {
            current.release();
        }
    }

    @Override
    public Cursor scan(KeyRange range) {
        return openCursor(range, false, null);
    }

    @Override
    public Cursor scanReverse(KeyRange range) {
        return openCursor(range, true, null);
    }

    @Override
    public Cursor scan(KeyRange range, @Nullable Trace trace) {
        return openCursor(range, false, trace);
    }

    @Override
    public Cursor scanReverse(KeyRange range, @Nullable Trace trace) {
        return openCursor(range, true, trace);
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
    public void deleteRange(KeyRange range) throws IOException {
        if (tables.supportsRanges()) {
            write(new WriteBatch().deleteRange(range));
        } else {
            LocalStore.super.deleteRange(range);
        }
    }

    @Override
    public boolean hasRangeTombstones() {
        return tables.supportsRanges();
    }

    private boolean needsPointDeletes(WriteBatch batch) {
        return WriteBatchInternal.hasRanges(batch) && !tables.supportsRanges();
    }

    @Override
    public void write(WriteBatch batch) throws IOException {
        write(batch, null);
    }

    @Override
    public void write(WriteBatch batch, @Nullable Trace trace) throws IOException {
        Operations operations = WriteBatchInternal.operations(batch);
        if (needsPointDeletes(batch)) {
            RangeDeletes.write(this, this::snapshot, batch);
        } else if (operations.isExpiring()) {
            writes.checkOpen();
            expiry.write(operations, () -> writes.write(batch, trace));
        } else {
            writes.write(batch, trace);
        }
    }

    @Override
    public void writeIf(ReadSet reads, WriteBatch batch) throws IOException {
        if (needsPointDeletes(batch)) {
            RangeDeletes.writeIf(this, reads, batch);
        } else {
            validator.writeIf(
                    reads, batch, () -> reads.snapshot() instanceof LsmSnapshot own && own.isLatestOf(writes));
        }
    }

    @Override
    public boolean tryWrite(WriteBatch batch) throws IOException {
        if (needsPointDeletes(batch)) {
            if (isBehind()) {
                return false;
            }
            write(batch); // a transaction, which waits only if another writer fills the last memtable meanwhile
            return true;
        }
        Operations operations = WriteBatchInternal.operations(batch);
        if (!operations.isExpiring()) {
            return writes.tryWrite(batch);
        }
        writes.checkOpen();
        boolean[] written = new boolean[1];
        expiry.write(operations, () -> written[0] = writes.tryWrite(batch));
        return written[0];
    }

    @Override
    public boolean isBehind() {
        writes.checkOpen();
        return !writes.isReady();
    }

    @Override
    public long lastOperation() {
        writes.checkOpen();
        return writes.visibleSequence();
    }

    @Override
    public long flushedOperation() {
        writes.checkOpen();
        return view.peek().flushedOperation();
    }

    @Override
    public Snapshot snapshot() {
        writes.checkOpen();
        return new LsmSnapshot(LsmReadPoint.capture(view, writes, expiry), writes);
    }

    @Override
    public void sync() throws IOException {
        writes.sync();
    }

    @Override
    public void flush() throws IOException {
        writes.flush();
    }

    @Override
    public void flushBeyond(long bytes) throws IOException {
        writes.flushBeyond(bytes);
    }

    @Override
    public CompletableFuture<Long> flushAsync() {
        return writes.flushAsync();
    }

    @Override
    public void checkpoint(Path target) throws IOException {
        checkpoint(target, CheckpointMode.COPY);
    }

    @Override
    public void checkpoint(Path target, CheckpointMode mode) throws IOException {
        exactCheckpoint(target, mode);
    }

    @Override
    public long exactCheckpoint(Path target, CheckpointMode mode) throws IOException {
        writes.checkOpen();
        Objects.requireNonNull(mode, "mode");
        CheckpointDirectory copy = CheckpointDirectory.create(target, directory);
        flush();
        ReadView current = view.acquire();
        try {
            long last = current.flushedOperation(); // later writes may be in memory, and are not copied
            copy.fill(layout.engine(), path -> Checkpoint.write(directory, tables, current.tables(), last, mode, path));
            return last;
        } finally {
            current.release();
        }
    }

    @Override
    public void compact(KeyRange range) throws IOException {
        Objects.requireNonNull(range, "range");
        if (!tables.compacts()) {
            throw new UnsupportedOperationException("this engine does not compact: engine=" + layout.engine());
        }
        flush();
        tables.compact(range);
    }

    @Override
    public Instant time() {
        writes.checkOpen();
        return expiry.time();
    }

    @Override
    public Duration clockLag() {
        writes.checkOpen();
        return expiry.lag();
    }

    @Override
    public Instant monotonicTime() {
        writes.checkOpen();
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
        writes.checkOpen();
        return transactions.addTo(writes.stats(tornTailBytes));
    }

    @Override
    public StorePicture picture() {
        writes.checkOpen();
        ReadView current = view.acquire();
        try {
            return current.picture(writes.log(), options.memtableBytes());
        } finally {
            current.release();
        }
    }

    @Override
    public synchronized void close() throws IOException {
        if (writes.isClosed()) {
            return;
        }
        try {
            writes.close();
        } finally {
            if (writes.isClosed()) { // otherwise the close could not start (out of memory), and nothing changed
                releaseResources();
            }
        }
    }

    /** Releases all resources. The directory is closed last, once no thread of this store can write to it. */
    private void releaseResources() throws IOException {
        try (directory;
                expiry;
                tables) {
            tables.endWork();
            writes.closeLogs();
        } finally {
            view.close();
            ResourcePool.of(options).ifPresent(ResourcePool::release);
        }
    }

    private Cursor openCursor(KeyRange range, boolean descending, @Nullable Trace trace) {
        Objects.requireNonNull(range, "range");
        writes.checkOpen();
        return LsmCursor.open(LsmReadPoint.capture(view, writes, expiry), range, descending, writes, trace);
    }
}
