package kvstore.etcd.mvcc;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import kvstore.etcd.v1.KeyVersion;
import kvstore.etcd.v3.Compare;
import kvstore.etcd.v3.DeleteRangeRequest;
import kvstore.etcd.v3.DeleteRangeResponse;
import kvstore.etcd.v3.PutRequest;
import kvstore.etcd.v3.PutResponse;
import kvstore.etcd.v3.RangeRequest;
import kvstore.etcd.v3.RequestOp;
import kvstore.etcd.v3.ResponseHeader;
import kvstore.etcd.v3.ResponseOp;
import kvstore.etcd.v3.TxnRequest;
import kvstore.etcd.v3.TxnResponse;

/** Executes one put, range deletion or transaction. If a method throws, the caller rolls back the records. */
public final class Operations {
    private final MvccKeys keys;
    private final RevisionWriter writer;

    /** The operations of the chosen branches that have not started yet. */
    private final Queue<RequestOp> remaining = new ArrayDeque<>();

    /** The outcome of a transaction's comparisons, and of those of the transactions nested in the chosen branch. */
    private record Branch(boolean succeeded, List<RequestOp> operations, List<Branch> nested) {}

    Operations(MvccKeys keys, RevisionWriter writer) {
        this.keys = keys;
        this.writer = writer;
    }

    /** Evaluates a transaction that has no put and no deletion. */
    public static TxnResponse read(MvccKeys keys, TxnRequest request) throws IOException {
        return new Operations(keys, new RevisionWriter(keys)).txn(request);
    }

    PutResponse put(PutRequest request) throws IOException {
        requireLease(request);
        KeyVersion previous = requireKey(request);
        PutResponse.Builder response = PutResponse.newBuilder();
        if (request.getPrevKv() && MvccKeys.isLive(previous)) {
            response.setPrevKv(keys.keyValue(request.getKey(), previous, keys.value(previous)));
        }
        writer.put(
                request.getKey(),
                request.getIgnoreValue() ? keys.value(previous) : request.getValue(),
                request.getIgnoreLease() ? previous.getLease() : request.getLease(),
                previous);
        return response.setHeader(header()).build();
    }

    private void requireLease(PutRequest request) throws IOException {
        if (request.getLease() != Leases.NONE) {
            var _ = new Leases(keys).require(request.getLease());
        }
    }

    /** Returns the key's head, and rejects a put that keeps the value or lease of an absent key. */
    private KeyVersion requireKey(PutRequest request) throws IOException {
        KeyVersion head = keys.head(request.getKey());
        if (keepsSomething(request) && !MvccKeys.isLive(head)) {
            throw EtcdError.KEY_NOT_FOUND.exception();
        }
        return head;
    }

    private static boolean keepsSomething(PutRequest request) {
        return request.getIgnoreValue() || request.getIgnoreLease();
    }

    DeleteRangeResponse deleteRange(DeleteRangeRequest request) throws IOException {
        KeySpan span = new KeySpan(request.getKey(), request.getRangeEnd());
        boolean mayDeleteLater = keys.isUpgraded()
                && !span.isSingleKey()
                && !request.getPrevKv()
                && remaining.stream().map(Operations::spanOf).noneMatch(span::overlaps);
        Map<ByteString, KeyVersion> found = new LinkedHashMap<>();
        long[] keyBytes = {0};
        BooleanSupplier isLarge = () -> mayDeleteLater && writer.exceedsStep(found.size(), keyBytes[0]);
        keys.forEach(span, MvccKeys.LATEST, (key, version) -> {
            found.put(key, version);
            keyBytes[0] += key.size();
            EtcdLimits.checkRevision(found.size(), keyBytes[0], 0); // stops the scan of a huge range early
            return !isLarge.getAsBoolean();
        });
        if (!found.isEmpty() && isLarge.getAsBoolean()) {
            long deleted = writer.deleteLater(span);
            return DeleteRangeResponse.newBuilder()
                    .setDeleted(deleted)
                    .setHeader(header())
                    .build();
        }
        DeleteRangeResponse.Builder response = DeleteRangeResponse.newBuilder().setDeleted(found.size());
        for (Map.Entry<ByteString, KeyVersion> key : found.entrySet()) {
            if (request.getPrevKv()) {
                response.addPrevKvs(keys.keyValue(key.getKey(), key.getValue(), keys.value(key.getValue())));
            }
            writer.delete(key.getKey(), key.getValue());
        }
        return response.setHeader(header()).build();
    }

