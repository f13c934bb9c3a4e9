package kvstore.course.raft.node;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import kvstore.KeyValueStore;
import kvstore.Limits;
import kvstore.Snapshot;
import kvstore.StoreStats;
import kvstore.WriteBatch;
import kvstore.net.RefusedException;
import kvstore.net.StatsMessage;
import kvstore.net.StoreService;
import kvstore.net.link.Failures;
import kvstore.net.v1.Change;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Found;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;
import kvstore.raft.Command;
import kvstore.raft.Effect.Answer;
import kvstore.raft.Effect.Result;
import kvstore.raft.Event;
import kvstore.raft.Role;
import kvstore.raft.Status;
import kvstore.raft.store.Replica;
import kvstore.raft.store.StateMachine;
import kvstore.simple.raft.Capacity;
import kvstore.simple.raft.ClusterFile;
import kvstore.simple.raft.NodeThread;
import org.jspecify.annotations.Nullable;

/** The client API of a Raft node. Each read or write becomes one event and is answered when the node completes it. */
final class RaftService implements StoreService {
    /** Values are capped because each peer message is one line held in memory. */
    private static final int MAX_VALUE_BYTES = 64 << 10;

    private static final String LESSON = "this is a lesson's store; for your data, there is 'kv cluster start'";

    /** Completion callback for a request. */
    private interface Waiting {
        void end(Result result) throws IOException;
    }

    private final ClusterFile cluster;
    private final KeyValueStore state;
    private final NodeThread node;
    private final Capacity capacity;

    /** Raft client ID. The node acts as the client, with a new ID after each restart. */
    private final String self = UUID.randomUUID().toString();

    // Both confined to the node's thread.
    private final Map<kvstore.raft.Request, Waiting> waiting = new HashMap<>();
    private long last;

    RaftService(ClusterFile cluster, KeyValueStore state, NodeThread node) {
        this.cluster = cluster;
        this.state = state;
        this.node = node;
        this.capacity = new Capacity(state);
    }

    @Override
    public CompletableFuture<HelloReply> hello(HelloRequest request) {
        List<String> addresses = cluster.names().stream()
                .map(name -> RaftCluster.HOST + ":" + cluster.clientPort(name))
                .toList();
        return CompletableFuture.completedFuture(HelloReply.newBuilder()
                .setEngine("raft")
                .setMaxKeyBytes(Limits.MAX_KEY_BYTES)
                .setMaxValueBytes(MAX_VALUE_BYTES)
                .setMaxWriteBytes(4 * MAX_VALUE_BYTES)
                .addAllAddresses(addresses)
                .build());
    }

    @Override
    public void ask(List<Request> requests, Consumer<Reply> answer) {
        requests.forEach(request -> node.execute(replica -> begin(request, answer, replica)));
    }

    private void begin(Request request, Consumer<Reply> answer, Replica replica) throws IOException {
        Reply.Builder reply = Reply.newBuilder().setId(request.getId());
        switch (request.getOperationCase()) {
            case GET ->
                replica.step(new Event.Read(number(result -> {
                    if (result == Result.DONE) {
                        reply.setFound(found(request));
                    } else {
                        reply.setFailure(failure(result));
                    }
                    answer.accept(reply.build());
                })));
            case WRITE -> {
                String refusal = refusal(request.getWrite());
                if (refusal != null) {
                    answer.accept(reply.setFailure(Failures.of(Reason.UNSUPPORTED, refusal))
                            .build());
                    return;
                }
                byte[] change = StateMachine.change(batch(request.getWrite()));
                replica.step(new Event.Write(new Command(
                        number(result -> {
                            if (result != Result.DONE) {
                                reply.setFailure(failure(result));
                            }
                            answer.accept(reply.build());
                        }),
                        change)));
            }
            case STATS ->
                answer.accept(reply.setFigures(StatsMessage.of(stats(replica.status())))
                        .build());
            case SYNC -> answer.accept(reply.build()); // acknowledged writes are already durable on a majority
            default ->
                answer.accept(reply.setFailure(Failures.of(Reason.UNSUPPORTED, LESSON))
                        .build());
        }
    }

    /** Assigns the next request ID and registers its completion callback. */
    private kvstore.raft.Request number(Waiting end) {
        kvstore.raft.Request request = new kvstore.raft.Request(self, ++last);
        waiting.put(request, end);
        return request;
    }

    /** Handles the Raft node's result for a request. The store must be in the state that the request observed. */
    void answer(Answer answer) {
        Waiting end = waiting.remove(answer.request());
        try {
            if (end != null) { // null if the request came from a Redis client, or was already reported as in doubt
                end.end(answer.result());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Found found(Request request) throws IOException {
        byte[] value = state.get(request.getGet().getKey().toByteArray());
        return value == null
                ? Found.getDefaultInstance()
                : Found.newBuilder().setValue(ByteString.copyFrom(value)).build();
    }

    private static Failure failure(Result result) {
        return result == Result.NOT_LEADER
                ? Failures.of(Reason.UNAVAILABLE, "no node leads now, or another one; 'kv raft status' says which")
                : Failures.of(Reason.FAILED, "the leader was replaced; perhaps it is done: look before you repeat it");
    }

    private @Nullable String refusal(Write write) throws IOException {
        boolean plain = write.getConditionsCount() == 0
                && write.getChangesList().stream()
                        .allMatch(change -> change.getKind() != Change.Kind.TOUCH
                                && change.getTtlMillis() == 0
                                && change.getDeadlineMillis() == 0
                                && !change.getKeepTtl());
        boolean puts = write.getChangesList().stream().anyMatch(change -> change.getKind() == Change.Kind.PUT);
        if (!plain) {
            return "it knows no conditions and no times to live: " + LESSON;
        }
        return puts && !capacity.admits(write.getSerializedSize()) ? Capacity.FULL + ": " + LESSON : null;
    }

    private static WriteBatch batch(Write write) {
        WriteBatch batch = new WriteBatch();
        for (Change change : write.getChangesList()) {
            if (change.getKind() == Change.Kind.PUT) {
                batch.put(change.getKey().toByteArray(), change.getValue().toByteArray());
            } else {
                batch.delete(change.getKey().toByteArray());
            }
        }
        return batch;
    }

    private StoreStats stats(Status status) {
        return StoreStats.of(state.stats().value("memtable_size").orElse(0), 0)
                .with("leads", status.role() == Role.LEADER ? 1 : 0, "")
                .with(RaftCluster.nameOf(status.role()), 1, "")
                .with("last_index", status.log().lastIndex(), "entries")
                .with("term", status.term(), "")
                .with("committed", status.commit(), "entries");
    }

    /** Returns a linearizable snapshot for scans. */
    @Override
    public CompletableFuture<Snapshot> snapshot(boolean forwarded) {
        CompletableFuture<Snapshot> snapshot = new CompletableFuture<>();
        node.execute(replica -> replica.step(new Event.Read(number(result -> {
            if (result == Result.DONE) {
                snapshot.complete(state.snapshot());
            } else {
                Failure failure = failure(result);
                snapshot.completeExceptionally(new RefusedException(failure.getReason(), failure.getMessage()));
            }
        }))));
        return snapshot;
    }
}
