package kvstore.cluster.peers;

import io.grpc.ClientInterceptor;
import java.io.Closeable;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kvstore.Snapshot;
import kvstore.cluster.contacts.Contacts;
import kvstore.cluster.contacts.Partitions;
import kvstore.consensus.NotProposedException;
import kvstore.net.ConnectionLostException;
import kvstore.net.Login;
import kvstore.net.StoreConnection;
import kvstore.net.WatchReceiver;
import kvstore.net.link.Authentication;
import kvstore.net.link.Callbacks;
import kvstore.net.link.Failures;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.WatchRequest;

/** Forwards requests that only another node can serve. All clients share one connection per node. Thread-safe. */
public final class Forwarder implements Closeable {
    private final Map<String, StoreConnection> connections = new ConcurrentHashMap<>();
    private final Partitions partitions;
    private final Login login;
    private final ClientInterceptor toOwnCluster;

    /** @param cluster this cluster's ID, so that a node of another cluster rejects the requests */
    Forwarder(Contacts contacts, UUID cluster) {
        this.partitions = contacts.partitions();
        this.login = contacts.login();
        this.toOwnCluster = Authentication.asNodeTo(cluster.toString());
    }

    /** Sends a request to another node on this node's own behalf. */
    public CompletableFuture<Reply> ask(String address, Request request) {
        return to(address).ask(request);
    }

    /**
     * Forwards a client's request. The reply includes a redirect hint to the node that would have responded sooner,
     * unless no node could.
     *
     * @param why supplies the error message if no reply arrives
     */
    public void passOn(String address, Request request, Supplier<String> why, Consumer<Reply> answer) {
        Callbacks.whenDone(
                ask(address, request),
                (reply, failure) -> answer.accept(
                        failure == null ? withLeader(reply, address) : unanswered(request, failure, why.get())));
    }

    private static Reply withLeader(Reply reply, String asked) {
        if (reply.hasFailure() && reply.getFailure().getReason() == Reason.UNAVAILABLE) {
            return reply.toBuilder().clearSoonerAt().build();
        }
        return reply.getSoonerAt().isEmpty()
                ? reply.toBuilder().setSoonerAt(asked).build()
                : reply;
    }

    /**
     * Returns the reply to a request whose outcome is unknown. Reads and writes with a client ID can be retried.
     *
     * @param why the error message
     */
    public static Reply unanswered(Request request, Throwable failure, String why) {
        Throwable cause = Failures.unwrap(failure);
        boolean notSent = cause instanceof NotProposedException
                || (cause instanceof ConnectionLostException lost && !lost.sent());
        boolean repeatable = !request.hasWrite() || request.getWrite().getClient() != 0 || notSent;
        Failure told = repeatable
                ? Failures.of(Reason.UNAVAILABLE, why).toBuilder()
                        .setMaybeApplied(request.hasWrite() && !notSent)
                        .build()
                : Failures.of(
                        Reason.FAILED,
                        "it is not known whether the write was applied; read the key to find out: " + why);
        return Failures.reply(request.getId(), told);
    }

    public CompletableFuture<HelloReply> hello(String address, HelloRequest request) {
        return to(address).hello(request.toBuilder().setForwarded(true).build());
    }

    /**
     * Opens a snapshot on another node.
     *
     * @param group empty for the cluster's first group
     * @param toLeader whether that node is believed to be the leader, in which case it must not forward the request
     */
    public CompletableFuture<Snapshot> snapshot(String address, String group, boolean toLeader) {
        return group.isEmpty() ? to(address).snapshot(toLeader) : to(address).snapshot(group, toLeader);
    }

    public WatchReceiver.Source watch(String address, WatchRequest request, WatchReceiver receiver) {
        return to(address).watch(request, receiver);
    }

    /**
     * Returns whether the last connection to a node is closed or unresponsive, so that callers can try other nodes
     * first.
     */
    public boolean isLost(String address) {
        StoreConnection last = connections.get(address);
        return last != null && (last.isClosed() || last.isSilent());
    }

    /** Returns the connection to a node. For a partitioned node it is closed, so requests fail immediately. */
    private StoreConnection to(String address) {
        return connections.compute(address, (at, known) -> {
            boolean cut = partitions.has(at);
            StoreConnection connection = known;
            if (connection == null || (connection.isClosed() && !cut)) {
                connection = StoreConnection.openForForwarding(at, login, toOwnCluster);
                connection.noticeSilence();
            }
            if (cut) {
                connection.close();
            }
            return connection;
        });
    }

    /** Closes the connections to partitioned nodes, which fails their in-flight requests. */
    public void hangUp() {
        connections.forEach((address, connection) -> {
            if (partitions.has(address)) {
                connection.close();
            }
        });
    }

    @Override
    public void close() {
        connections.values().forEach(StoreConnection::close);
    }
}
