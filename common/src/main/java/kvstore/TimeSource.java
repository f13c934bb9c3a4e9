package kvstore;

import java.util.concurrent.TimeUnit;
import kvstore.io.internal.OperatingSystem;

/**
 * A machine's wall clock and monotonic clock. A store needs both to expire keys: the wall clock can be changed, and the
 * monotonic clock does not give the date.
 *
 * <p><b>Threads.</b> Any.
 */
public interface TimeSource {
    /** The clocks of this machine. */
    TimeSource SYSTEM = new TimeSource() {
        @Override
        public long wallMillis() {
            return System.currentTimeMillis();
        }

        @Override
        public long steadyNanos() {
            return System.nanoTime();
        }

        @Override
        public long suspendedMillis() {
            return OperatingSystem.suspendedMillis();
        }

        @Override
        public void sleep(long millis) {
            long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
            boolean interrupted = false;
            for (long left = end - System.nanoTime(); left > 0; left = end - System.nanoTime()) {
                try {
                    TimeUnit.NANOSECONDS.sleep(left);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    };

    /** Like {@link System#currentTimeMillis}. */
    long wallMillis();

    /** Like {@link System#nanoTime}. */
    long steadyNanos();

    /**
     * Returns the time for which the machine has been suspended and {@link #steadyNanos} has stopped, from an arbitrary
     * origin. It is constant if that is unknown.
     */
    default long suspendedMillis() {
        return 0;
    }

    /** Sleeps uninterruptibly, and preserves the interrupt status. */
    void sleep(long millis);
}
