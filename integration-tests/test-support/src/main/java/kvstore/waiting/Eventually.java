package kvstore.waiting;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Polls for a condition that other threads or processes bring about without notification. The timeout is a generous
 * five minutes, because the machine may be busy.
 */
public final class Eventually {
    private static final long LEAST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(300);
    private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(5);

    private Eventually() {}

    /** Waits until the condition is true. */
    public static void isTrue(Callable<Boolean> condition) throws Exception {
        present(() -> condition.call() ? Optional.of(true) : Optional.empty());
    }

    /** Polls until {@code search} returns a value, and returns that value. */
    public static <T> T present(Callable<Optional<T>> search) throws Exception {
        return present(search, () -> "");
    }

    /** Polls until {@code search} returns a value. On timeout, the failure message includes {@code state}. */
    public static <T> T present(Callable<Optional<T>> search, Supplier<String> state) throws Exception {
        long started = System.nanoTime();
        while (true) {
            long looked = System.nanoTime();
            Optional<T> found = search.call();
            if (found.isPresent()) {
                return found.get();
            }
            long now = System.nanoTime();
            if (now - started > TIMEOUT_NANOS) {
                throw new AssertionError(
                        "what the test waits for has not happened within five minutes; " + state.get());
            }
            // Back off, so that polling does not starve the work being awaited.
            TimeUnit.NANOSECONDS.sleep(Math.min(LONGEST_PAUSE_NANOS, LEAST_PAUSE_NANOS + 3 * (now - looked)));
        }
    }
}
