package kvstore.map;

import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import kvstore.Durability;
import kvstore.StoreOptions;
import kvstore.clock.Expiry;
import kvstore.directory.DataDirectory;
import kvstore.io.internal.EngineLog;
import kvstore.io.internal.Uninterruptible;
import kvstore.wal.Committer;
import kvstore.wal.FailureLatch;
import kvstore.watch.StoreEvent;

/**
 * Schedules log compaction: runs a {@link LogRewrite} on a background thread once more than half of the log is
 * obsolete. That threshold bounds write amplification.
 *
 * <p><b>Errors.</b> See {@link LogRewrite} for the effects of a failure. The rewrite is retried once the log has
 * doubled in size.
 *
 * <p><b>Threads.</b> Only the group commit leader starts a rewrite; the other methods may be called from any thread.
 */
final class RewriteScheduler {
    private static final EngineLog LOG = new EngineLog(RewriteScheduler.class);

    private final DataDirectory directory;
    private final StoreOptions options;
    private final VersionedMap map;
    private final Committer committer;
    private final FailureLatch latch;
    private final LogRewrite.LogSlot slot;
    private final ExpiredEntries expired;
    private final ExecutorService executor = Executors.newSingleThreadExecutor(task -> {
        Thread thread = new Thread(task, "kvstore-map-rewrite");
        thread.setDaemon(true);
        return thread;
    });

    private volatile boolean rewriting;
    private long rewriteFrom;
    private volatile long rewrites;

    RewriteScheduler(
            DataDirectory directory,
            StoreOptions options,
            VersionedMap map,
            Expiry expiry,
            Committer committer,
            FailureLatch latch,
            LogRewrite.LogSlot slot) {
        this.directory = directory;
        this.options = options;
        this.map = map;
        this.committer = committer;
        this.latch = latch;
        this.slot = slot;
        this.expired = new ExpiredEntries(map, expiry, committer, options.memtableBytes());
        this.rewriteFrom = options.memtableBytes();
    }

    /** Called after each commit group. Starts background work if it is due, without waiting for it. */
    void beginIfMostlyDead() {
        if (!rewriting && (isMostlyDead() || expired.mayBeMany()) && !executor.isShutdown()) {
            rewriting = true;
            executor.execute(this::removeExpiredAndRewrite);
        }
    }

    private boolean isMostlyDead() {
        return options.durability() != Durability.NONE
                && slot.log().size() >= rewriteFrom
                && slot.log().size() > 2 * LiveLog.estimateBytes(map);
    }

    /** Removes expired entries first, because that may make most of the log obsolete. */
    private void removeExpiredAndRewrite() {
        try {
            expired.remove();
        } catch (IOException | RuntimeException | Error e) {
            LOG.warn("cannot remove the expired keys of {} from memory; they remain invisible", directory.path(), e);
        }
        if (isMostlyDead()) {
            rewrite();
        } else {
            rewriting = false;
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // single writer
    private void rewrite() {
        boolean done = false;
        long started = System.nanoTime();
        try {
            options.listener()
                    .happened(new StoreEvent.LogRewriteBegun(slot.log().size()));
            new LogRewrite(directory, map, committer, latch, slot).run();
            rewrites++;
            done = true;
            options.listener()
                    .happened(new StoreEvent.LogRewriteEnded(slot.log().size(), System.nanoTime() - started));
        } catch (Throwable e) {
            // The old log is intact and stays in use, so writes continue. The rewrite is retried later.
            LOG.warn("the log in {} could not be rewritten; the old log remains in use", directory.path(), e);
            options.listener().happened(new StoreEvent.WorkGivenUp("new log", String.valueOf(e.getMessage())));
        } finally {
            finish(done);
        }
    }

    /** Order matters: the leader reads {@code rewriteFrom} only after it has seen {@code rewriting} cleared. */
    private void finish(boolean done) {
        rewriteFrom = done ? options.memtableBytes() : 2 * slot.log().size();
        rewriting = false;
    }

    /** Returns whether a rewrite is in progress. */
    boolean isBusy() {
        return rewriting;
    }

    /** Returns the number of successful rewrites. */
    long rewrites() {
        return rewrites;
    }

    /** Prevents new rewrites and waits for a running one to finish. */
    void close() throws IOException {
        committer.exclusively(executor::shutdown);
        var _ = Uninterruptible.await(() -> executor.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS));
    }
}
