package kvstore;

import java.util.concurrent.TimeUnit;
import kvstore.io.internal.OperatingSystem;
import kvstore.io.internal.Uninterruptible;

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
            var _ = Uninterruptible.await(() -> {
                TimeUnit.NANOSECONDS.sleep(end - System.nanoTime());
                return true;
            });
        }
    };

    /** Like {@link System#currentTimeMillis}. */
    long wallMillis();

    /** Like {@link System#nanoTime}. */
    long steadyNanos();

    /** Returns {@link #steadyNanos} in milliseconds. A clock that can jump by over 292 years must override this. */
    default long steadyMillis() {
        return Math.floorDiv(steadyNanos(), 1_000_000);
    }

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
