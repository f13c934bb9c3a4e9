package kvstore.net.client;

import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import kvstore.net.ConnectionLostException;
import kvstore.net.link.Failures;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.ScanPage;
import kvstore.net.v1.ScanRequest;
import org.jspecify.annotations.Nullable;

/**
 * The client side of a scan call, which pulls one page per request.
 *
 * <p><b>Threads.</b> {@link #next} is for one thread at a time; the network thread completes the pages.
 */
public final class PageStream extends ClientCall.Listener<ScanPage> {
    private final ClientCall<ScanRequest, ScanPage> call;
    private final OpenCalls calls;
    private final Duration timeout;
    private final Function<Status, String> explain;
    private final AtomicBoolean cancelled = new AtomicBoolean();

    /** The last use of the call. Uses are chained, because the call starts in whichever thread admits it. */
    private volatile CompletableFuture<?> used;

    // Set before the page is requested; read by the network thread.
    private volatile CompletableFuture<ScanPage> page = new CompletableFuture<>();
    // Set once by the network thread.
    private volatile @Nullable ConnectionLostException lost;

    /**
     * Starts the call as soon as the connection admits it.
     *
     * @param timeout the timeout for each page
     * @param explain converts the call's final status to an error message
     */
    public PageStream(
            ClientCall<ScanRequest, ScanPage> scan,
            OpenCalls calls,
            Duration timeout,
            Function<Status, String> explain) {
        this.call = calls.counted(scan);
        this.calls = calls;
        this.timeout = timeout;
        this.explain = explain;
        this.used = calls.admit(call, timeout).thenRun(() -> call.start(this, new Metadata()));
    }

    /** Requests a page. The previous page must have arrived. */
    CompletableFuture<ScanPage> next(ScanRequest request) {
        CompletableFuture<ScanPage> next = new CompletableFuture<>();
        used = used.whenComplete((_, failure) -> {
            if (failure == null) {
                send(request, next);
            } else {
                next.completeExceptionally(failure instanceof CompletionException ? failure.getCause() : failure);
            }
        });
        return next;
    }

    private void send(ScanRequest request, CompletableFuture<ScanPage> next) {
        page = next;
        ConnectionLostException earlier = lost;
        if (earlier != null) {
            next.completeExceptionally(earlier);
        } else {
            call.sendMessage(request);
            call.request(1);
        }
        Status late = Status.DEADLINE_EXCEEDED.withDescription("no page of a scan for " + timeout.toMillis() + " ms");
        var _ = next.completeOnTimeout(
                ScanPage.newBuilder()
                        .setFailure(Failures.of(Reason.UNAVAILABLE, explain.apply(late)))
                        .build(),
                timeout.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    /** Ends the call, and returns whether it was still open. Further calls have no effect. */
    boolean cancel() {
        if (cancelled.getAndSet(true)) {
            return false;
        }
        boolean wasOpen = lost == null;
        calls.withdraw(call);
        used = used.thenRun(() -> call.cancel("the cursor is closed", null));
        return wasOpen;
    }

    @Override
    public void onMessage(ScanPage message) {
        page.complete(message);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        ConnectionLostException failure = new ConnectionLostException(explain.apply(status), true, status.getCause());
        lost = failure;
        page.completeExceptionally(failure);
    }
}
