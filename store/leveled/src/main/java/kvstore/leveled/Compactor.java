package kvstore.leveled;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import kvstore.CorruptionException;
import kvstore.KeyFilter;
import kvstore.KeyRange;
import kvstore.StoreOptions;
import kvstore.base.BackgroundWork;
import kvstore.compaction.Compaction;
import kvstore.compaction.CompactionPicker;
import kvstore.compaction.Levels;
import kvstore.compaction.Settings;
import kvstore.compaction.TableInfo;
import kvstore.internal.ResourcePool;
import kvstore.io.internal.BackgroundThreads;
import kvstore.io.internal.EngineLog;
import kvstore.io.internal.Uninterruptible;
import kvstore.watch.StoreEvent;
import org.jspecify.annotations.Nullable;

/**
 * The background compaction scheduler. It runs required compactions first, then manual compactions, then those of deleted
 * ranges and expired tables, and, when there are no writes or after mass deletions, other compactions that reclaim space.
 *
 * <p><b>Errors.</b> A failed compaction changes nothing and is retried later, because a full disk may have free space
 * by then. Corruption stops compaction permanently, because a retry would read the same corrupt data. Flushes and reads
 * continue in both cases. Each {@linkplain Kind kind} of work backs off separately, so that a compaction that does not
 * fit on the disk cannot starve the work that would free space.
 *
 * <p><b>Threads.</b> Thread-safe. Waits are uninterruptible and preserve the caller's interrupt status.
 */
