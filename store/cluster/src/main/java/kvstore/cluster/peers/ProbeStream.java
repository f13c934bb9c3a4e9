package kvstore.cluster.peers;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import kvstore.cluster.v1.ConfirmReply;
import kvstore.cluster.v1.ConfirmRequest;
import kvstore.net.link.Callbacks;
import org.jspecify.annotations.Nullable;

/**
 * One stream of probes to another node, for any groups. It may end at any moment, even while it is being opened.
 *
 * <p>A reply does not name its group, so the stream numbers the probes itself. A reply is thus never mistaken for that
 * of another group, or of a probe that was sent later.
 *
 * <p><b>Threads.</b> One sender at a time. Replies arrive on a network thread.
 */
final class ProbeStream implements StreamObserver<ConfirmReply> {
    /** Bounds the memory for a node that does not reply. Older probes are forgotten. */
    private static final int MAX_UNANSWERED = 1_024;

    /** A request for a replica's term and last log index. */
    record Probe(String group, Listener listener) {}

    /** Receives the reply to a probe, on a network thread. */
    @FunctionalInterface
    interface Listener {
        void replied(ProbeStream stream, ConfirmReply reply, long sentNanos);
    }

    private record Sent(long number, Listener listener, long nanos) {}

    /** Oldest first; guarded by itself. */
    private final Deque<Sent> unanswered = new ArrayDeque<>();

    private final Consumer<Status> onError;
    private final StreamObserver<ConfirmRequest> requests;
    private long lastNumber;
    private volatile boolean ended;
    private volatile boolean hasReplied;

    /** Whether a probe has been sent since the last reply. */
    private volatile boolean waiting;

    private long waitingSinceNanos;

    /** @param call starts the call whose replies go to its argument */
    ProbeStream(Function<ProbeStream, StreamObserver<ConfirmRequest>> call, Consumer<Status> onError) {
        this.onError = onError;
        this.requests = call.apply(this);
    }

    boolean isOpen() {
        return !ended;
    }

    /** Returns whether replies have stopped. False before the first one, because a handshake may be slow. */
    boolean isStalledFor(Duration timeout) {
        return hasReplied && waiting && System.nanoTime() - waitingSinceNanos >= timeout.toNanos();
    }

    void cancel() {
        ended = true;
        requests.onError(Status.CANCELLED.withDescription("no response").asException());
    }

    /** Sends at least one probe. They share a message. */
    void send(List<Probe> probes) {
        List<ConfirmRequest> numbered = new ArrayList<>(probes.size());
        long now = System.nanoTime();
        if (!waiting) {
            waitingSinceNanos = now;
            waiting = true;
        }
        synchronized (unanswered) {
            for (Probe probe : probes) {
                if (unanswered.size() == MAX_UNANSWERED) {
                    unanswered.remove();
                }
                unanswered.add(new Sent(++lastNumber, probe.listener, now));
                numbered.add(ConfirmRequest.newBuilder()
                        .setRound(lastNumber)
                        .setGroup(probe.group)
                        .build());
            }
        }
        requests.onNext(numbered.remove(0).toBuilder().addAllOthers(numbered).build());
    }

    @Override
    public void onNext(ConfirmReply reply) {
        waiting = false;
        hasReplied = true;
        deliver(reply);
        reply.getOthersList().forEach(this::deliver);
    }

    private void deliver(ConfirmReply reply) {
        Sent probe = take(reply.getRound());
        if (probe != null) { // an exception in one group must not end the stream of all
            Callbacks.run(() -> probe.listener.replied(this, reply, probe.nanos));
        }
    }

    /** Removes a probe, and the earlier ones, which the node has skipped. */
    private @Nullable Sent take(long number) {
        synchronized (unanswered) {
            while (!unanswered.isEmpty() && unanswered.element().number <= number) {
                Sent oldest = unanswered.remove();
                if (oldest.number == number) {
                    return oldest;
                }
            }
            return null;
        }
    }

    @Override
    public void onError(Throwable failure) {
        ended = true;
        onError.accept(Status.fromThrowable(failure));
    }

    @Override
    public void onCompleted() {
        ended = true;
    }
}
