package kvstore.net.client;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import kvstore.Cursor;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.Limits;
import kvstore.Snapshot;
import kvstore.net.VersionedSnapshot;
import kvstore.net.link.Ranges;
import kvstore.net.v1.CloseSnapshot;
import kvstore.net.v1.Get;
import kvstore.net.v1.ReadPoint;
import kvstore.net.v1.RenewSnapshot;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.SnapshotLease;
import org.jspecify.annotations.Nullable;

/** A handle to a leased snapshot on a server. It is valid only as long as the connection that opened it. */
public final class RemoteSnapshot implements VersionedSnapshot {
    /** Allows two renewals to fail before the lease expires. */
    private static final int RENEWALS_IN_A_LEASE = 3;

    private final ReadConnection connection;
    private final long id;
    private final List<ReadPoint> readPoints;
    private final CallTimeout timeout;

    // Set once, by close.
    private volatile boolean closed;

    private RemoteSnapshot(ReadConnection connection, SnapshotLease lease, CallTimeout timeout) {
        this.timeout = timeout;
        this.connection = connection;
        this.id = lease.getSnapshot();
        this.readPoints = lease.getReadPointsList();
        connection.repeat(Math.max(1, lease.getLeaseMillis() / RENEWALS_IN_A_LEASE), this::renew);
    }

    /**
     * Takes a snapshot on the server.
     *
     * @param request an {@code OpenSnapshot} request
     * @param timeout applies to each read of the snapshot
     */
    public static CompletableFuture<Snapshot> open(ReadConnection connection, Request request, CallTimeout timeout) {
        return ReplyDecoder.result(
                connection.ask(request), reply -> new RemoteSnapshot(connection, reply.getSnapshot(), timeout));
    }

    @Override
    public List<ReadPoint> readPoints() {
        return readPoints;
    }

    /** Returns the ID of the cluster that took the snapshot; empty for a single server. */
    String cluster() {
        return connection.cluster();
    }

    @Override
    public byte @Nullable [] get(byte[] key) throws IOException {
        return read(key, ReplyDecoder::value);
    }

    @Override
    public @Nullable Entry find(byte[] key) throws IOException {
        return read(key, ReplyDecoder::entry);
    }

    private <T extends @Nullable Object> T read(byte[] key, Function<Reply, T> decode) throws IOException {
        Limits.checkKey(key);
        checkOpen();
        Get get = Get.newBuilder()
                .setKey(ByteString.copyFrom(key))
                .setSnapshot(id)
                .build();
        return ReplyDecoder.await(timeout.limit(ReplyDecoder.result(
                connection.ask(Request.newBuilder().setGet(get).build()), decode)));
    }

    @Override
    public Cursor scan(KeyRange range) throws IOException {
        return scan(range, false);
    }

    @Override
    public Cursor scanReverse(KeyRange range) throws IOException {
        return scan(range, true);
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            // If this request is lost, the lease simply expires.
            CompletableFuture<Reply> unused = connection.ask(Request.newBuilder()
                    .setCloseSnapshot(CloseSnapshot.newBuilder().setSnapshot(id))
                    .build());
        }
    }

    private Cursor scan(KeyRange range, boolean descending) throws IOException {
        checkOpen();
        return RemoteCursor.begin(connection, Ranges.scan(range, descending, id), timeout);
    }

    /** Renews the lease and ignores the reply: the next read reports a failure. */
    private boolean renew() {
        if (!closed) {
            CompletableFuture<Reply> unused = connection.ask(Request.newBuilder()
                    .setRenewSnapshot(RenewSnapshot.newBuilder().setSnapshot(id))
                    .build());
        }
        return !closed;
    }

    private void checkOpen() {
        if (closed) {
            throw new IllegalStateException("the snapshot is closed");
        }
        connection.checkNotClosedHere();
    }
}
