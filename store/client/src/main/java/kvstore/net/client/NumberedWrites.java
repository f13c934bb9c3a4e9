package kvstore.net.client;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import kvstore.net.Moment;
import kvstore.net.RefusedException;
import kvstore.net.StoreConnection;
import kvstore.net.link.Callbacks;
import kvstore.net.link.Failures;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Write;
import kvstore.net.v1.Written;
import org.jspecify.annotations.Nullable;

/**
 * Sends writes with sequence numbers, so that the server can deduplicate retries.
 *
 * <p>If the cluster has expired the client's session and a write was {@linkplain WriteNumbers#wasNotDone certainly not
 * applied}, the client obtains a new ID and resends the write.
 *
 * <p>A different cluster may have taken over the same address, and also assigns a new ID. A write sent to the old
 * cluster is not retried on the new one: it may have been applied, and its effect may have been carried over.
 *
 * <p><b>Threads.</b> Any.
 */
public final class NumberedWrites {
    private final HandshakeState greeting;
    private final Route route;
    private final Supplier<Moment> clock;
    private final WriteNumbers numbers = new WriteNumbers();

    /** Guarded by this. */
    private CompletableFuture<@Nullable Void> renewal = CompletableFuture.completedFuture(null);

    public NumberedWrites(HandshakeState greeting, Route route, Supplier<Moment> clock) {
        this.greeting = greeting;
        this.route = route;
        this.clock = clock;
    }

    /**
     * Sends a write, and retries it until the deadline.
     *
     * @param cluster the ID of the cluster to whose revisions the write refers; the write fails with {@code
     *     SNAPSHOT_GONE} instead of going to another one. Empty for a write that may go to any server
     */
    public CompletableFuture<Written> send(Write.Builder write, String cluster, long deadlineNanos) {
        return send(new ClusterWrite(write.build(), cluster), List.of(), deadlineNanos);
    }

    /** @param waiting the next writes of the key, to send as successors. The caller must {@link #release} each */
    @SuppressWarnings("FutureReturnValueIgnored") // chain() unwraps the nested future
    CompletableFuture<Written> send(ClusterWrite write, List<ClusterWrite> waiting, long deadlineNanos) {
        ClientId current = greeting.client();
        ClusterWrite.Id earlier = write.id;
        ClientId client = earlier == null ? current : earlier.client();
        String cluster = write.cluster;
        if (!cluster.isEmpty() && !cluster.equals(client.cluster())) {
            return CompletableFuture.failedFuture(
                    new RefusedException(Reason.SNAPSHOT_GONE, "its snapshot is from another cluster"));
        }
        if (client.value() == 0) {
            return ask(write, write.message, List.of(), connection -> true, route::follow, deadlineNanos);
        }
        Moment now = clock.get();
        ClusterWrite.Id id = identify(write, client, now);
        List<ClusterWrite> successors = new ArrayList<>();
        for (ClusterWrite next : waiting) {
            if (!client.equals(current) || !identify(next, client, now).client().equals(client)) {
                break;
            }
            successors.add(next);
        }
        Write numbered = write.message.toBuilder()
                .setClient(client.value())
                .setNumber(id.number())
                .setWaitingFrom(numbers.waitingFrom())
                .build();

        AtomicReference<Reply> last = new AtomicReference<>(Reply.getDefaultInstance());
        CompletableFuture<Written> written = ask(
                write,
                numbered,
                successors,
                client::isKnownTo,
                reply -> {
                    last.set(reply);
                    route.follow(reply);
                },
                deadlineNanos);
        Callbacks.whenDone(written, (done, failure) -> release(write));
        CompletableFuture<CompletableFuture<Written>> next = written.handle((done, failure) -> {
            if (failure == null || !wasNotDone(failure, id.assigned())) {
                return written;
            }
            Write.Builder rest = WriteNumbers.rest(
                    numbered, Objects.requireNonNull(last.get()).getFailure());
            CompletableFuture<?> renewed = renewed(client).copy(); // other writes share the renewal
            return ReplyDecoder.chain(
                    renewed, renewed.thenApply(ready -> send(rest, cluster, route.retryDeadlineNanos())));
        });
        return ReplyDecoder.chain(written, next);
    }

    private ClusterWrite.Id identify(ClusterWrite write, ClientId client, Moment now) {
        ClusterWrite.Id id = write.id;
        if (id == null) {
            id = new ClusterWrite.Id(client, numbers.next(), now);
            write.id = id;
        }
        return id;
    }

    /** Lets the cluster discard the outcome of a write that will not be retried. Idempotent. */
    void release(ClusterWrite write) {
        ClusterWrite.Id id = write.id;
        if (id != null) {
            numbers.answered(id.number());
        }
    }

    /** @param mayHave tests whether a write with this client ID may be sent to a server */
    private CompletableFuture<Written> ask(
            ClusterWrite write,
            Write message,
            List<ClusterWrite> successors,
            Predicate<StoreConnection> mayHave,
            Consumer<Reply> look,
            long deadlineNanos) {
        boolean repeatable = write.id != null;
        CompletableFuture<Written> last =
                RetryLoop.until(deadlineNanos, route, firstKey(message), repeatable, connection -> {
                    if (!mayHave.test(connection)) {
                        return CompletableFuture.failedFuture(ofAnotherCluster(write.isSent));
                    }
                    return ReplyDecoder.result(write.attempt(connection, message, successors), look, Reply::getWritten);
                });
        return repeatable
                ? ReplyDecoder.abandonTogether(
                        last,
                        last.exceptionallyCompose(
                                failure -> CompletableFuture.failedFuture(write.attempts.outcome(failure))))
                : last;
    }

    private static RefusedException ofAnotherCluster(boolean sent) {
        return sent
                ? new RefusedException(
                        Reason.FAILED,
                        "another cluster has the address now, and it is not known whether the last one did this write; read the"
                                + " key to find out")
                : new RefusedException(Reason.CLIENT_FORGOTTEN, "another cluster has the address now; write again");
    }

    private static @Nullable ByteString firstKey(Write write) {
        if (write.getConditionsCount() > 0) {
            return write.getConditions(0).getKey();
        }
        return write.getChangesCount() > 0 ? write.getChanges(0).getKey() : null;
    }

    private boolean wasNotDone(Throwable thrown, Moment first) {
        Throwable failure = thrown instanceof CompletionException ? thrown.getCause() : thrown;
        return failure instanceof RefusedException refused
                && WriteNumbers.wasNotDone(refused.reason(), first, clock.get());
    }

    /** Completes when the expired client ID has been replaced. */
    private synchronized CompletableFuture<@Nullable Void> renewed(ClientId forgotten) {
        if (greeting.client().equals(forgotten) && renewal.isDone()) {
            renewal = RetryLoop.begin(
                    route,
                    null,
                    true,
                    connection ->
                            connection.hello(greeting.requestOfNewClient()).thenCompose(this::greeted));
        }
        return renewal;
    }

    private CompletableFuture<@Nullable Void> greeted(HelloReply reply) {
        if (reply.hasFailure()) {
            return CompletableFuture.failedFuture(Failures.exception(reply.getFailure()));
        }
        if (greeting.isOfWrongCluster(reply)) {
            return CompletableFuture.failedFuture(
                    new RefusedException(Reason.UNAVAILABLE, "a node of an earlier cluster has answered"));
        }
        greeting.received(reply);
        return CompletableFuture.completedFuture(null);
    }
}
