package kvstore.cluster.requests;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.cluster.state.ExtensionState;
import kvstore.net.Caller;
import kvstore.net.StoreService;
import kvstore.net.WatchReceiver;
import kvstore.net.link.Failures;
import kvstore.net.store.ClearWrite;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Sync;
import kvstore.net.v1.WatchRequest;

/**
 * A per-caller wrapper of the node's service. It stamps each write with the caller's identity, which is kept through
 * forwarding and in the log. Request fields reserved for nodes are ignored or rejected if a client sets them.
 *
 * <p>Thread-safe.
 */
public final class CallerIdentityService implements StoreService {
    /** The error message for an internal call that does not come from a node. */
    public static final String REFUSAL =
            "only the nodes of this cluster may make this request; use 'kv backup' for a copy of the data, and"
                    + " 'kv cluster status' for the state of the nodes";

    private final StoreService node;
    private final Caller caller;
    private final LongSupplier clients;

    /** The user name; empty if the caller has all rights anyway. */
    private final String user;

    /** @param clients the number of client IDs allocated, as far as this node knows */
    public CallerIdentityService(StoreService node, Caller caller, LongSupplier clients) {
        this.clients = clients;
        this.user = caller.isUser() ? caller.claim().name() : "";
        this.node = node;
        this.caller = caller;
    }

    @Override
    public CompletableFuture<HelloReply> hello(HelloRequest request) {
        return node.hello(request.toBuilder()
                .setForwarded(request.getForwarded() && caller.isNode())
                .build());
    }

    @Override
    public void ask(List<Request> requests, Consumer<Reply> answer) {
        List<Request> checked = new ArrayList<>(requests.size());
        for (Request request : requests) {
            // A shard accepts any new client ID. Once a huge ID had expired there, the shard would reject all lower
            // ones.
            if (!user.isEmpty() && request.getWrite().getClient() > clients.getAsLong()) {
                answer.accept(Failures.reply(
                        request.getId(), Failures.of(Reason.UNAVAILABLE, "this node does not know the client's ID")));
            } else if (ExtensionState.isCommand(request.getWrite()) && !caller.isNode()) {
                answer.accept(Failures.reply(request.getId(), Failures.of(ClusterLimits.notAKey())));
            } else if (ClearWrite.is(request.getWrite()) && !caller.isNode()) {
                answer.accept(Failures.reply(request.getId(), Failures.of(ClusterLimits.clearsAll())));
            } else if (request.hasShardCall() && !caller.isNode()) {
                answer.accept(Failures.reply(request.getId(), Failures.of(Reason.DENIED, REFUSAL)));
            } else {
                checked.add(signed(withinRights(request)));
            }
        }
        node.ask(checked, answer);
    }

    @Override
    public void getAtomically(List<Request> gets, Executor workers, Consumer<Reply> answer) {
        node.getAtomically(gets, workers, answer);
    }

    private Request withinRights(Request request) {
        boolean mayHaveNodeFields = request.getForwarded()
                || request.hasSync()
                || !request.getGroup().isEmpty();
        if (!mayHaveNodeFields || caller.isNode()) {
            return request;
        }
        Request.Builder ofClient = request.toBuilder().clearForwarded().clearGroup();
        return (request.hasSync() ? ofClient.setSync(Sync.getDefaultInstance()) : ofClient).build();
    }

    /** Stamps a write with its caller, unless a node has done so and forwarded it. */
    private Request signed(Request request) {
        return !request.hasWrite() || caller.isNode()
                ? request
                : request.toBuilder()
                        .setWrite(request.getWrite().toBuilder()
                                .setCaller(caller.host())
                                .setUser(user))
                        .build();
    }

    @Override
    public CompletableFuture<Snapshot> snapshot(boolean forwarded) {
        return node.snapshot(forwarded && caller.isNode());
    }

    @Override
    public CompletableFuture<Snapshot> scanSnapshot(KeyRange range) {
        return node.scanSnapshot(range);
    }

    @Override
    public CompletableFuture<Snapshot> transactionSnapshot() {
        return node.transactionSnapshot();
    }

    @Override
    public boolean isSharded() {
        return node.isSharded();
    }

    @Override
    public CompletableFuture<Snapshot> snapshotOf(String group, boolean forwarded) {
        return caller.isNode() ? node.snapshotOf(group, forwarded) : CompletableFuture.failedFuture(refusal(group));
    }

    @Override
    public WatchReceiver.Source watch(WatchRequest request, WatchReceiver client) {
        if (request.getGroup().isEmpty() || caller.isNode()) {
            return node.watch(request, client);
        }
        client.fail(Failures.of(refusal(request.getGroup())));
        return WatchReceiver.NOTHING;
    }

    private static IllegalArgumentException refusal(String group) {
        return new IllegalArgumentException(
                "only the nodes of this cluster may ask for one group; leave it out: group=" + group);
    }
}
