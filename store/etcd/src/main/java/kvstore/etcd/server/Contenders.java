package kvstore.etcd.server;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kvstore.etcd.mvcc.Budget;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.etcd.mvcc.EtcdException;
import kvstore.etcd.mvcc.KeySpan;
import kvstore.etcd.mvcc.Operations;
import kvstore.etcd.v1.Command;
import kvstore.etcd.v3.Compare;
import kvstore.etcd.v3.DeleteRangeRequest;
import kvstore.etcd.v3.KeyValue;
import kvstore.etcd.v3.LeaderKey;
import kvstore.etcd.v3.LeaseGrantRequest;
import kvstore.etcd.v3.LeaseGrantResponse;
import kvstore.etcd.v3.PutRequest;
import kvstore.etcd.v3.RangeRequest;
import kvstore.etcd.v3.RequestOp;
import kvstore.etcd.v3.ResponseHeader;
import kvstore.etcd.v3.TxnRequest;
import kvstore.etcd.v3.TxnResponse;
import kvstore.etcd.watch.WatchHub;
import kvstore.net.link.Callbacks;
import kvstore.net.link.Failures;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The queue behind locks and elections. Each contender puts the key {@code name/lease}, and the key with the lowest
 * create revision wins. A waiter watches only its predecessor, so a release wakes one waiter.
 *
 * <p>These are the keys of etcd's client-side recipes, so both kinds of contender can compete for one name.
 *
 * <p>All attempts with one lease share a key, and may run on different nodes in any order. Each attempt therefore
 * writes the key, and one that gives up deletes it only if no other attempt can have succeeded with it.
 */
final class Contenders {
    private static final Logger LOG = LoggerFactory.getLogger(Contenders.class);

    /** The TTL of the lease for a contender that has none, as in etcd. */
    private static final long DEFAULT_TTL_SECONDS = 60;

    private final Backend backend;
    private final WatchHub hub;

    /** A contender that has reached the front, as of a revision. */
    record Winner(LeaderKey key, ResponseHeader header) {}

    Contenders(Backend backend, WatchHub hub) {
        this.backend = backend;
        this.hub = hub;
    }

    /** Returns the span of all contenders for a name. */
    static KeySpan queue(ByteString name) {
        return KeySpan.prefix(name.concat(ByteString.copyFromUtf8("/")));
    }

    /** Returns the request for the first contender of a queue. */
    static RangeRequest.Builder first(KeySpan queue) {
        return RangeRequest.newBuilder()
                .setKey(queue.key())
                .setRangeEnd(queue.end())
                .setSortTarget(RangeRequest.SortTarget.CREATE)
                .setSortOrder(RangeRequest.SortOrder.ASCEND)
                .setLimit(1);
    }

