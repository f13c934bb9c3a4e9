package kvstore.replication;

import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.internal.ForwardingCursor;
import kvstore.net.Address;
import kvstore.net.Login;
import kvstore.net.StoreConnection;
import kvstore.net.client.ConnectionProblem;
import kvstore.net.link.Channels;
import kvstore.net.link.OneShard;
import kvstore.replication.v1.FetchReply;
import kvstore.replication.v1.FetchRequest;
import kvstore.replication.v1.ReplicationGrpc;

/** A gRPC link to a leader. A lost connection is reestablished on the next call. */
public final class RemoteLeader implements LeaderLink {

    private static final int TIMEOUT_SECONDS = 30;

    private final String address;
    private final Login login;
    private final ManagedChannel channel;

    /** @param address {@code host:port} */
    public RemoteLeader(String address) {
        this(address, Login.NONE);
    }

    /** Creates a link to a leader that requires TLS certificates. */
    public RemoteLeader(String address, Login login) {
        this.login = login;
        Address endpoint = Address.parse(address);
        this.address = endpoint.toString();
        this.channel = Channels.toLeader(endpoint, login);
    }

    @Override
    public FetchReply fetch(FetchRequest request) throws IOException {
        try {
            return ReplicationGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .fetch(request);
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                throw new IOException(
                        "the server at " + address
                                + " cannot be followed; it is a standby or a cluster node, so name a primary that runs kv serve",
                        e);
            }
            channel.resetConnectBackoff();
            Optional<String> refusal = ConnectionProblem.refusal(Address.parse(address), e.getStatus());
            if (refusal.isPresent()) {
                throw new LeaderAwayException(refusal.get(), e, true); // retryable: the certificate may be renewed
            }
            String why = e.getStatus().getDescription();
            throw new LeaderAwayException(
                    "no answer from " + address
                            + (why == null ? "" : " (" + why.lines().findFirst().orElse("") + ")"),
                    e);
        }
    }

    /**
     * Scans as a peer server, which bypasses quorum reads. Otherwise the first standby would wait for its own
     * confirmation.
     */
    @Override
    public Cursor scan(KeyRange range) throws IOException {
        StoreConnection connection = StoreConnection.open(address, login, OneShard.expected());
        try {
            Snapshot snapshot = connection.snapshot(true).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            return new CursorOverNetwork(connection, snapshot, snapshot.scan(range));
        } catch (IOException | ExecutionException | TimeoutException e) {
            connection.close();
            throw away(e);
        } catch (InterruptedException e) {
            connection.close();
            Thread.currentThread().interrupt();
            throw away(e);
        }
    }

    private static LeaderAwayException away(Exception cause) {
        return new LeaderAwayException(String.valueOf(cause.getMessage()), cause);
    }

    /** A cursor that translates I/O failures to {@link LeaderAwayException}. */
    private static final class CursorOverNetwork extends ForwardingCursor {
        private final StoreConnection connection;
        private final Snapshot snapshot;

        CursorOverNetwork(StoreConnection connection, Snapshot snapshot, Cursor cursor) {
            super(cursor);
            this.connection = connection;
            this.snapshot = snapshot;
        }

        @Override
        public boolean next() throws IOException {
            try {
                return cursor.next();
            } catch (IOException e) {
                throw away(e);
            }
        }

        @Override
        public void close() throws IOException {
            try (connection;
                    snapshot;
                    cursor) {
                return;
            } catch (IOException e) {
                throw away(e);
            }
        }
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
