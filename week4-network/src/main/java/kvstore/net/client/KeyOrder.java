package kvstore.net.client;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;
import kvstore.net.link.SerialExecutor;
import kvstore.net.v1.Written;
import org.jspecify.annotations.Nullable;

/**
 * Sends the writes of each key to a cluster in call order. Forwarding, elections and locks can reorder the writes that
 * are in flight, so a write starts only after the earlier writes of its keys have ended. Other keys do not wait.
 *
 * <p><b>Threads.</b> Any.
 */
final class KeyOrder {
    private final class Pending extends QueuedWrite {
        private final List<ByteString> keys;
        private final LongFunction<CompletableFuture<Written>> start;
        private final List<Pending> successors = new ArrayList<>();
        private int predecessors;
        private @Nullable Throwable earlierFailure;

        Pending(List<ByteString> keys, LongFunction<CompletableFuture<Written>> start) {
            super(route);
            this.keys = keys;
            this.start = start;
        }
    }

    private final Route route;
    private final Executor serial = new SerialExecutor();

    /** The last unfinished asynchronous write of each key. Confined to the serial executor, like the writes' fields. */
    private final Map<ByteString, Pending> last = new HashMap<>();

    KeyOrder(Route route) {
        this.route = route;
    }

    /** @param start sends the write, and retries it until the given deadline */
    CompletableFuture<Written> send(
            List<ByteString> keys, CallStyle style, LongFunction<CompletableFuture<Written>> start) {
        Pending write = new Pending(keys, start);
        serial.execute(() -> {
            for (ByteString key : keys) {
                Pending earlier = style == CallStyle.BLOCKING ? last.get(key) : last.put(key, write);
                if (earlier != null && earlier != write) {
                    earlier.successors.add(write);
                    write.predecessors++;
                }
            }
            startIfFirst(write);
        });
        return write.result;
    }

    private void startIfFirst(Pending write) {
        if (write.predecessors > 0) {
            return;
        }
        if (write.earlierFailure != null) {
            write.failIfOverdue(write.earlierFailure);
        }
        if (write.result.isDone()) {
            serial.execute(() -> ended(write, write.earlierFailure));
            return;
        }
        write.track(write.start.apply(write.deadlineNanos), (written, failure) -> {
            serial.execute(() -> ended(write, failure));
            write.complete(written, failure);
        });
    }

    private void ended(Pending write, @Nullable Throwable failure) {
        write.keys.forEach(key -> last.remove(key, write));
        for (Pending next : write.successors) {
            // A queue that makes progress restarts the retry timeout of its writes, however long it is.
            long inherited = failure == null ? route.retryDeadlineNanos() : write.deadlineNanos;
            next.deadlineNanos += Math.max(0, inherited - next.deadlineNanos);
            next.earlierFailure = failure;
            next.predecessors--;
            startIfFirst(next);
        }
    }
}