final class Compactor {
    private static final EngineLog LOG = new EngineLog(Compactor.class);
    private static final Executor THREADS = BackgroundThreads.named("kvstore-compact");
    private static final long IDLE_MILLIS = 1000;
    private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(IDLE_MILLIS);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);

    /**
     * The interval at which deletions are flushed, however slowly the memtable fills. The idle flush does not suffice:
     * a store may never be idle, and a few small deletes do not count as a {@linkplain #noteWrite write}.
     */
    private static final long DELETION_FLUSH_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** A smaller store, such as a queue, would be rewritten after every flush for little gain. */
    private static final long MIN_BYTES_TO_RECLAIM = 8 << 20;

    private final LevelTables tables;
    private final CompactionPicker picker;
    private final ExpiredTables expired;
    private final RangeReclaimer reclaimer;
    private final boolean compactsWhenIdle;
    private final ReclaimPace pace = new ReclaimPace(System.nanoTime());

    /** Guards the non-volatile state below, and is notified when that state changes. */
    private final Object monitor = new Object();

    private final ArrayDeque<Request> requests = new ArrayDeque<>();

    /** The kinds of work that have failed, each with the time of its next attempt. */
    private final Map<Kind, Long> retryAtNanos = new EnumMap<>(Kind.class);

    private final BackgroundWork background;

    private boolean started;
    private boolean ended;
    private boolean running;
    private Kind currentKind = Kind.MERGE;
    private long flushedSinceWrite;
    private long lastDeletionFlushNanos = System.nanoTime();

    private volatile boolean stopping;
    private volatile boolean stopped;

    /** The corruption that stopped compaction, if any. */
    private volatile @Nullable Throwable damage;

    private volatile long lastWriteNanos = System.nanoTime();

    Compactor(LevelTables tables, CompactionPicker picker, Settings settings, StoreOptions options) {
        this.tables = tables;
        this.picker = picker;
        this.expired = new ExpiredTables(picker);
        this.reclaimer = new RangeReclaimer(tables, settings, () -> stopping);
        this.compactsWhenIdle = options.isCompactingWhenIdle();
        this.background = new BackgroundWork(
                new Compactions(),
                THREADS,
                ResourcePool.of(options).map(ResourcePool::compactions).orElse(null));
    }

    /** A manual compaction request that a caller is waiting for. */
    private static final class Request {
        private final KeyRange range;
        private final long age;

        /** Tables with this number or higher were written after work on the request began; -1 until then. */
        private long firstNewTable = -1;

        private boolean done;
        private @Nullable Throwable failure;

        Request(KeyRange range, long age) {
            this.range = range;
            this.age = age;
        }
    }

    private enum Kind {
        DELETION_FLUSH,
        TABLE_DROP,
        MERGE,
        PREPOPULATION,
        RANGE_RECLAIM,
        EXPIRY,
        TOMBSTONES
    }

    /** A task for the compaction thread. */
    record Work(Task task, String reason) {}

    @FunctionalInterface
    interface Task {
        void run() throws IOException;
    }

    void start() {
        background.start();
        synchronized (monitor) {
            started = true;
        }
    }

    /** Disables compaction and write throttling. Called instead of {@link #start}. */
    void stop() {
        stopped = true;
        tables.delay().giveUp();
    }

    /** Signals that a table was added. */
    void wake() {
        background.wake();
    }

    /** Records a write, which postpones idle compactions. Small writes are reported only every few kilobytes. */
    void noteWrite() {
        lastWriteNanos = System.nanoTime();
    }

    /** Fully compacts a range, and blocks until that is done. */
    void compact(KeyRange range) throws IOException {
        Levels levels = tables.current().levels();
        Request request = new Request(
                range, levels.tables().stream().mapToLong(TableInfo::age).max().orElse(-1));
        synchronized (monitor) {
            if (stopped) {
                throw refusal();
            }
            requests.add(request);
            background.wake();
            waitUntil(() -> request.done || ended);
        }
        if (request.failure != null) {
            throw new IOException("the compaction failed: " + request.failure.getMessage(), request.failure);
        }
        if (!request.done && stopped) {
            throw refusal();
        }
        if (!request.done) {
            throw new IllegalStateException("the store is closed");
        }
    }

    /** Cancels the running compaction and waits for the thread to terminate. */
    void close() {
        stopping = true;
        background.wake();
        background.awaitEnd();
    }

    /** Returns whether a compaction is running or pending. */
    boolean isBusy() {
        synchronized (monitor) {
            boolean mayRun = started && !stopped && retryAtNanos.isEmpty() && !ended;
            LevelSet current = tables.current();
            return running
                    || !requests.isEmpty()
                    || (mayRun
                            && (picker.pick(current.levels()).isPresent()
                                    || reclaimer.next(current).isPresent()));
        }
    }

    /** Returns whether compaction is disabled or has stopped permanently, for example after corruption. */
    boolean hasStopped() {
        return stopped;
    }

    /** Returns the exception for a manual compaction that is requested after compaction has stopped. */
    private IOException refusal() {
        Throwable why = damage;
        return new IOException(
                "compaction has stopped" + (why == null ? "; open the store again" : ": " + why.getMessage()), why);
    }

    private final class Compactions implements BackgroundWork.Steps {
        /** Runs one task. After an {@code OutOfMemoryError}, even while picking the task, retries later. */
        @Override
        public long next() {
            try {
                Work next = nextWork();
                if (next != null) {
                    carryOut(next);
                }
                return next != null ? 0 : stopping ? BackgroundWork.ENDED : untilIdle();
            } catch (OutOfMemoryError e) {
                tables.counters().gaveUp();
                done(e);
                return stopping ? 0 : IDLE_MILLIS;
            }
        }

        @Override
        public void ended() {
            if (!stopping) { // the thread terminated unexpectedly, so no further compaction will run
                stopped = true;
                tables.delay().giveUp();
            }
            synchronized (monitor) {
                ended = true;
                monitor.notifyAll();
            }
        }
    }

    private void carryOut(Work due) {
        @Nullable Throwable failure = null;
        try {
            due.task.run();
        } catch (Merge.CancelledException e) {
            LOG.debug("a compaction in {} was aborted because the store is closing", tables.path());
            reportGivenUp(e);
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            failure = e;
            tables.counters().gaveUp();
            if (e instanceof CorruptionException) {
                damage = e; // set first, so that a thread that sees "stopped" also sees the cause
                stopped = true;
                tables.delay().giveUp();
            }
            LOG.warn(
                    "a compaction in {} ({}) failed and {}: {}",
                    tables.path(),
                    due.reason,
                    stopped ? "compaction has stopped" : "will be tried again",
                    e.getMessage(),
                    e);
            reportGivenUp(e);
        }
        done(failure);
    }

    private void reportGivenUp(Throwable why) {
        tables.listener().happened(new StoreEvent.WorkGivenUp("compaction", String.valueOf(why.getMessage())));
    }

    /**
     * Records the end of a task. A failure also fails all manual requests, because required compactions would block
     * them.
     */
    private void done(@Nullable Throwable failure) {
        synchronized (monitor) {
            running = false;
            if (failure != null) {
                retryAtNanos.put(currentKind, System.nanoTime() + RETRY_NANOS);
            }
            while (failure != null && !requests.isEmpty()) {
                finish(requests.element(), failure);
            }
            monitor.notifyAll();
        }
    }

    /**
     * Returns the milliseconds until the store could become idle. The thread polls because writers do not signal it.
     */
    private long untilIdle() {
        long idle = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lastWriteNanos);
        return idle < IDLE_MILLIS ? IDLE_MILLIS - idle : IDLE_MILLIS;
    }

    private @Nullable Work nextWork() {
        synchronized (monitor) {
            Work next = next();
            running = next != null;
            return next;
        }
    }

    private @Nullable Work next() {
        if (stopping) {
            return null;
        }
        if (stopped) {
            while (!requests.isEmpty()) {
                finish(requests.element(), refusal());
            }
            return null;
        }
        return plan(Kind.DELETION_FLUSH, this::forUnflushedDeletions)
                .or(this::choose)
                .orElse(null);
    }

    private Optional<Work> choose() {
        long now = System.nanoTime();
        retryAtNanos.values().removeIf(retryAt -> now - retryAt >= 0 || !requests.isEmpty());
        LevelSet current = tables.current();
        return plan(Kind.TABLE_DROP, () -> reclaimer.dropCovered(current))
                .or(() -> plan(Kind.RANGE_RECLAIM, () -> reclaimer.urgent(current)))
                .or(() -> plan(Kind.MERGE, () -> picker.pick(current.levels()).map(this::merging)))
                .or(() -> plan(Kind.PREPOPULATION, () -> forPrepopulation(current)))
                .or(() -> plan(Kind.MERGE, () -> forRequests(current)))
                .or(() -> plan(Kind.RANGE_RECLAIM, () -> reclaimer.next(current)))
                .or(() -> plan(Kind.EXPIRY, this::forExpiry))
                .or(() -> plan(Kind.MERGE, () -> Optional.ofNullable(whenIdle(current.levels()))))
                .or(() -> plan(Kind.TOMBSTONES, () -> forTombstones(current.levels())));
    }

    /** Plans work of one kind, unless that kind is backing off. The next failure is attributed to it. */
    private Optional<Work> plan(Kind kind, Supplier<Optional<Work>> planner) {
        currentKind = kind;
        return retryAtNanos.containsKey(kind) ? Optional.empty() : planner.get();
    }

    private Optional<Work> forPrepopulation(LevelSet current) {
        return current.awaitingPrepopulation()
                .map(table -> new Work(() -> table.resumePrepopulation(() -> stopping), "caching a new table"));
    }

    private Optional<Work> forRequests(LevelSet current) {
        while (!requests.isEmpty()) {
            Request request = requests.peek();
            Optional<Compaction> next = picker.pickWithin(seenBy(request, current), request.range, request.age);
            if (next.isPresent()) {
                return next.map(this::merging);
            }
            finish(request, null);
        }
        return Optional.empty();
    }

    private Optional<Work> forUnflushedDeletions() {
        long now = System.nanoTime();
        if (now - lastDeletionFlushNanos < DELETION_FLUSH_NANOS) {
            return Optional.empty();
        }
        lastDeletionFlushNanos = now;
        return Optional.of(new Work(tables::flushDeletions, "flushing deletions"));
    }

    private Optional<Work> forExpiry() {
        LevelSet current = tables.current();
        if (!tables.mayExpire()) {
            return Optional.empty();
        }
        return expired.unsampled(current)
                .map(table -> new Work(() -> expired.sample(current, table), "sampling the expiry times"))
                .or(() -> expired.pick(current.levels(), tables::now).map(this::merging));
    }

    /** Frees the space of mass deletions, for which a server may never be idle. */
    private Optional<Work> forTombstones(Levels levels) {
        return levels.bytes() >= MIN_BYTES_TO_RECLAIM && levels.hideMuchData() && pace.allows(System.nanoTime())
                ? picker.pickWhenIdle(levels)
                        .map(compaction -> new Work(() -> runPaced(compaction), compaction.reason()))
                : Optional.empty();
    }

    private void runPaced(Compaction compaction) throws IOException {
        long startNanos = System.nanoTime();
        long bytes = tables.current().bytes();
        merging(compaction).task.run();
        pace.record(
                startNanos,
                System.nanoTime(),
                compaction.inputBytes(),
                bytes - tables.current().bytes());
    }

    private @Nullable Work whenIdle(Levels levels) {
        long lastWrite = lastWriteNanos;
        if (!compactsWhenIdle || System.nanoTime() - lastWrite < IDLE_NANOS) {
            return null;
        }
        if (flushedSinceWrite != lastWrite) {
            flushedSinceWrite = lastWrite;
            return new Work(tables::flushWhenIdle, "the store is idle, so the memtable is flushed");
        }
        return picker.pickWhenIdle(levels).map(this::merging).orElse(null);
    }

    /**
     * Returns the levels as a manual compaction should see them. With a key filter or expiring entries, any table that
     * predates the request may contain entries to drop. Such tables are marked as outdated so that they are rewritten,
     * even on the last level. Otherwise only the tables under range tombstones are.
     * Any merge that was running when the request arrived has finished by now.
     */
    @SuppressWarnings("ReferenceEquality") // ALL is a sentinel
    private Levels seenBy(Request request, LevelSet current) {
        boolean rewritesAll =
                tables.keyFilter() != KeyFilter.ALL || tables.now().mayHide();
        if (!rewritesAll && current.ranges().isEmpty()) {
            return current.levels();
        }
        if (request.firstNewTable < 0) {
            request.firstNewTable = tables.files().nextNumber();
        }
        return current.levels()
                .outdatedIf(
                        table -> table.number() < request.firstNewTable && (rewritesAll || current.isMasked(table)));
    }

    private Work merging(Compaction compaction) {
        return new Work(new CompactionJob(compaction, tables, () -> stopping)::run, compaction.reason());
    }

    private void finish(Request request, @Nullable Throwable failure) {
        requests.remove(request);
        request.failure = failure;
        request.done = true;
        monitor.notifyAll();
    }

    private void waitUntil(BooleanSupplier condition) {
        Uninterruptible.waitUntil(monitor, condition);
    }
}