    private static KeySpan spanOf(RequestOp operation) {
        RangeRequest range = operation.getRequestRange();
        DeleteRangeRequest deletion = operation.getRequestDeleteRange();
        return switch (operation.getRequestCase()) {
            case REQUEST_RANGE -> new KeySpan(range.getKey(), range.getRangeEnd());
            case REQUEST_DELETE_RANGE -> new KeySpan(deletion.getKey(), deletion.getRangeEnd());
            default -> KeySpan.only(operation.getRequestPut().getKey());
        };
    }

    /** Evaluates all comparisons first, nested ones too. The checks then run in etcd's order, for the same errors. */
    TxnResponse txn(TxnRequest request) throws IOException {
        Branch branch = choose(request);
        flatten(branch, remaining);
        for (RequestOp operation : remaining) {
            if (keepsSomething(operation.getRequestPut())) {
                var _ = requireKey(operation.getRequestPut());
            }
            requireLease(operation.getRequestPut());
        }
        for (RequestOp operation : remaining) {
            keys.checkReadable(operation.getRequestRange().getRevision());
        }
        return execute(branch).setHeader(header()).build();
    }

    private Branch choose(TxnRequest request) throws IOException {
        boolean succeeded = true;
        for (Compare compare : request.getCompareList()) {
            succeeded = succeeded && Comparison.holds(keys, compare);
        }
        List<RequestOp> operations = succeeded ? request.getSuccessList() : request.getFailureList();
        List<Branch> nested = new ArrayList<>();
        for (RequestOp operation : operations) {
            if (operation.hasRequestTxn()) {
                nested.add(choose(operation.getRequestTxn()));
            }
        }
        return new Branch(succeeded, operations, nested);
    }

    private static void flatten(Branch branch, Queue<RequestOp> result) {
        Iterator<Branch> nested = branch.nested.iterator();
        for (RequestOp operation : branch.operations) {
            if (operation.hasRequestTxn()) {
                flatten(nested.next(), result);
            } else {
                result.add(operation);
            }
        }
    }

    private TxnResponse.Builder execute(Branch branch) throws IOException {
        TxnResponse.Builder response = TxnResponse.newBuilder()
                .setHeader(ResponseHeader.getDefaultInstance())
                .setSucceeded(branch.succeeded);
        Iterator<Branch> nested = branch.nested.iterator();
        for (RequestOp operation : branch.operations) {
            keys.records().budget().hold(Budget.OBJECT_BYTES);
            if (!operation.hasRequestTxn()) {
                remaining.remove();
            }
            ResponseOp.Builder result = ResponseOp.newBuilder();
            switch (operation.getRequestCase()) {
                case REQUEST_RANGE ->
                    result.setResponseRange(
                            RangeQuery.run(keys, operation.getRequestRange(), writer.currentRevision()));
                case REQUEST_PUT -> result.setResponsePut(put(operation.getRequestPut()));
                case REQUEST_DELETE_RANGE ->
                    result.setResponseDeleteRange(deleteRange(operation.getRequestDeleteRange()));
                case REQUEST_TXN -> result.setResponseTxn(execute(nested.next()));
                case REQUEST_NOT_SET -> throw EtcdError.KEY_NOT_FOUND.exception();
            }
            response.addResponses(result);
        }
        return response;
    }

    private ResponseHeader header() {
        return MvccKeys.header(writer.currentRevision());
    }
}
