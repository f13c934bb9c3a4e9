package kvstore.clock;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import kvstore.TimeSource;
import kvstore.directory.ClockFile;
import kvstore.directory.ClockMarks;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;

/**
 * The monotonic clock by which a store's keys expire. It follows the machine's clock, but not its steps in either
 * direction: it keeps running from where it was, so TTLs stay exact. After a step, it follows the machine's clock with
 * a constant <em>lag</em>, which is negative if this clock is <em>ahead</em>. Stored deadlines are in this clock's time,
 * so the lag is added to every time that leaves the engine, and subtracted from every deadline that enters it.
 *
 * <p>Only a positive lag is persisted. With a negative one, a correction of the machine's clock while the store is closed
 * would expire keys early. The next process derives it from the bound instead.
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

    /** Changes only at a step of the machine's clock. */
    private volatile long lagMillis;

    /** The lag in the file. */
    private volatile long recordedLagMillis;

    /** The greatest lag that {@link #monotonicMillis} has included, in any run. Guarded by {@link #writing}. */
    private long leadMillis;

    /** The last reading of this clock, before pauses, and the monotonic time of that reading. Guarded by this. */
    private long followedMillis;

    private long followedSteadyMillis;

    /** The last result of {@link TimeSource#suspendedMillis}. Guarded by this. */
    private long suspendedMillis;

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

    private StoreClock(DataDirectory directory, TimeSource source, ClockFile file) {
        long from = file.millis();
        this.directory = directory;
        this.source = source;
        this.said = from;
        this.promised = from;
        this.suspendedMillis = source.suspendedMillis();
        this.followedMillis = Math.max(from, source.wallMillis() - file.lagMillis());
        this.lagMillis = file.lagMillis();
        this.recordedLagMillis = file.lagMillis();
        this.leadMillis = file.leadMillis();
        this.followedSteadyMillis = source.steadyMillis();
    }

    static StoreClock open(DataDirectory directory, TimeSource source) throws IOException {
        if (source.equals(ClockReset.STOPPED)) {
            return new StoreClock(directory, source, ClockFile.NONE);
        }
        List<String> marks =
                directory.mayHaveExpiringEntries() ? ClockMarks.names(directory.disk(), directory.path()) : List.of();
        ClockFile file = ClockMarks.raise(ClockFile.read(directory.disk(), directory.file(FileNames.CLOCK)), marks);
        long left = Math.min(file.millis() + file.lagMillis() - source.wallMillis(), file.aheadMillis());
        if (left > 0) {
            source.sleep(left);
        }
        StoreClock clock = new StoreClock(directory, source, file);
        if (!marks.isEmpty()) {
            clock.bestEffort(() -> {
                clock.write(file.millis(), file.aheadMillis());
                ClockMarks.delete(directory.disk(), directory.path(), marks);
            });
        }
        clock.warnIfFarAhead(file.millis(), source.wallMillis());
        return clock;
    }

    /** Returns the time in epoch milliseconds. Never decreases. */
    long now() {
        long wall = source.wallMillis();
        long lag = lagMillis;
        if (wall - lag == said) {
            return wall - lag;
        }
        long now = lookCloser(wall);
        if (lag != lagMillis) {
            bestEffort(this::recordLag);
        }
        return now;
    }

    /** Returns the machine's time minus this clock's, as of the last call of {@link #now}. */
    long lagMillis() {
        return lagMillis;
    }

    /** Returns the machine's time or a later one. Never decreases, even if a step forward is undone. */
    long monotonicMillis() {
        synchronized (writing) {
            long now = now();
            if (lagMillis > leadMillis && !closed) {
                leadMillis = lagMillis;
                bestEffort(this::recordTime);
            }
            return now + leadMillis;
        }
    }

    private synchronized long lookCloser(long earlierWall) {
        // A reading from before a step, made by a thread that then waited for the lock, must not undo that step.
        long wall = isStep(earlierWall - said - lagMillis, MAX_CORRECTED_MILLIS) ? source.wallMillis() : earlierWall;
        long steady = source.steadyMillis();
        long elapsed = steady - followedSteadyMillis;
        long tolerance = MAX_CORRECTED_MILLIS + elapsed / DRIFT_DIVISOR;
        long now = followedMillis + elapsed;
        if (wall - now - lagMillis > tolerance) {
            now += newlySuspendedMillis();
        }
        if (isStep(wall - now - lagMillis, tolerance)) {
            // Without TTLs, a step forward harms nothing, and it is often the first synchronization after a boot.
            boolean ignored = isStep(wall - now, tolerance) && (wall < now || directory.mayHaveExpiringEntries());
            lagMillis = ignored ? wall - now : 0;
        }
        now = wall - lagMillis;
        if (lagMillis < 0) {
            warnIfFarAhead(now, wall);
        } else {
            warned = false;
        }
        followedMillis = now;
        followedSteadyMillis = steady;
        said = Math.max(said, now);
        return said;
    }

    private static boolean isStep(long gainedMillis, long tolerance) {
        return gainedMillis > tolerance || gainedMillis < -MAX_CORRECTED_MILLIS;
    }

    /** Returns the time that has really passed although the monotonic clock has missed it. */
    private long newlySuspendedMillis() {
        long before = suspendedMillis;
        suspendedMillis = Math.max(before, source.suspendedMillis());
        return suspendedMillis - before;
    }

    private void warnIfFarAhead(long storeMillis, long wallMillis) {
        long aheadMillis = storeMillis - wallMillis;
        if (!warned && aheadMillis > ClockReset.TOLERANCE.toMillis() && directory.mayHaveExpiringEntries()) {
            warned = true;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the clock of the store in " + directory.path() + " is "
                            + TimeUnit.MILLISECONDS.toSeconds(aheadMillis)
                            + " s ahead of the machine's, so TTLs pause while the store is closed;"
                            + " correct the machine's clock, or run 'kv doctor' for the remedy");
        }
    }

    /**
     * Returns the time from which the TTLs of a write count. If the clock is ahead, a crash no longer sets it back
     * before that time.
     *
     * @throws IOException if a new lag cannot be persisted; the next process would shorten the TTLs by it
     */
    long nowForWrite() throws IOException {
        long now = now();
        if (lagToRecord() != recordedLagMillis) {
            recordLag();
        }
        wroteTtl = true;
        if (lagMillis < 0 || lagging) {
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
                if (source instanceof ClockMarks.Marking reader) {
                    long exact = Math.min(until, now); // the next process need not wait for it
                    bestEffort(() -> reader.mark(exact));
                    promised = exact;
                } else {
                    ahead = true;
                    bestEffort(() -> write(until, AHEAD_MILLIS));
                    promised = until;
                }
            }
        }
    }

    /** Also records the time, from which the next process resumes if the step is undone while the store is closed. */
    private void recordLag() throws IOException {
        synchronized (writing) {
            if (lagToRecord() != recordedLagMillis && !closed) {
                recordTime();
            }
        }
    }

    private void recordTime() throws IOException {
        long until = Math.max(promised, said + AHEAD_MILLIS);
        ahead = true;
        write(until, AHEAD_MILLIS);
        promised = until;
    }

    private long lagToRecord() {
        return Math.max(0, lagMillis);
    }

    private void write(long boundMillis, long aheadMillis) throws IOException {
        ClockFile file = new ClockFile(boundMillis, aheadMillis, lagToRecord(), leadMillis);
        byte[] text = file.encode();
        directory.publish(FileNames.CLOCK, out -> out.append(text, 0, text.length));
        recordedLagMillis = file.lagMillis();
    }

    /**
     * Only logs a failure, because a full disk must not fail reads. A lost update matters only if the machine's clock is
     * stepped.
     */
    private void bestEffort(Expiry.Write update) {
        try {
            update.run();
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the time could not be written to " + directory.file(FileNames.CLOCK)
                            + "; after a step of the machine's clock, the next opening may misjudge TTLs",
                    e);
        }
    }

    /** Records the exact bound, so that the next process need not wait. Call it after the last read. */
    @Override
    public void close() {
        synchronized (writing) {
            if (!closed && (ahead || directory.mayHaveExpiringEntries())) {
                long now = now();
                if (lagMillis != 0 || (ahead && wroteTtl)) {
                    bestEffort(() -> write(now, 0));
                } else if (ahead) {
                    bestEffort(() -> write(Math.min(now, promised), 0));
                }
            }
            closed = true;
        }
    }
}
