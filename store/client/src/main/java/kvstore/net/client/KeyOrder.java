package kvstore.net.client;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import kvstore.net.link.Callbacks;
import kvstore.net.link.SerialExecutor;
import kvstore.net.link.Successors;
import kvstore.net.v1.Change;
import kvstore.net.v1.Written;
import org.jspecify.annotations.Nullable;

/**
 * Sends the writes of each key to a cluster in call order. Forwarding, elections and locks can reorder the writes that
 * are in flight, so a write starts only after the earlier writes of its keys have ended. Other keys do not wait.
 *
 * <p>So that a hot key does not cost one commit per write, a request also carries the waiting writes of its key as
 * {@link Successors}. A successor that is not acknowledged starts in its turn like any other write, so each failure
 * belongs to one write, and a leader may ignore successors.
 *
 * <p><b>Threads.</b> Any.
 */
final class KeyOrder {
    @FunctionalInterface
    interface Sender {
        /** Sends a write with its successors, and retries it until the deadline. */
        CompletableFuture<Written> send(ClusterWrite write, List<ClusterWrite> successors, long deadlineNanos);
    }

    private final class Pending extends QueuedWrite {
        private final List<ByteString> keys;
        private final ClusterWrite outgoing;
        private final List<Pending> dependents = new ArrayList<>();
        private int predecessors;
        private @Nullable Throwable earlierFailure;
        private int maxSuccessors = Successors.MAX_COUNT;

        Pending(ClusterWrite outgoing) {
            super(route);
            this.keys = outgoing.message.getChangesList().stream()
                    .map(Change::getKey)
                    .toList();
            this.outgoing = outgoing;
            Callbacks.whenDone(result, (written, failure) -> outgoing.end());
        }

        void completeIfAcknowledged() {
            Written written = outgoing.acknowledged;
            if (written != null) {
                result.complete(written);
            }
        }

        void expireAfter(Throwable earlier) {
            if (!isOverdue()) {
                return;
            }
            outgoing.end(); // first, because a canceled predecessor may just be starting its last attempt
            if (!outgoing.attempts.isInDoubt()) {
                failIfOverdue(earlier);
            } else {
                result.completeExceptionally(outgoing.attempts.outcome(rejection("this write " + OVERDUE, earlier)));
            }
        }
    }

    private final Route route;
    private final Sender sender;
    private final Consumer<ClusterWrite> onEnded;
    private final Executor serial = new SerialExecutor();

    /** The last unfinished asynchronous write of each key. Confined to the serial executor, like the writes' fields. */
    private final Map<ByteString, Pending> last = new HashMap<>();

    /**
     * Whether the last successful request with successors applied any. If not, requests probe with one. Ignored
     * successors keep their numbers, so the leader must store all later outcomes until each has had its own commit.
     */
    private volatile boolean appliesSuccessors;

    KeyOrder(Route route, Sender sender, Consumer<ClusterWrite> onEnded) {
        this.route = route;
        this.sender = sender;
        this.onEnded = onEnded;
    }

    CompletableFuture<Written> send(ClusterWrite outgoing, CallStyle style) {
        Pending write = new Pending(outgoing);
        serial.execute(() -> {
            for (ByteString key : write.keys) {
                Pending earlier = style == CallStyle.BLOCKING ? last.get(key) : last.put(key, write);
                if (earlier != null && earlier != write) {
                    earlier.dependents.add(write);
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
            write.expireAfter(write.earlierFailure);
        }
        if (write.result.isDone()) {
            serial.execute(() -> ended(write, write.earlierFailure));
            return;
        }
        List<Pending> successors = successorsOf(write);
        if (!successors.isEmpty()) {
            // That write starts only if this request applies no successor, as a leader may decide. It then probes with
            // a single one, so that not every request repeats the whole backlog.
            successors.get(0).maxSuccessors = 1;
        }
        List<ClusterWrite> outgoing =
                successors.stream().map(next -> next.outgoing).toList();
        write.track(sender.send(write.outgoing, outgoing, write.deadlineNanos), (written, failure) -> {
            boolean isAbandoned = failure != null && write.result.isDone();
            if (isAbandoned && !successors.isEmpty()) {
                endAfterLastAttempt(write, successors, failure);
                return;
            }
            if (failure == null && !outgoing.isEmpty()) {
                appliesSuccessors = outgoing.get(0).acknowledged != null;
            }
            write.complete(written, failure);
            successors.forEach(Pending::completeIfAcknowledged);
            serial.execute(() -> ended(write, failure));
        });
    }

    /**
     * Awaits the reply to an abandoned write for as long as any of its successors is wanted. After a pause, the oldest
     * write of a backlog always has less than a round trip left, so no request would otherwise complete again.
     */
    private void endAfterLastAttempt(Pending write, List<Pending> successors, @Nullable Throwable failure) {
        ClusterWrite next = successors.get(0).outgoing;
        CompletableFuture<?> replied = write.outgoing.lastAttempt.thenAccept(reply -> {
            if (reply.hasWritten()) {
                appliesSuccessors = next.acknowledged != null;
            }
            successors.forEach(Pending::completeIfAcknowledged);
        });
        CompletableFuture<?> unwanted = CompletableFuture.allOf(
                successors.stream().map(successor -> successor.result).toArray(CompletableFuture<?>[]::new));
        Callbacks.whenDone(
                CompletableFuture.anyOf(replied, unwanted),
                (done, lost) -> serial.execute(() -> ended(write, next.acknowledged == null ? failure : null)));
    }

    /** Returns the waiting writes that fit into the request of a write, in call order. */
    private List<Pending> successorsOf(Pending first) {
        int limit = appliesSuccessors ? first.maxSuccessors : 1;
        List<Pending> successors = new ArrayList<>();
        long bytes = first.outgoing.message.getSerializedSize();
        Pending next = first;
        while (next.dependents.size() == 1 && successors.size() < limit) {
            next = next.dependents.get(0);
            bytes += next.outgoing.message.getSerializedSize();
            if (bytes > Successors.MAX_BYTES || !next.outgoing.mayFollow(first.outgoing)) {
                break;
            }
            if (!next.result.isDone()) {
                successors.add(next);
            } else if (next.outgoing.id != null) {
                break; // may be in flight; see ClusterWrite.attempt
            }
        }
        return successors;
    }

    private void ended(Pending write, @Nullable Throwable failure) {
        onEnded.accept(write.outgoing);
        write.keys.forEach(key -> last.remove(key, write));
        for (Pending next : write.dependents) {
            // A queue that makes progress restarts the retry timeout of its writes, however long it is.
            long inherited = failure == null ? route.retryDeadlineNanos() : write.deadlineNanos;
            next.deadlineNanos += Math.max(0, inherited - next.deadlineNanos);
            next.earlierFailure = failure;
            next.predecessors--;
            startIfFirst(next);
        }
    }
}
