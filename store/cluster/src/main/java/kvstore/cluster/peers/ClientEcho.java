package kvstore.cluster.peers;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kvstore.cluster.contacts.Contacts;
import kvstore.cluster.contacts.Echo;
import kvstore.cluster.v1.ConfirmReply;
import kvstore.cluster.v1.ConfirmRequest;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeGrpc;
import kvstore.net.Address;
import kvstore.net.client.ConnectionProblem;
import kvstore.net.link.Authentication;
import kvstore.net.link.Channels;
import kvstore.net.link.ClientLoop;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges test messages with another node's client port. It does not use the {@link PeerLink}, where a lost large
 * packet would block the confirmation of reads.
 */
final class ClientEcho implements Echo {
    private static final ByteString PADDING = ByteString.copyFrom(new byte[PADDING_BYTES]);

    private final Member peer;
    private final String group;
    private final Contacts contacts;
    private @Nullable ManagedChannel channel;

    /** @param group the ID of the cluster's first group */
    ClientEcho(Member peer, String group, Contacts contacts) {
        this.peer = peer;
        this.group = group;
        this.contacts = contacts;
    }

    @Override
    public void exchangeSmall(Socket fresh) throws IOException {
        if (channel == null) { // an open channel has passed this check, and any failure closes it
            exchange(ByteString.EMPTY);
        }
    }

    @Override
    public void exchangeLarge() throws IOException {
        exchange(PADDING);
    }

    private void exchange(ByteString padding) throws IOException {
        Address address = Address.parse(peer.getAddress());
        if (channel == null) {
            channel = Channels.toNode(
                    address,
                    contacts.login(),
                    ClientLoop.forForwarding().eventLoop(),
                    Authentication.asNodeTo(peer.getId()));
        }
        CompletableFuture<Status> outcome = new CompletableFuture<>();
        StreamObserver<ConfirmRequest> requests = NodeGrpc.newStub(channel)
                .withDeadlineAfter(contacts.timing().unreachableTimeout().toMillis(), TimeUnit.MILLISECONDS)
                .confirm(new Response(outcome));
        requests.onNext(
                ConfirmRequest.newBuilder().setGroup(group).setPadding(padding).build());
        requests.onCompleted();
        Status status = outcome.join();
        if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
            throw new SocketTimeoutException("no echo");
        }
        if (!status.isOk()) {
            throw new IOException(ConnectionProblem.of(address, status), status.getCause());
        }
    }

    /** A node whose replica has stopped completes the call without a reply, which also shows that the link works. */
    private record Response(CompletableFuture<Status> outcome) implements StreamObserver<ConfirmReply> {
        @Override
        public void onNext(ConfirmReply reply) {
            outcome.complete(Status.OK);
        }

        @Override
        public void onError(Throwable failure) {
            outcome.complete(Status.fromThrowable(failure));
        }

        @Override
        public void onCompleted() {
            outcome.complete(Status.OK);
        }
    }

    @Override
    public void close() {
        if (channel != null) {
            channel.shutdownNow();
            channel = null;
        }
    }
}
