package kvstore.simple.server;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Function;
import kvstore.net.v1.Replies;
import kvstore.net.v1.Request;
import kvstore.net.v1.Requests;

/**
 * One client's stream of requests, with backpressure. Requests are executed only while the client reads their replies,
 * and its next message is read only after the previous one. gRPC calls one method at a time.
 */
final class Exchange implements StreamObserver<Requests> {
    /** With the largest values, this many replies take 1 MiB. */
    static final int MAX_UNREAD_REPLIES = 16;

    private static final System.Logger LOG = System.getLogger(Exchange.class.getName());

    private final ServerCallStreamObserver<Replies> client;
    private final Function<Requests, Replies> execute;
    private final Queue<Request> waiting = new ArrayDeque<>();
    private boolean isMessageRequested;
    private boolean clientIsDone;
    private boolean isEnded;

    Exchange(ServerCallStreamObserver<Replies> client, Function<Requests, Replies> execute) {
        this.client = client;
        this.execute = execute;
        client.disableAutoRequest();
        client.setOnReadyHandler(this::proceed);
        client.setOnCancelHandler(waiting::clear);
        proceed();
    }

    @Override
    public void onNext(Requests requests) {
        isMessageRequested = false;
        waiting.addAll(requests.getRequestsList());
        proceed();
    }

    private void proceed() {
        while (!waiting.isEmpty() && client.isReady()) {
            Requests.Builder some = Requests.newBuilder();
            while (!waiting.isEmpty() && some.getRequestsCount() < MAX_UNREAD_REPLIES) {
                some.addRequests(waiting.remove());
            }
            client.onNext(execute.apply(some.build()));
        }
        if (!waiting.isEmpty() || isEnded) {
            return;
        }
        if (clientIsDone) {
            isEnded = true;
            client.onCompleted();
        } else if (!isMessageRequested) {
            isMessageRequested = true;
            client.request(1);
        }
    }

    @Override
    public void onError(Throwable cause) {
        LOG.log(Level.DEBUG, "the client disconnected", cause);
    }

    @Override
    public void onCompleted() {
        clientIsDone = true;
        proceed();
    }
}
