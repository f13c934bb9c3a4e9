package kvstore.leveled;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;
import kvstore.CorruptionException;
import kvstore.KeyRange;
import kvstore.io.internal.BackgroundThreads;
import kvstore.lsm.TableHandle;
import org.jspecify.annotations.Nullable;

/**
 * Merges the disjoint key ranges of one compaction concurrently. The caller commits all outputs in a single edit, so
 * readers, recovery and the scheduler see one compaction, which needs no more disk space than a sequential merge.
 *
 * <p><b>Errors.</b> If one range fails, the others are cancelled, and the outputs of all are deleted.
 *
 * <p><b>Threads.</b> The calling thread and its helpers each take the next range until none is left. The caller waits
 * only for ranges in progress, so the compaction completes even if no helper starts. An instance runs once.
 */
final class Subcompactions {
    private static final Executor HELPERS = BackgroundThreads.named("kvstore-compact");

    private final List<KeyRange> ranges;
    private final RangeMerge merge;
    private final TableFiles files;
    private final long inputBytes;
    private final IntPredicate givesUpAt;
    private final AtomicLong readBytes = new AtomicLong();

    /** The output tables of each range. Like the fields below, guarded by this object's lock. */
    private final List<List<TableHandle>> outputs = new ArrayList<>();

    private int taken;
    private int ended;
    private volatile @Nullable Throwable failure;

    /** Merges the keys of one range, as {@link Merge} does. Called concurrently. */
    @FunctionalInterface
    interface RangeMerge {
        List<TableHandle> run(KeyRange range, LongPredicate givesUpAfter) throws IOException;
    }

    /** @param givesUpAt called periodically, from any thread, with the percentage of input read; true cancels */
    Subcompactions(List<KeyRange> ranges, RangeMerge merge, TableFiles files, long inputBytes, IntPredicate givesUpAt) {
        this.ranges = ranges;
        this.merge = merge;
        this.files = files;
        this.inputBytes = inputBytes;
        this.givesUpAt = givesUpAt;
        ranges.forEach(_ -> outputs.add(List.of()));
    }

    /** Durably writes the output tables with at most this many threads, and returns the tables in key order. */
    List<TableHandle> run(int threads) throws IOException {
        startHelpers(Math.min(threads, ranges.size()) - 1);
        mergeRanges();
        synchronized (this) {
            awaitHelpers();
            try {
                throwFailure();
                List<TableHandle> all = new ArrayList<>();
                outputs.forEach(all::addAll);
                return all;
            } catch (IOException | RuntimeException | Error e) {
                outputs.forEach(tables -> files.discard(tables, e));
                throw e;
            }
        }
    }

    private void startHelpers(int helpers) {
        try {
            for (int i = 0; i < helpers; i++) {
                HELPERS.execute(this::mergeRanges);
            }
        } catch (OutOfMemoryError e) {
            // No thread can be created, so the caller merges the remaining ranges itself.
        }
    }

    /** Allocates nothing: after an {@code OutOfMemoryError} here, a helper could write tables into a closed store. */
    private synchronized void awaitHelpers() {
        boolean interrupted = false;
        while (ended < taken) {
            try {
                wait();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void mergeRanges() {
        for (int range = take(); range >= 0; range = take()) {
            try {
                succeed(range, merge.run(ranges.get(range), this::givesUpAfter));
            } catch (Throwable e) {
                fail(e);
            }
        }
    }

    /** Returns the index of the next range, or -1 if there is none or the compaction has failed. */
    private synchronized int take() {
        return failure == null && taken < ranges.size() ? taken++ : -1;
    }

    private boolean givesUpAfter(long bytes) {
        int percent = (int) Math.min(99, 100 * readBytes.addAndGet(bytes) / Math.max(1, inputBytes));
        return failure != null || givesUpAt.test(percent);
    }

    private synchronized void succeed(int range, List<TableHandle> tables) {
        outputs.set(range, tables);
        ended++;
        notifyAll();
    }

    /** Keeps the first failure, except that corruption takes precedence, because it must stop all compaction. */
    private synchronized void fail(Throwable e) {
        if (failure == null || e instanceof CorruptionException) {
            failure = e;
        }
        ended++;
        notifyAll();
    }

    private void throwFailure() throws IOException {
        switch (failure) {
            case null -> {}
            case IOException e -> throw e;
            case RuntimeException e -> throw e;
            case Error e -> throw e;
            case Throwable e -> throw new IOException(e);
        }
    }
}
