package kvstore.cluster.state;

import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The first revision of a restored or recovered cluster: the time of the restore, in microseconds since 1970.
 *
 * <p>The source data do not show which revisions were issued after the backup, or by an earlier restore of the same
 * backup. The clock is an upper bound for all of them, because a Raft group averages fewer than one million revisions
 * per second. Revisions therefore increase across any sequence of restores, provided that the clocks of the restoring
 * machines order the restores correctly.
 *
 * <p>If the source revision is ahead of the clock, either this clock or that of an earlier restore is wrong. The first
 * revision is then between one and two times {@link RestoredData#DISTANCE} above the source revision, at an offset
 * taken from the clock so that repeated restores still differ.
 *
 * <p>Not thread-safe.
 */
public final class InitialRevision {
    private static final Logger LOG = LoggerFactory.getLogger(InitialRevision.class);

    /** Leaves 2^40 revisions below 2^53, the limit of exact integers in JavaScript and many JSON parsers. */
    private static final long MAX_REVISION = (1L << 53) - RestoredData.DISTANCE;

    private static final Instant MIN_TIME = Instant.parse("2025-01-01T00:00:00Z");
    private static final Instant MAX_TIME = Instant.parse("2200-01-01T00:00:00Z");

    private static final long SHORT_TICKS_PER_MILLI = 200;

    private final Instant now;
    private final long ticks;
    private long revision;

    /** @throws IOException if the time is implausible, as on a machine whose clock was never set */
    public InitialRevision(Instant now) throws IOException {
        this(now, micros(now));
    }

    private InitialRevision(Instant now, long ticks) throws IOException {
        if (now.isBefore(MIN_TIME) || now.isAfter(MAX_TIME)) {
            throw new IOException("the clock of this machine shows " + now
                    + ", and the versions of the new cluster are derived from it; set the clock and try again");
        }
        this.now = now;
        this.ticks = ticks;
        this.revision = ticks;
    }

    private static long micros(Instant time) {
        return TimeUnit.MILLISECONDS.toMicros(time.toEpochMilli());
    }

    /**
     * Returns a first revision from a slower clock: 200,000 per second since 2025. Until 2040 it has at most 14 digits,
     * which is all that Lua's JSON encoder prints. A source whose revisions are already microseconds keeps that clock.
     *
     * <p>Use it only for data of which no other copy can have been restored with the faster clock.
     */
    public static long shortAbove(long sourceRevision, Instant now) throws IOException {
        InitialRevision first = sourceRevision >= micros(MIN_TIME)
                ? new InitialRevision(now)
                : new InitialRevision(now, (now.toEpochMilli() - MIN_TIME.toEpochMilli()) * SHORT_TICKS_PER_MILLI);
        first.raiseAbove(sourceRevision);
        return first.get();
    }

    /**
     * Raises the revision, if necessary, above that of one source shard.
     *
     * @throws IOException if the result would be too close to 2^53
     */
    public void raiseAbove(long sourceRevision) throws IOException {
        if (sourceRevision < ticks) {
            return;
        }
        long raised = sourceRevision + RestoredData.DISTANCE + ticks % RestoredData.DISTANCE;
        if (raised > MAX_REVISION) {
            throw new IOException("the versions of these data are too close to 2^53 for another restore;"
                    + " export the keys and import them into a new cluster: revision=" + sourceRevision);
        }
        if (revision == ticks) {
            LOG.warn(
                    "the versions of these data are ahead of this machine's clock ({}), so this clock or that of an earlier"
                            + " restore is wrong; another restore may issue lower lock tokens than this one",
                    now);
        }
        revision = Math.max(revision, raised);
    }

    Instant time() {
        return now;
    }

    public long get() {
        return revision;
    }
}