    /** Returns a transaction that runs only while a key has the given create revision; 0 means absent. */
    static TxnRequest.Builder ifCreatedAt(ByteString key, long revision) {
        return TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(key)
                        .setTarget(Compare.CompareTarget.CREATE)
                        .setCreateRevision(revision));
    }

    /** Joins a queue, and completes at its front. If the wait fails or is canceled, leaves the queue. */
    CompletableFuture<Winner> acquire(ByteString name, long lease, ByteString value, Call<?> call) {
        KeySpan queue = queue(name);
        call.permissions().checkWrite(queue);
        CompletableFuture<Long> leased = lease == 0
                ? backend.grant(
                                LeaseGrantRequest.newBuilder()
                                        .setTTL(DEFAULT_TTL_SECONDS)
                                        .build(),
                                call)
                        .thenApply(LeaseGrantResponse::getID)
                : CompletableFuture.completedFuture(lease);
        return leased.thenCompose(id -> join(name, id, value, call)).thenCompose(joined -> {
            LeaderKey own = LeaderKey.newBuilder()
                    .setName(name)
                    .setKey(joined.getKey())
                    .setLease(joined.getLease())
                    .setRev(joined.getCreateRevision())
                    .build();
            return awaitFront(queue, own, call)
                    .thenApply(header -> new Winner(own, header))
                    .exceptionallyCompose(failure -> {
                        leave(queue, joined);
                        return CompletableFuture.failedFuture(afterWrite(failure));
                    });
        });
    }

    /** Replaces {@code no leader}, which promises that nothing was written. */
    private static Throwable afterWrite(Throwable failure) {
        return Failures.unwrap(failure) instanceof EtcdException rejected && rejected.is(EtcdError.NO_LEADER)
                ? EtcdError.TIMEOUT.exception()
                : failure;
    }

    /** Puts the contender's key, and returns that version. A second attempt with the same lease keeps its place. */
    private CompletableFuture<KeyValue> join(ByteString name, long lease, ByteString value, Call<?> call) {
        ByteString key = queue(name).key().concat(ByteString.copyFromUtf8(Long.toString(lease, 16)));
        PutRequest.Builder put =
                PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease);
        TxnRequest request = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestPut(put))
                .addSuccess(get(key))
                .build();
        return backend.txn(request, call)
                .thenApply(
                        response -> response.getResponses(1).getResponseRange().getKvs(0));
    }

    private static RequestOp delete(ByteString key) {
        return RequestOp.newBuilder()
                .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key))
                .build();
    }

    private static RequestOp get(ByteString key) {
        return RequestOp.newBuilder()
                .setRequestRange(RangeRequest.newBuilder().setKey(key).setKeysOnly(true))
                .build();
    }

    private CompletableFuture<ResponseHeader> awaitFront(KeySpan queue, LeaderKey own, Call<?> call) {
        RangeRequest.Builder predecessor = first(queue)
                .setSortOrder(RangeRequest.SortOrder.DESCEND)
                .setMaxCreateRevision(own.getRev() - 1)
                .setKeysOnly(true);
        TxnRequest request = ifCreatedAt(own.getKey(), own.getRev())
                .addSuccess(RequestOp.newBuilder().setRequestRange(predecessor))
                .build();
        // The call's budget fails once the call has ended, which would make a winner leave.
        CompletableFuture<TxnResponse> read =
                backend.readAfterBarrier(true, Budget.UNLIMITED, keys -> Operations.read(keys, request));
        return read.thenCompose(response -> {
            if (!response.getSucceeded()) {
                throw new EtcdException(Status.Code.UNKNOWN, "mutex: session is expired");
            }
            List<KeyValue> earlier = response.getResponses(0).getResponseRange().getKvsList();
            return earlier.isEmpty()
                    ? CompletableFuture.completedFuture(response.getHeader())
                    : awaitChange(earlier.get(0), call).thenCompose(changed -> awaitFront(queue, own, call));
        });
    }

    /** Completes when a key may have changed. Subscribes first and reads afterwards, so that no change is missed. */
    private CompletableFuture<Boolean> awaitChange(KeyValue known, Call<?> call) {
        CompletableFuture<Boolean> changed = new CompletableFuture<>();
        WatchHub.Subscription subscription = hub.subscribe(
                KeySpan.only(known.getKey()),
                backend.revision() + 1,
                () -> changed.completeAsync(() -> true, backend.scans())); // not under the hub's lock
        Callbacks.whenDone(changed, (value, failure) -> hub.unsubscribe(subscription));
        Callbacks.whenDone(
                call.ended(), (none, failure) -> changed.completeExceptionally(EtcdError.CANCELED.exception()));
        RangeRequest read = get(known.getKey()).getRequestRange().toBuilder()
                .setSerializable(true)
                .build();
        Callbacks.whenDone(backend.range(read, Budget.UNLIMITED), (response, failure) -> {
            if (failure != null || !response.getKvsList().equals(List.of(known))) {
                changed.complete(true);
            }
        });
        return changed;
    }

    /**
     * Deletes the version that an attempt has written, unless a later attempt has replaced it. A key that an earlier
     * attempt created also stays if it is at the front, because that attempt may have succeeded.
     */
    private void leave(KeySpan queue, KeyValue joined) {
        RequestOp delete = delete(joined.getKey());
        Compare.Builder isUnchanged = Compare.newBuilder()
                .setKey(joined.getKey())
                .setTarget(Compare.CompareTarget.MOD)
                .setModRevision(joined.getModRevision());
        Compare.Builder isAtFront = Compare.newBuilder()
                .setKey(queue.key())
                .setRangeEnd(queue.end())
                .setTarget(Compare.CompareTarget.CREATE)
                .setResult(Compare.CompareResult.GREATER)
                .setCreateRevision(joined.getCreateRevision() - 1);
        RequestOp deleteUnlessAtFront = RequestOp.newBuilder()
                .setRequestTxn(TxnRequest.newBuilder().addCompare(isAtFront).addFailure(delete))
                .build();
        Command.Builder command = Command.newBuilder()
                .setTxn(TxnRequest.newBuilder()
                        .addCompare(isUnchanged)
                        .addSuccess(joined.getVersion() == 1 ? delete : deleteUnlessAtFront));
        Callbacks.whenDone(backend.writeAsServer(command, TxnResponse.parser()), (response, failure) -> {
            if (failure != null) {
                LOG.debug("a contender stays in its queue until its lease expires", failure);
            }
        });
    }

    /** Deletes a contender's key, unless it has been deleted and created again. */
    CompletableFuture<TxnResponse> release(LeaderKey own, Call<?> call) {
        TxnRequest request = ifCreatedAt(own.getKey(), own.getRev())
                .addSuccess(delete(own.getKey()))
                .build();
        return backend.txn(request, call);
    }
}
