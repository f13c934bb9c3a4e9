package kvstore.net.client;

import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import kvstore.net.WatchReceiver;
import kvstore.net.link.Failures;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.WatchReply;
import kvstore.net.v1.WatchRequest;

/**
 * The client side of a watch call, with flow control: it requests the next message only when the receiver is ready.
 *
 * <p><b>Threads.</b> Any. The network thread calls the receiver.
 */
public final class WatchStream extends ClientCall.Listener<WatchReply> implements WatchReceiver.Source {
    private final ClientCall<WatchRequest, WatchReply> call;
    private final WatchReceiver receiver;
    private final Function<Status, String> explain;

    /** Whether a message has been requested but not yet delivered. */
    private final AtomicBoolean nextIsAskedFor = new AtomicBoolean();

    private final AtomicBoolean over = new AtomicBoolean();

    private WatchStream(
            ClientCall<WatchRequest, WatchReply> call, WatchReceiver receiver, Function<Status, String> explain) {
        this.call = call;
        this.receiver = receiver;
        this.explain = explain;
    }

    /**
     * Starts a watch.
     *
     * @param explain converts the call's final status to an error message
     */
    public static WatchStream begin(
            ClientCall<WatchRequest, WatchReply> call,
            WatchRequest request,
            WatchReceiver receiver,
            Function<Status, String> explain) {
        WatchStream stream = new WatchStream(call, receiver, explain);
        call.start(stream, new Metadata());
        call.sendMessage(request);
        call.halfClose();
        stream.proceed();
        return stream;
    }

    @Override
    public void proceed() {
        if (!over.get() && receiver.isReady() && nextIsAskedFor.compareAndSet(false, true)) {
            call.request(1);
        }
    }

    @Override
    public void close() {
        over.set(true);
        call.cancel("the watch is closed", null);
    }

    @Override
    public void onMessage(WatchReply reply) {
        if (reply.hasFailure()) {
            end(reply.getFailure());
        } else if (!over.get()) {
            receiver.send(reply);
        }
        nextIsAskedFor.set(false); // before the readiness check, so that a later proceed() is not lost
        proceed();
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        end(
                status.getCode() == Status.Code.UNIMPLEMENTED
                        ? Failures.of(Reason.UNSUPPORTED, "this server does not support watches")
                        : Failures.of(Reason.UNAVAILABLE, explain.apply(status)));
    }

    private void end(Failure failure) {
        if (over.compareAndSet(false, true)) {
            receiver.fail(failure);
        }
    }
}
