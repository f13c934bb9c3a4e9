package kvstore.net.client;

import io.grpc.ClientCall;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.Status;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import kvstore.net.link.Channels;
import kvstore.net.link.ClientLoop;
import org.jspecify.annotations.Nullable;

/**
 * Limits the open scans and watches of one connection. A scan beyond the limit waits in a FIFO queue, and fails only if
 * no call ends for a whole timeout. gRPC would queue it too, but an application that leaks cursors would then see what
 * looks like an unresponsive server.
 *
 * <p><b>Threads.</b> Any.
 */
public final class OpenCalls {
    /** Leaves some of the server's call limit for the request stream and handshakes. */
    public static final int MOST = Channels.MAX_CALLS - 10;

    // Guarded by this.
    private final Set<ClientCall<?, ?>> open = new HashSet<>();
    private final SequencedMap<ClientCall<?, ?>, CompletableFuture<@Nullable Void>> waiting = new LinkedHashMap<>();
    private long ends;

    /**
     * Returns a future that completes when a {@linkplain #counted counted} call may start, or fails with an {@link
     * IllegalStateException}.
     */
    synchronized CompletableFuture<@Nullable Void> admit(ClientCall<?, ?> call, Duration timeout) {
        if (open.size() < MOST && waiting.isEmpty()) {
            open.add(call);
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<@Nullable Void> admitted = new CompletableFuture<>();
        waiting.put(call, admitted);
        rejectIfStalled(call, admitted, timeout.toNanos());
        return admitted;
    }

    private void rejectIfStalled(ClientCall<?, ?> call, CompletableFuture<?> admitted, long timeoutNanos) {
        long since = ends;
        ClientLoop.onTimeout(admitted, timeoutNanos, () -> {
            synchronized (this) {
                if (ends != since) {
                    rejectIfStalled(call, admitted, timeoutNanos);
                    return;
                }
                if (waiting.remove(call) == null) {
                    return;
                }
            }
            admitted.completeExceptionally(new IllegalStateException(
                    "too many cursors and watches of this client are open; close each one after use: open=" + MOST));
        });
    }

    /** Removes a call from the queue, if it is still waiting. */
    void withdraw(ClientCall<?, ?> call) {
        CompletableFuture<@Nullable Void> admitted;
        synchronized (this) {
            admitted = waiting.remove(call);
        }
        if (admitted != null) {
            admitted.cancel(false);
        }
    }

    private void end(ClientCall<?, ?> call) {
        Map.Entry<ClientCall<?, ?>, CompletableFuture<@Nullable Void>> next;
        synchronized (this) {
            if (open.remove(call)) {
                ends++;
            }
            next = open.size() < MOST ? waiting.pollFirstEntry() : null;
            if (next != null) {
                open.add(next.getKey());
            }
        }
        if (next != null) {
            next.getValue().complete(null);
        }
    }

    /** Counts a call from its start to its end, without waiting for the limit. */
    public <Q, A> ClientCall<Q, A> counted(ClientCall<Q, A> call) {
        return new SimpleForwardingClientCall<>(call) {
            @Override
            public void start(Listener<A> listener, Metadata headers) {
                ClientCall<Q, A> counted = this;
                synchronized (OpenCalls.this) {
                    open.add(counted);
                }
                super.start(
                        new SimpleForwardingClientCallListener<>(listener) {
                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                super.onClose(status, trailers);
                                end(counted);
                            }
                        },
                        headers);
            }

            @Override
            public void cancel(@Nullable String message, @Nullable Throwable cause) {
                super.cancel(message, cause);
                end(this); // immediately: the caller may start another call before onClose runs
            }
        };
    }
}
