package kvstore.cluster.group;

import java.util.concurrent.TimeUnit;

/**
 * Adaptive linger for proposal batching: predicts whether writers that were just acknowledged will write again at once.
 * If the next log entry were proposed without them, they would wait for two entries, and each batch would be half as
 * large as it could be.
 *
 * <p>Not thread-safe.
 */
final class Linger {
    /** Batch size at which waiting for more writes gains almost nothing. */
    private static final int ENOUGH = 64;

    /** A long wait for all writers would keep them and this node from working at the same time. */
    private static final int ENOUGH_IF_CONGESTED = 24;

    /** The fraction of writers that may be late, as a shift: one eighth. */
    private static final int LATE_SHIFT = 3;

    /** Maximum number of entries proposed without lingering after writers failed to return. */
    private static final int MAX_SKIPPED = 255;

    /** With fewer concurrent writers, a longer wait would only add to their latency. */
    private static final int BUSY_WRITERS = 4;

    /** Commits may take this much longer than the fastest one without any queueing. */
    private static final long JITTER_NANOS = TimeUnit.MILLISECONDS.toNanos(4);

    private static final int QUEUEING_FACTOR = 4;
    private static final long MAX_MILLIS = 50;

    /** The fastest commit is forgotten at this rate per entry, as a shift, in case the disk has become slower. */
    private static final int AGING_SHIFT = 12;

    /** The share of {@link #peakWriters} that is kept after each entry. */
    private static final double PEAK_DECAY = 0.95;

    private final MovingAverage commitNanos = new MovingAverage();
    private long fastestNanos = TimeUnit.SECONDS.toNanos(1);

    /** The most concurrent writers of recent entries. A shard's number fluctuates, because writers change shards. */
    private double peakWriters;

    private long lastNanos;
    private int lastWriters;
    private int skipped;
    private int toSkip;
    private int waitingBefore;

    /**
     * Records an applied entry.
     *
     * @param nanos the time since its proposal
     * @param writers the number of its writes and of those that were queued meanwhile
     */
    void committed(long nanos, int writers) {
        commitNanos.add(nanos);
        lastNanos = nanos;
        fastestNanos = Math.min(nanos, fastestNanos + (fastestNanos >> AGING_SHIFT));
        boolean singleWriter = writers < 2 && lastWriters < 2;
        peakWriters = singleWriter ? 0 : Math.max(Math.min(writers, ENOUGH), PEAK_DECAY * peakWriters);
        lastWriters = writers;
    }

    private boolean isBusy() {
        return peakWriters >= BUSY_WRITERS;
    }

    /** Returns the longest commit time that does not indicate queueing. */
    private long unloadedNanos() {
        return fastestNanos + Math.max(fastestNanos, JITTER_NANOS);
    }

    boolean isCongested() {
        return limitMillis() > 1;
    }

    /** Returns the expected time between entries while concurrent writers overload the log, and otherwise 0. */
    long entryIntervalNanos() {
        return isBusy() && commitNanos.get() > unloadedNanos()
                ? commitNanos.get() + TimeUnit.MILLISECONDS.toNanos(limitMillis() - 1)
                : 0;
    }

    /**
     * Returns how long to wait at most. That is a millisecond, unless commits take far longer than the fastest one.
     * They then queue for processors or disks, and fewer, larger entries shorten that queue.
     */
    long limitMillis() {
        long usual = Math.min(commitNanos.get(), 2 * lastNanos); // ignores a past pause
        long millis = TimeUnit.NANOSECONDS.toMillis(QUEUEING_FACTOR * (usual - unloadedNanos()));
        return isBusy() ? Math.max(1, Math.min(millis, MAX_MILLIS)) : 1;
    }

    /**
     * Returns the number of writes to wait for before proposing the next entry, or 0 to propose at once.
     *
     * @param answered the number of writes just completed
     * @param waiting the number of writes queued meanwhile
     */
    int worthWaitingFor(int answered, int waiting) {
        int writers = Math.max(answered + waiting, isCongested() ? (int) peakWriters : 0);
        if (writers < 2 || waiting >= ENOUGH) {
            return 0;
        }
        if (toSkip > 0) {
            toSkip--;
            return 0;
        }
        waitingBefore = waiting;
        int wanted = Math.min(isCongested() ? ENOUGH_IF_CONGESTED : ENOUGH, writers - (writers >> LATE_SHIFT));
        return waiting >= wanted ? 0 : wanted;
    }

    /** Records that the expected writes arrived. */
    void came() {
        skipped = 0;
    }

    /**
     * Records that the wait timed out. Backs off exponentially, unless the wait has enlarged an entry of a congested
     * log. There, timeouts are normal, because a writer's next key often belongs to another shard.
     *
     * @param waiting the number of writes that are queued now
     */
    void timedOut(int waiting) {
        boolean helped = isCongested() && waiting > waitingBefore;
        skipped = helped ? 0 : Math.min(MAX_SKIPPED, 2 * skipped + 1);
        toSkip = skipped;
    }
}
