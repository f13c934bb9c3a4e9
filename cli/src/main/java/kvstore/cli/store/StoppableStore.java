package kvstore.cli.store;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.logging.Level;
import java.util.logging.Logger;
import kvstore.CheckpointMode;
import kvstore.Cursor;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.ReadSet;
import kvstore.Snapshot;
import kvstore.StoreTransaction;
import kvstore.WriteBatch;
import kvstore.explain.Trace;
import kvstore.internal.RangeDeletes;
import kvstore.io.internal.BackgroundThreads;
import org.jspecify.annotations.Nullable;

/**
 * A store whose calls throw an {@link InterruptedIOException} once a {@link StopRequest} was made, so that Ctrl-C ends
 * a command and not the shell.
 *
 * <p>Scans stop before the next entry, and no further write begins. An engine cannot stop in the middle of a flush, a
 * compaction or a checkpoint: that work continues in the background, and only the waiting ends. {@link #close} waits
 * for checkpoints.
 */
public final class StoppableStore extends TransparentStore {
    private static final Logger LOG = Logger.getLogger(StoppableStore.class.getName());

    private static final String WORK_GOES_ON = "the work continues in the background";

    private final StopRequest stop;
    private final boolean rangeTombstones;
    private final Executor threads = BackgroundThreads.named("kv-command");
    private final List<CompletableFuture<Void>> copies = new CopyOnWriteArrayList<>();

    public StoppableStore(KeyValueStore store, StopRequest stop) {
        this(store, stop, true);
    }

    /** @param rangeTombstones whether the store deletes a range in constant time, so that there is nothing to stop */
    public StoppableStore(KeyValueStore store, StopRequest stop, boolean rangeTombstones) {
        super(store);
        this.stop = stop;
        this.rangeTombstones = rangeTombstones;
    }

    private interface Call {
        void run() throws IOException;
    }

    @Override
    public byte @Nullable [] get(byte[] key, @Nullable Trace trace) throws IOException {
        stop.check();
        return super.get(key, trace);
    }

    @Override
    public void put(byte[] key, byte[] value) throws IOException {
        stop.check();
        super.put(key, value);
    }

    @Override
    public void delete(byte[] key) throws IOException {
        stop.check();
        super.delete(key);
    }

    @Override
    public void write(WriteBatch batch, @Nullable Trace trace) throws IOException {
        stop.check();
        super.write(batch, trace);
    }

    @Override
    public void writeIf(ReadSet reads, WriteBatch batch) throws IOException {
        stop.check();
        super.writeIf(reads, batch);
    }

    @Override
    public void deleteRange(KeyRange range) throws IOException {
        stop.check();
        if (rangeTombstones) {
            super.deleteRange(range);
        } else {
            RangeDeletes.deleteInBatches(this, range, store::write); // this store's cursor stops between keys
        }
    }

    @Override
    public StoreTransaction beginTransaction(Duration timeout) throws IOException {
        stop.check();
        return new StoppableTransaction(super.beginTransaction(timeout), stop);
    }

    @Override
    public Cursor scan(KeyRange range) throws IOException {
        return new StoppableCursor(super.scan(range), stop);
    }

    @Override
    public Cursor scan(KeyRange range, @Nullable Trace trace) throws IOException {
        return new StoppableCursor(super.scan(range, trace), stop);
    }

    @Override
    public Cursor scanReverse(KeyRange range) throws IOException {
        return new StoppableCursor(super.scanReverse(range), stop);
    }

    @Override
    public Cursor scanReverse(KeyRange range, @Nullable Trace trace) throws IOException {
        return new StoppableCursor(super.scanReverse(range, trace), stop);
    }

    @Override
    public Snapshot snapshot() throws IOException {
        Snapshot snapshot = super.snapshot();
        return new Snapshot() {
            @Override
            public byte @Nullable [] get(byte[] key) throws IOException {
                return snapshot.get(key);
            }

            @Override
            public List<byte @Nullable []> getAll(List<byte[]> keys) throws IOException {
                return snapshot.getAll(keys);
            }

            @Override
            public @Nullable Entry find(byte[] key) throws IOException {
                return snapshot.find(key);
            }

            @Override
            public Cursor scan(KeyRange range) throws IOException {
                return new StoppableCursor(snapshot.scan(range), stop);
            }

            @Override
            public Cursor scanReverse(KeyRange range) throws IOException {
                return new StoppableCursor(snapshot.scanReverse(range), stop);
            }

            @Override
            public void close() throws IOException {
                snapshot.close();
            }
        };
    }

    @Override
    public void sync() throws IOException {
        await(begin(super::sync), WORK_GOES_ON);
    }

    @Override
    public void flush() throws IOException {
        await(begin(super::flush), WORK_GOES_ON);
    }

    @Override
    public void compact(KeyRange range) throws IOException {
        await(begin(() -> super.compact(range)), WORK_GOES_ON);
    }

    @Override
    public void checkpoint(Path directory) throws IOException {
        checkpoint(directory, CheckpointMode.COPY);
    }

    @Override
    public void checkpoint(Path directory, CheckpointMode mode) throws IOException {
        CompletableFuture<Void> copy = begin(() -> super.checkpoint(directory, mode));
        try {
            await(copy, "the copy continues in the background, and QUIT waits for it");
        } catch (InterruptedIOException e) {
            copies.add(copy.whenComplete((done, failure) -> {
                if (failure != null) {
                    LOG.log(Level.WARNING, "the copy in {0} failed: {1}", new Object[] {directory, failure.getMessage()
                    });
                }
            }));
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        copies.forEach(copy -> copy.exceptionally(failure -> null).join()); // failures are already logged
        super.close();
    }

    private CompletableFuture<Void> begin(Call call) throws IOException {
        stop.check();
        CompletableFuture<Void> done = new CompletableFuture<>();
        threads.execute(() -> {
            try {
                call.run();
                done.complete(null);
            } catch (IOException | RuntimeException | Error e) {
                done.completeExceptionally(e);
            }
        });
        return done;
    }

    private void await(CompletableFuture<Void> done, String consequence) throws IOException {
        stop.awaitOr(done);
        if (!done.isDone()) {
            throw new InterruptedIOException("stopped waiting; " + consequence);
        }
        try {
            done.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            if (e.getCause() instanceof Error failure) {
                throw failure;
            }
            throw e;
        }
    }
}
