package kvstore.cluster.group;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import kvstore.net.link.Callbacks;
import org.jspecify.annotations.Nullable;

/**
 * Coalesces concurrent callers into one request. A caller that arrives while a request is in flight joins the next one,
 * so a result is never older than the call.
 *
 * <p>Thread-safe.
 */
public final class RequestCoalescer<T> {
    private final Supplier<CompletableFuture<T>> question;
    private @Nullable CompletableFuture<T> next;
    private boolean inFlight;

    public RequestCoalescer(Supplier<CompletableFuture<T>> question) {
        this.question = question;
    }

    /** Returns the result of a request that starts after this call. */
    public CompletableFuture<T> join() {
        CompletableFuture<T> joined;
        boolean ask;
        synchronized (this) {
            if (next == null) {
                next = new CompletableFuture<>();
            }
            joined = next;
            ask = !inFlight;
            inFlight = true;
        }
        if (ask) {
            askNext();
        }
        return joined;
    }

    private void askNext() {
        CompletableFuture<T> waiting = take();
        if (waiting != null) {
            Callbacks.whenDone(ask(), (answer, failure) -> {
                askNext(); // first, because the waiters' callbacks may be slow
                if (failure == null) {
                    waiting.complete(answer);
                } else {
                    waiting.completeExceptionally(failure);
                }
            });
        }
    }

    /** Never throws: failures complete the returned future, so waiters are notified and the next round still starts. */
    private CompletableFuture<T> ask() {
        try {
            return question.get();
        } catch (RuntimeException | Error e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private synchronized @Nullable CompletableFuture<T> take() {
        CompletableFuture<T> taken = next;
        next = null;
        inFlight = taken != null;
        return taken;
    }
}
