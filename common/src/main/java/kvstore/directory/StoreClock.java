package kvstore.directory;

import java.io.Closeable;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import kvstore.TimeSource;

/**
 * The monotonic clock by which a store's keys expire. It follows the machine's clock, but not its steps in either
 * direction: it keeps running from where it was, so TTLs stay exact. It is then <em>ahead</em> until the machine's clock
 * catches up or {@link ClockReset} is run, or <em>behind</em> until that clock is set back or the store is reopened.
 *
 * <p><b>Across restarts.</b> The file {@code CLOCK} holds a lower bound for the next process. Before a reader learns
 * that a key has expired, the bound is moved past the key's deadline, by at least a second so that few reads have to
 * write the file. A process that finds the bound still in the future waits for up to a second; otherwise its keys would
 * expire early.
 *
 * <p>Until the process writes a TTL, the bound follows the deadlines and not the current time, so a start with a clock
 * far in the future does not by itself leave the store ahead. While the store is ahead, its time is also recorded by
 * writes with a TTL and on close, because the next process cannot derive it from the machine's clock.
 *
 * <p><b>Threads.</b> Any.
 */
final class StoreClock implements Closeable {
    private static final System.Logger LOG = System.getLogger(StoreClock.class.getName());

    private static final long AHEAD_MILLIS = 1000;

    /**
     * A step of the machine's clock by at most this much counts as a routine correction. This clock follows it, or
     * pauses until the machine's clock catches up.
     */
    private static final long MAX_CORRECTED_MILLIS = 1000;

    /** The wall clock may gain one millisecond in this many on the monotonic clock without having been stepped. */
    private static final long DRIFT_DIVISOR = 1000;

    private final DataDirectory directory;
    private final TimeSource source;

    private volatile long said;

    /** The last reading of this clock, before pauses, and the monotonic time of that reading. Guarded by this. */
    private long followedMillis;

    private long followedNanos;

    /** The last result of {@link TimeSource#suspendedMillis}. Guarded by this. */
    private long suspendedMillis;

    /** The machine's time minus this clock's at the last reading. Guarded by this. */
    private long offsetMillis;

    /** Whether the machine's clock was too far behind to be followed when it was last read. */
    private volatile boolean aheadOfMachine;

    private volatile boolean warned;

    /**
     * Whether this process has written a TTL. Such deadlines depend on the current time, so the bound then follows it.
     */
    private volatile boolean wroteTtl;

    /** Whether the last bound that this process wrote was short of the current time. */
    private volatile boolean lagging;

    /** Guards the file. */
    private final Object writing = new Object();

    /** No key with a deadline at or after this time has been reported as expired. */
    private volatile long promised;

    /**
     * How far beyond a deadline the next bound may go. Doubles, so a scan over keys that expired long ago writes the
     * file rarely.
     */
    private long strideMillis = AHEAD_MILLIS;

    /** Whether this process has written a bound that includes {@link #AHEAD_MILLIS}. */
    private boolean ahead;

    private boolean closed;

    private StoreClock(DataDirectory directory, TimeSource source, long from) {
        this.directory = directory;
        this.source = source;
        this.said = from;
        this.promised = from;
        this.suspendedMillis = source.suspendedMillis();
        this.followedMillis = Math.max(from, source.wallMillis());
        this.followedNanos = source.steadyNanos();
    }

    static StoreClock open(DataDirectory directory, TimeSource source) throws IOException {
        if (source.equals(ClockReset.STOPPED)) {
            return new StoreClock(directory, source, 0);
        }
        ClockFile file = ClockFile.read(directory.disk(), directory.file(FileNames.CLOCK));
        long left = Math.min(file.millis() - source.wallMillis(), file.aheadMillis());
        if (left > 0) {
            source.sleep(left);
        }
        StoreClock clock = new StoreClock(directory, source, file.millis());
        clock.warnIfFarAhead(file.millis(), source.wallMillis());
        return clock;
    }

    /** Returns the time in epoch milliseconds. Never decreases. */
    long now() {
        long wall = source.wallMillis();
        return wall == said ? wall : lookCloser(wall);
    }

