package kvstore.io.internal;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Retries blocking calls that an interrupt has ended, and restores the interrupt status afterwards. */
public final class Uninterruptible {

    private Uninterruptible() {}

    /** A wait that can be repeated. A timed one must compute its remaining time on each call. */
    public interface Wait<T extends @Nullable Object, E extends Exception> {
        T run() throws InterruptedException, E;
    }

    /** I/O that opens its own channel, because an interrupt closes the channel. */
    public interface ChannelIo<T extends @Nullable Object> {
        T run() throws IOException;
    }

    public static <T extends @Nullable Object, E extends Exception> T await(Wait<T, E> wait) throws E {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return wait.run();
                } catch (InterruptedException _) {
                    interrupted = true;
                }
            }
        } finally {
            restore(interrupted);
        }
    }

    /** Waits on a monitor, which the caller must hold, until a condition is true. */
    public static void waitUntil(Object monitor, BooleanSupplier condition) {
        var _ = await(() -> {
            while (!condition.getAsBoolean()) {
                monitor.wait();
            }
            return true;
        });
    }

    public static <T extends @Nullable Object> T io(ChannelIo<T> io) throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            while (true) {
                try {
                    return io.run();
                } catch (ClosedByInterruptException _) {
                    interrupted |= Thread.interrupted();
                }
            }
        } finally {
            restore(interrupted);
        }
    }

    private static void restore(boolean interrupted) {
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
