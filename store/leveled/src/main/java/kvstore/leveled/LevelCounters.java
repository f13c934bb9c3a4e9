package kvstore.leveled;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;
import kvstore.table.ReadCounters;

/**
 * Per-level I/O and compaction counters since the store was opened.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class LevelCounters {
    /** More levels than any strategy uses. Deeper levels found in a manifest share the counters of the last one. */
    private static final int LEVELS = 16;

    private final ReadCounters[] reads =
            IntStream.range(0, LEVELS).mapToObj(level -> new ReadCounters()).toArray(ReadCounters[]::new);

    private final AtomicLongArray mergedFrom = new AtomicLongArray(LEVELS);
    private final AtomicLongArray writtenTo = new AtomicLongArray(LEVELS);
    private final AtomicLongArray compactionsTo = new AtomicLongArray(LEVELS);
    private final AtomicLongArray nanosTo = new AtomicLongArray(LEVELS);
    private final AtomicLongArray movedTo = new AtomicLongArray(LEVELS);
    private final AtomicLong flushedBytes = new AtomicLong();
    private final AtomicLong givenUp = new AtomicLong();
    private volatile int progressPercent;

    /** Returns the read counters for the tables of a level. */
    ReadCounters reads(int level) {
        return reads[index(level)];
    }

    void flushed(long bytes) {
        flushedBytes.addAndGet(bytes);
        writtenTo.addAndGet(0, bytes);
    }

    /** Records the bytes that a compaction read from a level. */
    void merged(int level, long bytes) {
        mergedFrom.addAndGet(index(level), bytes);
    }

    /** Records the bytes that a compaction wrote to a level. */
    void written(int level, long bytes) {
        writtenTo.addAndGet(index(level), bytes);
    }

    /** Records a completed compaction into a level. */
    void compacted(int level, long nanos) {
        compactionsTo.incrementAndGet(index(level));
        nanosTo.addAndGet(index(level), nanos);
    }

    /** Records a trivial move into a level. */
    void moved(int level) {
        movedTo.incrementAndGet(index(level));
    }

    /** Sets the progress of the running compaction, or 0 if none is running. */
    void progress(int percent) {
        progressPercent = percent;
    }

    void gaveUp() {
        givenUp.incrementAndGet();
    }

    long mergedFrom(int level) {
        return mergedFrom.get(index(level));
    }

    long writtenTo(int level) {
        return writtenTo.get(index(level));
    }

    long flushedBytes() {
        return flushedBytes.get();
    }

    /** Returns the bytes written by compactions. */
    long compactedBytes() {
        return sum(writtenTo) - flushedBytes();
    }

    /** Returns the bytes read by compactions. */
    long mergedBytes() {
        return sum(mergedFrom);
    }

    long compactions() {
        return sum(compactionsTo);
    }

    /** Returns the number of compactions into a level. */
    long compactionsTo(int level) {
        return compactionsTo.get(index(level));
    }

    long compactionNanos() {
        return sum(nanosTo);
    }

    long nanosTo(int level) {
        return nanosTo.get(index(level));
    }

    /** Returns the number of trivial moves. */
    long moves() {
        return sum(movedTo);
    }

    long movedTo(int level) {
        return movedTo.get(index(level));
    }

    /** Returns the number of failed compactions. */
    long givenUp() {
        return givenUp.get();
    }

    int progressPercent() {
        return progressPercent;
    }

    long filterRuledOut() {
        return Arrays.stream(reads).mapToLong(ReadCounters::filterRuledOut).sum();
    }

    long filterFound() {
        return Arrays.stream(reads).mapToLong(ReadCounters::filterFound).sum();
    }

    long filterFalsePositives() {
        return Arrays.stream(reads)
                .mapToLong(ReadCounters::filterFalsePositives)
                .sum();
    }

    private static long sum(AtomicLongArray levels) {
        return IntStream.range(0, LEVELS).mapToLong(levels::get).sum();
    }

    private static int index(int level) {
        return Math.min(level, LEVELS - 1);
    }
}
