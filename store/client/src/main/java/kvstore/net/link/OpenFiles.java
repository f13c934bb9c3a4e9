package kvstore.net.link;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.util.concurrent.TimeUnit;

/**
 * Tracks the process's file descriptors against their limit ({@code ulimit -n}). A store has to stop if it cannot open
 * its next file, so clients are admitted only while at most three quarters are in use.
 *
 * <p><b>Threads.</b> Any.
 */
public final class OpenFiles {
    private static final OperatingSystemMXBean SYSTEM = ManagementFactory.getOperatingSystemMXBean();
    private static final long MAX = SYSTEM instanceof UnixOperatingSystemMXBean unix
            ? unix.getMaxFileDescriptorCount()
            : Long.MAX_VALUE; // Windows has no such limit

    /** A margin for uncounted descriptors, and for changes between a failure and the check. */
    private static final long LAST = 16;

    /** How long a count is cached. Counting takes longer the more descriptors are open. */
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    // Both fields are written under the class lock.
    private static long estimate;
    private static long lookedNanos;

    private OpenFiles() {}

    /** Returns the file descriptor limit. */
    public static long most() {
        return MAX;
    }

    private static long open() {
        if (!(SYSTEM instanceof UnixOperatingSystemMXBean unix)) {
            return 0;
        }
        try {
            return unix.getOpenFileDescriptorCount();
        } catch (InternalError e) { // counting needs a descriptor itself, and none is left
            return MAX;
        }
    }

    private static boolean leavesTooFew(long open) {
        return open > MAX - MAX / 4;
    }

    /** Returns whether a failure just now may have been caused by running out of file descriptors. */
    public static boolean hasRunOut() {
        return open() >= MAX - LAST;
    }

    /** Returns a warning with a remedy if clients are being rejected for lack of descriptors; otherwise empty. */
    public static String trouble() {
        long open = open();
        return leavesTooFew(open + LAST) // rejecting clients keeps the count just below the limit
                ? "of the " + MAX + " files and connections that this process may have open, " + open
                        + " are; more clients are refused. Raise the limit (ulimit -n, or LimitNOFILE of a service)"
                : "";
    }

    /** Counts a new connection, and returns whether enough descriptors remain for the store's files. */
    public static synchronized boolean mayOpen() {
        long now = System.nanoTime();
        if (lookedNanos == 0 || now - lookedNanos > LOOK_NANOS) {
            estimate = open();
            lookedNanos = now;
        }
        estimate++;
        return !leavesTooFew(estimate);
    }
}
