package kvstore.net.client;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import kvstore.net.Moment;
import kvstore.net.link.ReadConditions;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;
import kvstore.net.v1.Written;

/**
 * The write path of a client: the {@link WritePipeline} for a single server, and {@link NumberedWrites} in {@link
 * KeyOrder} for a cluster. Thread-safe.
 */
public final class OrderedWrites {
    private final HandshakeState greeting;
    private final Route route;
    private final NumberedWrites numbered;
    private final WritePipeline pipeline;
    private final KeyOrder keyOrder;

    public OrderedWrites(HandshakeState greeting, Route route) {
        this.greeting = greeting;
        this.route = route;
        this.numbered = new NumberedWrites(greeting, route, Moment::now);
        this.pipeline = new WritePipeline(route);
        this.keyOrder = new KeyOrder(route, this::sendUntilDecided, numbered::release);
    }

    public CompletableFuture<Written> send(Write write, CallStyle style) {
        return send(write, "", style);
    }

    /** @param cluster as for {@link NumberedWrites#send(Write.Builder, String, long)} */
    CompletableFuture<Written> send(Write write, String cluster, CallStyle style) {
        if (cluster.isEmpty() && greeting.client().value() == 0) {
            Request request = Request.newBuilder().setWrite(write).build();
            return pipeline.send(
                    connection -> ReplyDecoder.result(connection.ask(request), route::follow, Reply::getWritten),
                    style);
        }
        if (write.getConditionsCount() > 0) {
            // The renewal of a lock, for example, must not wait for the attempts of other threads to take that lock.
            return sendAlone(write, cluster);
        }
        return keyOrder.send(new ClusterWrite(write, cluster), style);
    }

    private CompletableFuture<Written> sendAlone(Write write, String cluster) {
        return sendUntilDecided(new ClusterWrite(write, cluster), List.of(), route.retryDeadlineNanos());
    }

    /**
     * Sends a write to a cluster. If a retry reveals that the write was refused and the key has changed since, resends
     * it as a new write: it was not applied, and its conditions may hold now. That is not true of a transaction's reads.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // chain() unwraps the nested future
    private CompletableFuture<Written> sendUntilDecided(
            ClusterWrite write, List<ClusterWrite> successors, long deadlineNanos) {
        CompletableFuture<Written> sent = numbered.send(write, successors, deadlineNanos);
        return ReplyDecoder.chain(
                sent,
                sent.thenApply(written -> written.getRefusedCondition() == 0
                                || written.hasCurrent()
                                || ReadConditions.isCommit(write.message)
                        ? sent
                        : sendAlone(write.message, write.cluster)));
    }
}