    private synchronized long lookCloser(long wall) {
        long nanos = source.steadyNanos();
        long elapsed = TimeUnit.NANOSECONDS.toMillis(nanos - followedNanos);
        long tolerance = MAX_CORRECTED_MILLIS + elapsed / DRIFT_DIVISOR;
        long now = followedMillis + elapsed;
        boolean steppedForward = wall - now - offsetMillis > tolerance;
        if (steppedForward) {
            now += newlySuspendedMillis();
        }
        aheadOfMachine = wall < now - MAX_CORRECTED_MILLIS;
        // Without TTLs, a step harms nothing, and it is often the first synchronization after a boot.
        boolean behind = wall > now + tolerance && directory.mayHaveExpiringEntries();
        offsetMillis = aheadOfMachine || behind ? wall - now : 0;
        if (aheadOfMachine) {
            warnIfFarAhead(now, wall);
        } else if (!behind) {
            warned = false;
            now = wall;
        } else if (steppedForward) {
            warnIfFarBehind();
        }
        followedMillis = now;
        followedNanos = aheadOfMachine || behind ? followedNanos + TimeUnit.MILLISECONDS.toNanos(elapsed) : nanos;
        said = Math.max(said, now);
        return said;
    }

    /** Returns the time that has really passed although the monotonic clock has missed it. */
    private long newlySuspendedMillis() {
        long before = suspendedMillis;
        suspendedMillis = Math.max(before, source.suspendedMillis());
        return suspendedMillis - before;
    }

    private void warnIfFarBehind() {
        if (offsetMillis > ClockReset.TOLERANCE.toMillis()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the machine's clock was set forward, and is " + TimeUnit.MILLISECONDS.toSeconds(offsetMillis)
                            + " s ahead of the clock of the store in " + directory.path()
                            + "; TTLs are not affected, but absolute deadlines expire late. Correct the machine's clock,"
                            + " or reopen the store, which shortens all TTLs by that time");
        }
    }

    private void warnIfFarAhead(long storeMillis, long wallMillis) {
        long aheadMillis = storeMillis - wallMillis;
        if (!warned && aheadMillis > ClockReset.TOLERANCE.toMillis() && directory.mayHaveExpiringEntries()) {
            warned = true;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the clock of the store in " + directory.path() + " is "
                            + TimeUnit.MILLISECONDS.toSeconds(aheadMillis)
                            + " s ahead of the machine's, so absolute deadlines expire early, and TTLs pause while the"
                            + " store is closed; correct the machine's clock, or run 'kv doctor --reset-clock'");
        }
    }

    /**
     * Returns the time from which the TTLs of a write count. If the clock is ahead, a crash no longer sets it back
     * before that time.
     */
    long nowForWrite() {
        long now = now();
        wroteTtl = true;
        if (aheadOfMachine || lagging) {
            promise(now);
        }
        return now;
    }

    /**
     * Advances the persisted bound if necessary. Must be called before a key with this deadline is reported as expired.
     */
    void promise(long deadlineMillis) {
        if (deadlineMillis >= promised) {
            promiseMore(deadlineMillis);
        }
    }

    private void promiseMore(long deadlineMillis) {
        synchronized (writing) {
            if (deadlineMillis >= promised && !closed) {
                long now = now();
                boolean caughtUp = wroteTtl || now - deadlineMillis <= strideMillis;
                lagging = !caughtUp;
                long until = (caughtUp ? now : deadlineMillis + strideMillis) + AHEAD_MILLIS;
                strideMillis = caughtUp ? AHEAD_MILLIS : 2 * strideMillis;
                ahead = true;
                write(new ClockFile(until, AHEAD_MILLIS));
                promised = until;
            }
        }
    }

    /**
     * Writes the clock file. A failure is only logged, because a full disk must not fail reads. A lost update matters
     * only if the machine's clock is set back.
     */
    private void write(ClockFile file) {
        byte[] text = file.encode();
        try {
            directory.publish(FileNames.CLOCK, out -> out.append(text, 0, text.length));
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the time could not be written to " + directory.file(FileNames.CLOCK)
                            + "; if the clock is set back before the next opening, expired entries may come back",
                    e);
        }
    }

    /** Records the exact bound, so that the next process need not wait. Call it after the last read. */
    @Override
    public void close() {
        synchronized (writing) {
            if (!closed && (ahead || directory.mayHaveExpiringEntries())) {
                long now = now();
                if (aheadOfMachine || (ahead && wroteTtl)) {
                    write(new ClockFile(now, 0));
                } else if (ahead) {
                    write(new ClockFile(Math.min(now, promised), 0));
                }
            }
            closed = true;
        }
    }
}
