package kvstore.net.client;

import io.grpc.ClientCall;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import kvstore.net.link.Listeners;
import org.jspecify.annotations.Nullable;

/**
 * Limits the open scans and watches of one connection. gRPC silently queues calls beyond the server's limit, so an
 * application that leaks cursors would otherwise see what looks like an unresponsive server.
 *
 * <p><b>Threads.</b> Any.
 */
public final class OpenCalls {
    /** Leaves some of the server's call limit for the request stream and handshakes. */
    public static final int MOST = Listeners.MAX_CALLS - 10;

    private final Set<Object> open = ConcurrentHashMap.newKeySet();

    /**
     * Counts a call until it ends.
     *
     * @throws IllegalStateException if too many are open
     */
    public <Q, A> ClientCall<Q, A> add(ClientCall<Q, A> call) {
        if (open.size() >= MOST) {
            throw new IllegalStateException(
                    "too many cursors and watches of this client are open; close each one after use: open="
                            + open.size());
        }
        return addAlways(call);
    }

    /** Counts a call without enforcing the limit, for calls that may be queued. */
    public <Q, A> ClientCall<Q, A> addAlways(ClientCall<Q, A> call) {
        Object mark = new Object();
        return new SimpleForwardingClientCall<>(call) {
            @Override
            public void start(Listener<A> listener, Metadata headers) {
                open.add(mark);
                super.start(
                        new SimpleForwardingClientCallListener<>(listener) {
                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                open.remove(mark);
                                super.onClose(status, trailers);
                            }
                        },
                        headers);
            }

            @Override
            public void cancel(@Nullable String message, @Nullable Throwable cause) {
                open.remove(mark); // immediately: the caller may start another call before onClose runs
                super.cancel(message, cause);
            }
        };
    }
}
