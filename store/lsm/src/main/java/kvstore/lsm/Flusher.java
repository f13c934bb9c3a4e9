package kvstore.lsm;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import kvstore.StoreOptions;
import kvstore.base.BackgroundWork;
import kvstore.base.FlightRecording;
import kvstore.codec.Deadline;
import kvstore.directory.DataDirectory;
import kvstore.internal.ResourcePool;
import kvstore.io.internal.BackgroundThreads;
import kvstore.io.internal.EngineLog;
import kvstore.io.internal.Uninterruptible;
import kvstore.wal.FailureLatch;
import kvstore.watch.StoreEvent;
import kvstore.watch.StoreListener;
import org.jspecify.annotations.Nullable;

/**
 * Flushes frozen memtables to tables on a background thread, oldest first, and lets callers wait for flushes. A log is
 * deleted once the table that replaces it is durable.
 *
 * <p><b>Errors.</b> The first failure trips the latch and stops the flusher. Unflushed data remains readable in memory
 * and recoverable from its log.
 *
 * <p><b>Threads.</b> Thread-safe. Waits are uninterruptible and preserve the interrupt status; the flusher always
 * either makes progress or fails.
 */
final class Flusher {
    private static final EngineLog LOG = new EngineLog(Flusher.class);
    private static final Executor THREADS = BackgroundThreads.named("kvstore-flush");

    private final DataDirectory directory;
    private final CurrentView view;
    private final TableLayer tables;
    private final FailureLatch latch;
    private final StoreListener listener;
    private final FlushRequests requests;
    private final MemtableLimit room;
    private final BackgroundWork work;

    /** Guards the fields below, and is notified when they change. */
    private final Object monitor = new Object();

    private boolean stopping;
    private boolean ended;
    private boolean flushing;
    private long flushes;
    private long flushNanos;
    private long flushedBytes;

    Flusher(
            DataDirectory directory,
            CurrentView view,
            TableLayer tables,
            FailureLatch latch,
            FlushRequests requests,
            MemtableLimit room,
            StoreOptions options) {
        this.directory = directory;
        this.view = view;
        this.tables = tables;
        this.latch = latch;
        this.requests = requests;
        this.room = room;
        this.listener = options.listener();
        this.work = new BackgroundWork(
                new Flushes(),
                THREADS,
                ResourcePool.of(options).map(ResourcePool::flushes).orElse(null));
    }

    /** Starts the flusher. If no thread can be created, a later {@link #close} returns immediately. */
    void start() {
        work.start();
    }

    /** Notifies the flusher of a newly frozen memtable or a failure. */
    void wake() {
        work.wake();
    }

    /**
     * Blocks until at most {@code frozen} frozen memtables remain, or returns {@code false} at the deadline. Throws if the
     * flusher fails or stops first.
     */
    boolean awaitAtMost(int frozen, @Nullable Deadline deadline) throws IOException {
        return await(() -> view.peek().frozen().size() <= frozen, deadline);
    }

    /** Blocks until the memtable of the given log and all older memtables have been flushed. */
    void awaitFlushed(long number) throws IOException {
        await(() -> view.peek().frozen().stream().allMatch(full -> full.number() > number), null);
    }

    /** Flushes the remaining frozen memtables if possible, then stops the flusher. */
    void close() {
        synchronized (monitor) {
            stopping = true;
        }
        work.wake();
        work.awaitEnd();
    }

    /** Returns whether a flush, or the cleanup after one, is pending or in progress. */
    boolean isBusy() {
        synchronized (monitor) {
            return flushing || !view.peek().frozen().isEmpty();
        }
    }

    long flushes() {
        synchronized (monitor) {
            return flushes;
        }
    }

    long flushMillis() {
        synchronized (monitor) {
            return TimeUnit.NANOSECONDS.toMillis(flushNanos);
        }
    }

    long flushedBytes() {
        synchronized (monitor) {
            return flushedBytes;
        }
    }

    /** The background flush task. Memtables that are unflushed when it ends stay in memory. */
    private final class Flushes implements BackgroundWork.Steps {
        @Override
        public long next() {
            try {
                return flushNext();
            } catch (Throwable e) {
                latch.fail(e); // first, because logging may fail for lack of memory
                LOG.error("flushing in {} failed; writes are stopped, nothing is lost", directory.path(), e);
                listener.happened(new StoreEvent.WorkGivenUp("flush", String.valueOf(e.getMessage())));
                return BackgroundWork.ENDED;
            }
        }

        @Override
        public void ended() {
            synchronized (monitor) {
                ended = true;
                monitor.notifyAll();
            }
            requests.end();
        }
    }

    /** A separate method, so that no local variable retains the last memtable while the thread waits for the next. */
    private long flushNext() throws IOException {
        FrozenMemtable next = nextWork();
        if (next == null) {
            requests.freeMemory();
            return isOver() ? BackgroundWork.ENDED : BackgroundWork.UNTIL_WOKEN;
        }
        flush(next);
        return 0;
    }

    private void flush(FrozenMemtable oldest) throws IOException {
        listener.happened(
                new StoreEvent.FlushBegun(oldest.number(), oldest.memtable().usedBytes()));
        @Nullable FlushEvent event = FlightRecording.hasBegun() ? FlushEvent.begun() : null;
        long started = System.nanoTime();
        long bytes = replaceByTable(oldest);
        if (event != null) {
            event.ended(oldest, bytes, view.peek().frozen().size());
        }
        long nanos = System.nanoTime() - started;
        synchronized (monitor) {
            flushing = false;
            flushes++;
            flushNanos += nanos;
            flushedBytes += bytes;
            monitor.notifyAll();
        }
        listener.happened(new StoreEvent.FlushEnded(oldest.number(), bytes, nanos));
        room.changed(view.peek());
        requests.flushed(oldest.lastOperation());
    }

    /**
     * Writes the table and then deletes the log, which holds the only durable copy until the table is durable.
     *
     * @return the size of the table in bytes
     */
    private long replaceByTable(FrozenMemtable oldest) throws IOException {
        long bytes = tables.add(
                oldest.memtable(),
                oldest.number(),
                oldest.lastOperation(),
                after -> view.replace(current -> current.withFlushed(oldest, after)));
        oldest.removeLog(directory);
        return bytes;
    }

    /** Returns the oldest frozen memtable, or {@code null} if there is none or writes have stopped. */
    private @Nullable FrozenMemtable nextWork() {
        synchronized (monitor) {
            List<FrozenMemtable> frozen = view.peek().frozen();
            flushing = !frozen.isEmpty() && !latch.failed();
            return flushing ? frozen.getLast() : null;
        }
    }

    private boolean isOver() {
        synchronized (monitor) {
            return latch.failed() || (stopping && view.peek().frozen().isEmpty());
        }
    }

    private boolean await(BooleanSupplier done, @Nullable Deadline deadline) throws IOException {
        boolean inTime = Uninterruptible.await(() -> {
            synchronized (monitor) {
                while (!done.getAsBoolean() && !latch.failed() && !ended) {
                    if (deadline == null) {
                        monitor.wait();
                    } else if (deadline.remainingNanos() > 0) {
                        TimeUnit.NANOSECONDS.timedWait(monitor, deadline.remainingNanos());
                    } else {
                        return false;
                    }
                }
                return true;
            }
        });
        if (inTime && !done.getAsBoolean()) {
            latch.check();
            throw new IllegalStateException("the store is closed");
        }
        return inTime;
    }
}
