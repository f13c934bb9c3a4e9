package kvstore.net.client;

import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kvstore.net.link.ClientLoop;
import org.jspecify.annotations.Nullable;

/** An upper bound on the duration of each call of a client, including reconnects and retries. Immutable. */
public final class CallTimeout {
    /** No timeout. */
    public static final CallTimeout NONE = new CallTimeout(null);

    private final @Nullable Duration timeout;

    private CallTimeout(@Nullable Duration timeout) {
        this.timeout = timeout;
    }

    /**
     * Returns a bound of the given length.
     *
     * @throws IllegalArgumentException if the timeout is shorter than a millisecond
     */
    public static CallTimeout of(Duration timeout) {
        if (timeout.compareTo(Duration.ofMillis(1)) < 0) {
            throw new IllegalArgumentException("a timeout must be at least one millisecond: timeout=" + timeout);
        }
        return new CallTimeout(timeout);
    }

    /** Returns the shorter of this timeout and another duration. */
    public Duration min(Duration other) {
        return timeout != null && timeout.compareTo(other) < 0 ? timeout : other;
    }

    /** Returns the given future, which fails with a {@link SocketTimeoutException} unless it completes in time. */
    public <T extends @Nullable Object> CompletableFuture<T> limit(CompletableFuture<T> call) {
        if (timeout != null && !call.isDone()) {
            long millis = TimeUnit.MILLISECONDS.convert(timeout);
            Runnable expire = () -> call.completeExceptionally(new SocketTimeoutException(
                    "no response within the timeout of " + millis + " ms; " + ReplyDecoder.OUTCOME_UNKNOWN));
            ClientLoop.onTimeout(call, TimeUnit.NANOSECONDS.convert(timeout), expire);
        }
        return call;
    }
}
