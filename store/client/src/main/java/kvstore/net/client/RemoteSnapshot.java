package kvstore.net.client;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import kvstore.Cursor;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.Limits;
import kvstore.Snapshot;
import kvstore.base.LeakDetector;
import kvstore.net.VersionedSnapshot;
import kvstore.net.link.Ranges;
import kvstore.net.v1.Get;
import kvstore.net.v1.OpenSnapshot;
import kvstore.net.v1.ReadPoint;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.ScanRequest;
import kvstore.net.v1.SnapshotLease;
import org.jspecify.annotations.Nullable;

/**
 * A handle to a leased snapshot on a server. It is valid only as long as the connection that opened it, and is released
 * if it becomes unreachable. Its cursors and unanswered reads keep it reachable.
 */
public final class RemoteSnapshot implements VersionedSnapshot {
    private final ReadConnection connection;
    private final long id;
    private final List<ReadPoint> readPoints;
    private final boolean isShard;
    private final CallTimeout timeout;
    private final Cleaner.Cleanable watch;

    // Set once, by close.
    private volatile boolean closed;

    // Set once, before the first read.
    private volatile boolean replaceable;

    private RemoteSnapshot(ReadConnection connection, SnapshotLease lease, boolean isShard, CallTimeout timeout) {
        this.isShard = isShard;
        this.timeout = timeout;
        this.connection = connection;
        this.id = lease.getSnapshot();
        this.readPoints = lease.getReadPointsList();
        connection.leases().add(lease);
        this.watch = LeakDetector.REMOTE.watch(this, () -> connection.leases().release(lease.getSnapshot()) ? 1 : 0);
    }

    /**
     * Takes a snapshot on the server.
     *
     * @param request an {@code OpenSnapshot} request
     * @param timeout applies to each read of the snapshot
     */
    public static CompletableFuture<Snapshot> open(ReadConnection connection, Request request, CallTimeout timeout) {
        boolean isShard = !request.getOpenSnapshot().getGroup().isEmpty();
        return ReplyDecoder.result(
                connection.ask(request),
                reply -> new RemoteSnapshot(connection, reply.getSnapshot(), isShard, timeout));
    }

    /** Takes a snapshot of all shards on the server, as described by {@code OpenSnapshot.for_transaction}. */
    public static CompletableFuture<Snapshot> open(
            ReadConnection connection, boolean forTransaction, CallTimeout timeout) {
        Request request = Request.newBuilder()
                .setOpenSnapshot(OpenSnapshot.newBuilder().setForTransaction(forTransaction))
                .build();
        return open(connection, request, timeout);
    }

    @Override
    public List<ReadPoint> readPoints() {
        return readPoints;
    }

    /**
     * Makes reads fail as soon as a cluster's node is unresponsive, for a caller that can start over with a snapshot from
     * another node.
     */
    void markReplaceable() {
        replaceable = true;
    }

    /** Returns the ID of the cluster that took the snapshot; empty for a single server. */
    String cluster() {
        return connection.cluster();
    }

    @Override
    public byte @Nullable [] get(byte[] key) throws IOException {
        return ReplyDecoder.await(read(key, ReplyDecoder::value));
    }

    @Override
    public List<byte @Nullable []> getAll(List<byte[]> keys) throws IOException {
        return ReplyDecoder.awaitAll(keys, key -> read(key, ReplyDecoder::value));
    }

    @Override
    public @Nullable Entry find(byte[] key) throws IOException {
        return ReplyDecoder.await(findRemote(key));
    }

    @Override
    public CompletableFuture<@Nullable Entry> findRemote(byte[] key) {
        return read(key, ReplyDecoder::entry);
    }

    private <T extends @Nullable Object> CompletableFuture<T> read(byte[] key, Function<Reply, T> decode) {
        Limits.checkKey(key);
        checkOpen();
        Get get = Get.newBuilder()
                .setKey(ByteString.copyFrom(key))
                .setSnapshot(id)
                .build();
        CompletableFuture<Reply> answer =
                watched(connection.ask(Request.newBuilder().setGet(get).build()));
        return timeout.limit(ReplyDecoder.result(answer, reply -> {
            try {
                return decode.apply(reply);
            } finally {
                Reference.reachabilityFence(this);
            }
        }));
    }

    @Override
    public Cursor scan(KeyRange range) throws IOException {
        return begin(Ranges.scan(range, false, id));
    }

    @Override
    public Cursor scanReverse(KeyRange range) throws IOException {
        return begin(Ranges.scan(range, true, id));
    }

    /** Returns the number of keys in a range, which the server counts. */
    public long count(KeyRange range) throws IOException {
        try (RemoteCursor cursor = begin(
                Ranges.scan(range, false, id).toBuilder().setOnlyCount(true).build())) {
            return cursor.count();
        }
    }

    @Override
    public void close() {
        closed = true;
        try {
            connection.leases().release(id);
            watch.clean();
        } finally {
            Reference.reachabilityFence(this);
        }
    }

    private RemoteCursor begin(ScanRequest request) {
        checkOpen();
        return RemoteCursor.begin(this, connection, request, isShard, timeout, this::watched);
    }

    private <T> CompletableFuture<T> watched(CompletableFuture<T> answer) {
        return replaceable ? connection.fromAnyServer(answer) : answer;
    }

    private void checkOpen() {
        if (closed) {
            throw new IllegalStateException("the snapshot is closed");
        }
        connection.checkNotClosedHere();
    }
}
