package kvstore.net;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.net.link.Failures;
import kvstore.net.link.SnapshotGets;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Found;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.WatchRequest;
import org.jspecify.annotations.Nullable;

/**
 * The backend of a gRPC server ({@code KvServer}) or a Redis protocol server: a local store, or one node of a cluster.
 * The server itself manages connections, snapshots and scans.
 *
 * <p><b>Redis commands</b> are built from these requests:
 *
 * <ul>
 *   <li>{@code Get}, which also returns the version and the remaining TTL, if the service supports them.
 *   <li>{@code Write}: an atomic batch of puts, deletes and touches. {@code INCR}, for instance, reads an entry,
 *       computes the new value, and writes it with a compare-and-set on the version. A failed condition is reported in
 *       {@code Written}, and the command is retried.
 *   <li>{@link #getAtomically}, for {@code MGET} and other reads of several keys.
 *   <li>{@link #scanSnapshot}, for {@code KEYS}, {@code SCAN} and {@code DBSIZE}.
 * </ul>
 *
 * A service rejects features that it lacks, such as TTLs, as {@code UNSUPPORTED}, and the client sees the message.
 *
 * <p><b>Threads.</b> Any. No method blocks its caller, which serves other connections as well.
 *
 * <p><b>Errors.</b> A failure that has a {@link kvstore.net.v1.Failure.Reason} is a reply. An exception, or a future
 * that fails, reaches the client as {@code FAILED} with its message; a {@link RefusedException} keeps its reason.
 */
public interface StoreService {
    /**
     * Returns a view of the service for one caller. Must be cheap, because a server invokes it per call or connection.
     */
    default StoreService as(Caller caller) {
        return this;
    }

    /**
     * Returns a view that also serves reads if the store is one shard of a sharded store. The service itself rejects
     * them, because a missing key may be on another server.
     */
    default StoreService asShard() {
        return this;
    }

    /** Describes the store and its limits. */
    CompletableFuture<HelloReply> hello(HelloRequest request);

    /**
     * Executes a batch of requests that arrived together.
     *
     * @param requests gets, writes and store-wide operations, but no snapshot requests
     * @param answer receives one reply per request, with the request's ID, in any order and on any thread
     */
    void ask(List<Request> requests, Consumer<Reply> answer);

    /**
     * Like {@link #ask} for gets, but reads all keys at one instant. The replies have no versions.
     *
     * <p>The gets that fail as {@code UNAVAILABLE} may be retried together. After {@code
     * SNAPSHOT_GONE}, the whole call must be repeated.
     *
     * @param workers threads that may block on disk I/O
     */
    default void getAtomically(List<Request> gets, Executor workers, Consumer<Reply> answer) {
        SnapshotGets.serve(snapshot(false), gets, workers, answer);
    }

    /**
     * Reads a key on the calling thread, if that is faster than a handoff to another thread.
     *
     * @return {@code null} if the read may be slow or has failed; the caller then falls back to {@link #ask}
     */
    default @Nullable Found findNow(ByteString key) {
        return null;
    }

    /** Like {@link #findNow}, but may omit the version, whose lookup costs a cache miss. */
    default @Nullable Found findNowWithoutVersion(ByteString key) {
        return findNow(key);
    }

    /** Returns the entry with its value emptied, as {@code Get.without_value} requires. */
    static Found withoutValue(Found entry) {
        return SnapshotGets.withoutValue(entry);
    }

    /**
     * Takes a snapshot that contains every write acknowledged before the call. The server closes it.
     *
     * @param forwarded whether another server sent the request ({@link StoreConnection#snapshot(boolean)}); if so,
     *     serve or reject it, but do not forward it
     */
    CompletableFuture<Snapshot> snapshot(boolean forwarded);

    /** Like {@link #snapshot}, for a client's transaction. Its reads may fail if a retry can succeed. */
    default CompletableFuture<Snapshot> transactionSnapshot() {
        return snapshot(false);
    }

    /** Like {@link #snapshot}, for reading one range. It may show each shard at a different instant. */
    default CompletableFuture<Snapshot> scanSnapshot(KeyRange range) {
        return snapshot(false);
    }

    /**
     * Returns whether the data has shards. A scan may then resume after its last key on another server, because {@link
     * #scanSnapshot} is not a point-in-time view anyway. Once true, it stays true.
     */
    default boolean isSharded() {
        return false;
    }

    /**
     * Like {@link #snapshot}, for one shard. Requested by other nodes ({@link StoreConnection#snapshot(String,
     * boolean)}).
     */
    default CompletableFuture<Snapshot> snapshotOf(String group, boolean forwarded) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException(
                "this server is not sharded; request a snapshot without a group: group=" + group));
    }

    /**
     * Deletes all keys at one instant, for Redis' {@code FLUSHDB}. Watches start over.
     *
     * @return whether it did; if not, nothing has changed, and the caller deletes the keys in batches
     */
    default CompletableFuture<Boolean> clear() {
        return CompletableFuture.completedFuture(false);
    }

    /** Starts a watch. Requires the feature {@code watch}. */
    default WatchReceiver.Source watch(WatchRequest request, WatchReceiver client) {
        client.fail(Failures.of(
                Reason.UNSUPPORTED, "this server does not support watches; connect to the server that accepts writes"));
        return WatchReceiver.NOTHING;
    }
}
