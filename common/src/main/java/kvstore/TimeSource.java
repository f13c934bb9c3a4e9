package kvstore;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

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

        /** Only Linux reports it: its uptime includes that time, and its monotonic clock does not. */
        @Override
        public long suspendedMillis() {
            try {
                String seconds = Files.readString(Path.of("/proc/uptime")).split(" ", 2)[0];
                return (long) (Double.parseDouble(seconds) * 1000) - TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
            } catch (IOException | NumberFormatException notLinux) {
                return 0;
            }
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
