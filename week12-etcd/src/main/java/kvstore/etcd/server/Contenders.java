package kvstore.etcd.server;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kvstore.etcd.mvcc.Budget;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.etcd.mvcc.EtcdException;
import kvstore.etcd.mvcc.KeySpan;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The queue behind locks and elections. Each contender puts the key {@code name/lease}, and the key with the lowest
 * create revision wins. A waiter watches only its predecessor, so a release wakes one waiter.
 *
 * <p>These are the keys of etcd's client-side recipes, so both kinds of contender can compete for one name.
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

    /** Joins a queue, and completes at its front. If the wait fails or the call is canceled, leaves the queue. */
    CompletableFuture<Winner> acquire(ByteString name, long lease, ByteString value, Call<?> call) {
        KeySpan queue = queue(name);
        call.permissions().checkWrite(queue);
        CompletableFuture<Long> leased = lease == 0
                ? backend.grant(LeaseGrantRequest.newBuilder()
                                .setTTL(DEFAULT_TTL_SECONDS)
                                .build())
                        .thenApply(LeaseGrantResponse::getID)
                : CompletableFuture.completedFuture(lease);
        return leased.thenCompose(id -> join(name, id, value, call))
                .thenCompose(own -> awaitFront(queue, own, call)
                        .thenApply(header -> new Winner(own, header))
                        .whenComplete((winner, failure) -> {
                            if (failure != null || call.ended().isDone()) {
                                leave(own);
                            }
                        }));
    }

    /** A second attempt with the same lease keeps its place, and only updates the value. */
    private CompletableFuture<LeaderKey> join(ByteString name, long lease, ByteString value, Call<?> call) {
        ByteString key = queue(name).key().concat(ByteString.copyFromUtf8(Long.toString(lease, 16)));
        RequestOp put = RequestOp.newBuilder()
                .setRequestPut(
                        PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease))
                .build();
        TxnRequest putUnlessEqual = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(key)
                        .setTarget(Compare.CompareTarget.VALUE)
                        .setValue(value))
                .addFailure(put)
                .build();
        TxnRequest request = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestTxn(putUnlessEqual))
                .addSuccess(get(key))
                .build();
        return backend.txn(request, call.budget())
                .thenApply(response -> LeaderKey.newBuilder()
                        .setName(name)
                        .setKey(key)
                        .setLease(lease)
                        .setRev(response.getResponses(1)
                                .getResponseRange()
                                .getKvs(0)
                                .getCreateRevision())
                        .build());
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
        return backend.txn(request, call.budget()).thenCompose(response -> {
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

    private void leave(LeaderKey own) {
        Callbacks.whenDone(release(own), (response, failure) -> {
            if (failure != null) {
                LOG.debug("a contender stays in its queue until its lease expires", failure);
            }
        });
    }

    /** Deletes a contender's key, unless it has been deleted and created again. */
    CompletableFuture<TxnResponse> release(LeaderKey own) {
        TxnRequest request = ifCreatedAt(own.getKey(), own.getRev())
                .addSuccess(RequestOp.newBuilder()
                        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(own.getKey())))
                .build();
        return backend.txn(request, Budget.UNLIMITED);
    }
}
