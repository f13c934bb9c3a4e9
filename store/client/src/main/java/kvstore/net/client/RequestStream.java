package kvstore.net.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import kvstore.net.ConnectionLostException;
import kvstore.net.link.Failures;
import kvstore.net.link.MessageSizes;
import kvstore.net.v1.Replies;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Requests;
import kvstore.net.v1.StoreGrpc;
import org.jspecify.annotations.Nullable;

/**
 * Multiplexes the requests of all callers over one gRPC stream.
 *
 * <p>Callers only enqueue their requests. The network thread sends everything queued as one message, which amortizes
 * the per-message cost that dominates under load.
 *
 * <p><b>Threads.</b> {@link #ask} and {@link #end} are thread-safe. Everything else runs on the event loop, including
 * the completion of the callers' futures.
 */
public final class RequestStream extends ClientCall.Listener<Replies> {
    /** A pending request and the future for its reply. */
    private record Question(Request request, CompletableFuture<Reply> reply) {}

    private final Executor loop;
    private final ClientCall<Requests, Replies> call;
    private final Function<Status, String> onLost;
    private final Queue<Question> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean sendIsDue = new AtomicBoolean();

    // Confined to the event loop.
    private final FailureDetector detector = new FailureDetector();
    private final Map<Long, Question> unanswered = new LinkedHashMap<>();
    private long heardNanos;
    private long lastId;
    private @Nullable String lostBecause;

    /**
     * Opens the stream.
     *
     * @param options must run the call's listener in the loop
     * @param onLost called once when the stream ends, before pending requests fail; returns the error message
     */
    public static RequestStream open(
            Channel channel, CallOptions options, Executor loop, Function<Status, String> onLost) {
        RequestStream stream = new RequestStream(channel, options, loop, onLost);
        stream.call.start(stream, new Metadata());
        stream.call.request(1);
        return stream;
    }

    private RequestStream(Channel channel, CallOptions options, Executor loop, Function<Status, String> onLost) {
        this.loop = loop;
        this.onLost = onLost;
        this.call = channel.newCall(StoreGrpc.getExchangeMethod(), options);
    }

    public CompletableFuture<Reply> ask(Request request) {
        Question question = new Question(request, new CompletableFuture<>());
        waiting.add(question);
        if (sendIsDue.compareAndSet(false, true)) {
            loop.execute(() -> {
                sendIsDue.set(false); // before draining the queue, so that a later request schedules another send
                send();
            });
        }
        return question.reply();
    }

    /** Ends the stream. Idempotent. */
    public void end(Status reason) {
        loop.execute(() -> {
            call.cancel(reason.getDescription(), null);
            lose(reason, true);
        });
    }

    /**
     * Ends the stream if a get or write is pending and the server has sent nothing within the timeout. A connection may
     * be alive while its store hangs. Event loop only.
     */
    public void endIfSilent(Duration timeout) {
        if (owesQuickAnswer() && System.nanoTime() - heardNanos > timeout.toNanos()) {
            end(Status.DEADLINE_EXCEEDED.withDescription("no answer for " + timeout.toMillis() + " ms"));
        }
    }

    private boolean owesQuickAnswer() {
        return unanswered.values().stream().anyMatch(question -> isQuick(question.request()));
    }

    /**
     * Runs one tick of the failure detector. Event loop only.
     *
     * @param othersWait whether other calls on the same connection await a reply
     */
    public FailureDetector.Finding look(boolean othersWait) {
        boolean hasSent = !unanswered.isEmpty(); // if not, any queued requests still await the handshake
        return detector.look(othersWait || hasSent || !waiting.isEmpty(), hasSent && !call.isReady());
    }

    /** Records that the server is alive. Event loop only. */
    public void heard() {
        detector.heard();
    }

    /**
     * Fails the requests that can be retried on another server, because this one is unresponsive. New ones fail
     * immediately until it responds again. Requests that only this server can handle keep waiting. Event loop only.
     */
    public void sendElsewhere(String reason) {
        takeWhatCanMove(unanswered.values())
                .forEach(question ->
                        question.reply().completeExceptionally(new ConnectionLostException(reason, true, null)));
        refuseWhatCanMove(reason);
    }

    private void refuseWhatCanMove(String reason) {
        takeWhatCanMove(waiting)
                .forEach(question ->
                        question.reply().completeExceptionally(new ConnectionLostException(reason, false, null)));
    }

    private static List<Question> takeWhatCanMove(Collection<Question> questions) {
        List<Question> taken = new ArrayList<>();
        questions.removeIf(question -> canMove(question.request()) && taken.add(question));
        return taken;
    }

    @Override
    public void onReady() {
        send();
    }

    @Override
    public void onMessage(Replies replies) {
        heardNanos = System.nanoTime();
        detector.heard();
        call.request(1);
        for (Reply reply : replies.getRepliesList()) {
            Question question = unanswered.remove(reply.getId());
            if (question != null) { // if not, it was sent elsewhere meanwhile
                question.reply().complete(withId(reply, question.request().getId()));
            }
        }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        lose(status, !trailers.containsKey(Failures.DRAINED));
    }

    private void send() {
        if (lostBecause != null) {
            refuseWaiting(lostBecause);
            return;
        }
        if (detector.hasVanished()) {
            refuseWhatCanMove("the server gives no sign of life");
        }
        while (call.isReady() && !waiting.isEmpty()) {
            if (!owesQuickAnswer()) {
                heardNanos = System.nanoTime(); // the response timeout starts now
            }
            call.sendMessage(nextMessage());
        }
    }

    /** Builds a message from the queued requests, giving each a unique ID: as many as fit, but at least one. */
    private Requests nextMessage() {
        Requests.Builder message = Requests.newBuilder();
        int bytes = 0;
        for (Question next = waiting.peek(); next != null; next = waiting.peek()) {
            bytes += next.request().getSerializedSize();
            if (bytes > MessageSizes.FULL_MESSAGE_BYTES && message.getRequestsCount() > 0) {
                break;
            }
            waiting.remove();
            long id = ++lastId;
            unanswered.put(id, next);
            message.addRequests(next.request().toBuilder().setId(id));
        }
        return message.build();
    }

    /** @param inDoubt whether the server may have executed the unanswered requests */
    private void lose(Status status, boolean inDoubt) {
        if (lostBecause != null) {
            return;
        }
        String reason = onLost.apply(status);
        lostBecause = reason;
        List<Question> sent = new ArrayList<>(unanswered.values());
        unanswered.clear();
        sent.forEach(question -> question.reply()
                .completeExceptionally(new ConnectionLostException(reason, inDoubt, status.getCause())));
        refuseWaiting(reason);
    }

    private void refuseWaiting(String reason) {
        for (Question next = waiting.poll(); next != null; next = waiting.poll()) {
            next.reply().completeExceptionally(new ConnectionLostException(reason, false, null));
        }
    }

    /** Whether any server of the cluster can handle the request without the risk of executing it twice. */
    private static boolean canMove(Request request) {
        return switch (request.getOperationCase()) {
            case GET -> request.getGet().getSnapshot() == 0;
            case WRITE -> request.getWrite().getClient() != 0;
            case OPEN_SNAPSHOT, SHARD_CALL -> true;
            default -> false;
        };
    }

    private static boolean isQuick(Request request) {
        return request.hasGet() || request.hasWrite();
    }

    private static Reply withId(Reply reply, long id) {
        return reply.getId() == id ? reply : reply.toBuilder().setId(id).build();
    }
}
