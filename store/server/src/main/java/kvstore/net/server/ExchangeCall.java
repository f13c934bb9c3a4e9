package kvstore.net.server;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.util.concurrent.EventExecutor;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import kvstore.net.link.Callbacks;
import kvstore.net.link.Failures;
import kvstore.net.link.MessageSizes;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Replies;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Requests;

/**
 * The server side of a request stream, with backpressure.
 *
 * <p><b>Memory.</b> The number of requests in flight is limited, and a request counts until its reply has been sent.
 * The next message is read only after all requests of the previous one are dispatched. So the server soon stops reading
 * from a client that reads no replies. {@link AdmittedRequests} charges the requests to the memory budget.
 *
 * <p><b>Threads.</b> All methods run on the connection's event loop, except {@link #answer}, which any thread may call.
 */
final class ExchangeCall implements StreamObserver<Requests> {
    /** The status of calls that are ended by a server shutdown. */
    static final Status STOPPED = Status.UNAVAILABLE.withDescription("the server is being stopped");

    private static final long QUIET_MILLIS = 100;

    private static final Failure STOPPING = Failures.of(
            Reason.UNAVAILABLE,
            "the server is being stopped, and has not done this; send it again, or to another server");

    private final AdmittedRequests admitted;
    private final StreamMemory memory;
    private final ServerCallStreamObserver<Replies> client;
    private final EventExecutor loop;
    private final Consumer<ExchangeCall> onEnd;
    private final Queue<Reply> replies = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean sendIsDue = new AtomicBoolean();
    private final InFlightLimit limit;

    // Confined to the event loop.
    private List<Request> arrived = List.of();
    private int passedOn;
    private int unanswered;

    /** The size of the replies that gRPC has taken, and may not have written yet. */
    private long bufferedBytes;

    private boolean messageIsAskedFor;
    private boolean clientIsDone;
    private boolean heardSomething;
    private boolean closing;
    private boolean ended;

    /** @param onEnd runs once, when the call has ended in any way */
    ExchangeCall(
            SnapshotRequests service,
            ServerCallStreamObserver<Replies> client,
            EventExecutor loop,
            StreamMemory memory,
            Consumer<ExchangeCall> onEnd) {
        this.admitted = new AdmittedRequests(service, memory, this::answer);
        this.memory = memory;
        this.client = client;
        this.loop = loop;
        this.limit = new InFlightLimit(memory.budget(), memory.isNode());
        this.onEnd = onEnd;
        client.disableAutoRequest();
        client.setOnReadyHandler(this::send);
        client.setOnCancelHandler(this::end);
    }

    /** Reads the first message. */
    void start() {
        readMore();
    }

    @Override
    public void onNext(Requests message) {
        messageIsAskedFor = false;
        heardSomething = true;
        arrived = message.getRequestsList();
        passedOn = 0;
        readMore();
    }

    @Override
    public void onCompleted() {
        clientIsDone = true;
        completeIfDone();
    }

    @Override
    public void onError(Throwable failure) {
        end(); // the connection is gone, so there is no client to notify
    }

    /**
     * Rejects new requests as safe to retry elsewhere, and ends the call once it is idle. A graceful shutdown therefore
     * leaves no write with an unknown outcome.
     */
    void drain() {
        loop.execute(() -> {
            closing = true;
            endWhenQuiet();
        });
    }

    private void endWhenQuiet() {
        if (ended) {
            return;
        }
        if (heardSomething || unanswered > 0) {
            heardSomething = false;
            Callbacks.later(loop, TimeUnit.MILLISECONDS.toNanos(QUIET_MILLIS), this::endWhenQuiet);
            return;
        }
        Metadata trailers = new Metadata();
        trailers.put(Failures.DRAINED, "true");
        client.onError(STOPPED.asRuntimeException(trailers));
        end();
    }

    private void readMore() {
        passOn();
        if (passedOn == arrived.size()) { // an idle call must not keep its last message, which is no longer charged
            arrived = List.of();
            passedOn = 0;
        }
        askForMessage();
    }

    /** Dispatches requests from the current message, up to the in-flight limit. */
    private void passOn() {
        while (passedOn < arrived.size() && unanswered < limit.most()) {
            int count = Math.min(arrived.size() - passedOn, limit.most() - unanswered);
            List<Request> next = arrived.subList(passedOn, passedOn + count);
            passedOn += count;
            unanswered += count;
            ask(next);
        }
    }

    /** Requests the next message, if the current one is fully dispatched and the in-flight limit allows more. */
    private void askForMessage() {
        boolean hasRoom = passedOn == arrived.size() && unanswered < limit.most();
        if (hasRoom && !messageIsAskedFor && !clientIsDone && !ended) {
            messageIsAskedFor = true;
            client.request(1);
        }
    }

    private void ask(List<Request> requests) {
        if (closing) {
            memory.answered(AdmittedRequests.bytes(requests));
            requests.forEach(request -> admitted.deliver(Failures.reply(request.getId(), STOPPING)));
        } else if (!ended) {
            admitted.ask(requests);
        }
    }

    private void answer(Reply reply) {
        limit.replied(reply.getSerializedSize());
        replies.add(reply);
        if (sendIsDue.compareAndSet(false, true)) {
            try {
                loop.execute(() -> {
                    sendIsDue.set(false); // before draining the queue, so that a later reply schedules another send
                    send();
                });
            } catch (RejectedExecutionException e) {
                replies.clear(); // the server was closed, and all connections with it
            }
        }
    }

    private void send() {
        while (!ended && isReady() && !replies.isEmpty()) {
            client.onNext(nextMessage());
        }
        if (ended) {
            replies.clear();
        }
        admitted.retry();
        readMore();
        completeIfDone();
    }

    /** Returns whether gRPC has written the earlier replies, and if so releases their memory. */
    private boolean isReady() {
        boolean isReady = client.isReady();
        memory.blocked(!isReady);
        if (isReady && bufferedBytes > 0) {
            memory.addReply(-bufferedBytes);
            bufferedBytes = 0;
        }
        return isReady;
    }

    private Replies nextMessage() {
        Replies.Builder message = Replies.newBuilder();
        int messageBytes = 0;
        for (Reply next = replies.peek(); next != null; next = replies.peek()) {
            int bytes = next.getSerializedSize();
            if (messageBytes > 0 && messageBytes + bytes > MessageSizes.FULL_MESSAGE_BYTES) {
                break;
            }
            messageBytes += bytes;
            message.addReplies(replies.remove());
        }
        bufferedBytes += messageBytes;
        unanswered -= message.getRepliesCount();
        return message.build();
    }

    private void completeIfDone() {
        if (clientIsDone && !ended && unanswered == 0 && passedOn == arrived.size()) {
            client.onCompleted();
            end();
        }
    }

    private void end() {
        if (!ended) {
            ended = true;
            replies.clear();
            admitted.close();
            onEnd.accept(this);
        }
    }
}
