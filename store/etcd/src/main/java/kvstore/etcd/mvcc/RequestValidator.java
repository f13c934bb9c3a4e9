package kvstore.etcd.mvcc;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import kvstore.etcd.v1.Command;
import kvstore.etcd.v3.DeleteRangeRequest;
import kvstore.etcd.v3.PutRequest;
import kvstore.etcd.v3.RangeRequest;
import kvstore.etcd.v3.RequestOp;
import kvstore.etcd.v3.TxnRequest;

/** Rejects the requests that are invalid whatever the key space contains, with etcd's errors and in etcd's order. */
public final class RequestValidator {
    private RequestValidator() {}

    public static void check(Command command, RequestLimits limits) {
        switch (command.getRequestCase()) {
            case PUT -> check(command.getPut());
            case DELETE_RANGE -> checkKey(command.getDeleteRange().getKey());
            case TXN -> check(command.getTxn(), limits);
            case REQUEST_NOT_SET -> throw new EtcdException(Status.Code.UNIMPLEMENTED, "the command is unknown");
            default -> {}
        }
        Command request =
                command.hasAllowed() ? command.toBuilder().clearAllowed().build() : command;
        if (request.getSerializedSize() > limits.bytes()) {
            throw EtcdError.TOO_LARGE.exception();
        }
    }

    public static void check(RangeRequest request) {
        checkKey(request.getKey());
        if (request.getSortOrder() == RangeRequest.SortOrder.UNRECOGNIZED
                || request.getSortTarget() == RangeRequest.SortTarget.UNRECOGNIZED) {
            throw EtcdError.INVALID_SORT.exception();
        }
    }

    private static void check(PutRequest request) {
        checkKey(request.getKey());
        if (request.getIgnoreValue() && !request.getValue().isEmpty()) {
            throw EtcdError.VALUE_PROVIDED.exception();
        }
        if (request.getIgnoreLease() && request.getLease() != Leases.NONE) {
            throw EtcdError.LEASE_PROVIDED.exception();
        }
        if (request.getKey().size() > EtcdLimits.MAX_KEY_BYTES) {
            throw EtcdError.TOO_LARGE.exception();
        }
    }

    private static void checkKey(ByteString key) {
        if (key.isEmpty()) {
            throw EtcdError.EMPTY_KEY.exception();
        }
    }

    public static void check(TxnRequest request, RequestLimits limits) {
        check(request, limits.operations());
        for (List<RequestOp> branch : List.of(request.getSuccessList(), request.getFailureList())) {
            if (branch.size() > 1 || (branch.size() == 1 && branch.get(0).hasRequestTxn())) {
                var _ = writesOf(branch);
            }
        }
    }

    /** A nested transaction may have only as many operations as its ancestors have left. */
    private static void check(TxnRequest request, int maxOperations) {
        int operations =
                Math.max(request.getCompareCount(), Math.max(request.getSuccessCount(), request.getFailureCount()));
        if (operations > maxOperations) {
            throw EtcdError.TOO_MANY_OPERATIONS.exception();
        }
        request.getCompareList().forEach(compare -> checkKey(compare.getKey()));
        request.getSuccessList().forEach(operation -> check(operation, maxOperations - operations));
        request.getFailureList().forEach(operation -> check(operation, maxOperations - operations));
    }

    private static void check(RequestOp operation, int maxOperations) {
        switch (operation.getRequestCase()) {
            case REQUEST_RANGE -> check(operation.getRequestRange());
            case REQUEST_PUT -> check(operation.getRequestPut());
            case REQUEST_DELETE_RANGE ->
                checkKey(operation.getRequestDeleteRange().getKey());
            case REQUEST_TXN -> check(operation.getRequestTxn(), maxOperations);
            case REQUEST_NOT_SET -> throw EtcdError.KEY_NOT_FOUND.exception();
        }
    }

    /** The keys that a branch may put, and the spans that it may delete. */
    private record Writes(NavigableSet<ByteString> puts, List<KeySpan> deletions) {
        /** Adds puts, and rejects those of keys that are put or deleted already. */
        void add(NavigableSet<ByteString> keys) {
            for (KeySpan deleted : deletions) {
                ByteString first = keys.ceiling(deleted.key());
                // etcd overlooks a deletion without an upper bound, and programs may depend on that.
                if (first != null && deleted.contains(first) && !deleted.isUnbounded()) {
                    throw EtcdError.DUPLICATE_KEY.exception();
                }
            }
            for (ByteString key : keys) {
                if (!puts.add(key)) {
                    throw EtcdError.DUPLICATE_KEY.exception();
                }
            }
        }
    }

    /** Collects the writes of a branch, and rejects a key that is put twice, or both put and deleted. */
    private static Writes writesOf(List<RequestOp> branch) {
        Writes all = new Writes(new TreeSet<>(KeySpan.KEY_ORDER), new ArrayList<>());
        NavigableSet<ByteString> own = new TreeSet<>(KeySpan.KEY_ORDER);
        for (RequestOp operation : branch) {
            if (operation.hasRequestDeleteRange()) {
                DeleteRangeRequest deletion = operation.getRequestDeleteRange();
                all.deletions.add(new KeySpan(deletion.getKey(), deletion.getRangeEnd()));
            } else if (operation.hasRequestPut()
                    && !own.add(operation.getRequestPut().getKey())) {
                throw EtcdError.DUPLICATE_KEY.exception();
            }
        }
        for (RequestOp operation : branch) {
            if (operation.hasRequestTxn()) {
                Writes success = writesOf(operation.getRequestTxn().getSuccessList());
                Writes failure = writesOf(operation.getRequestTxn().getFailureList());
                success.puts.addAll(failure.puts); // only one of the two runs, so both may put a key
                all.add(success.puts);
                all.deletions.addAll(success.deletions);
                all.deletions.addAll(failure.deletions);
            }
        }
        all.add(own);
        return all;
    }

    /** Returns whether any operation in any branch, at any depth, passes a test. */
    public static boolean anyOperation(TxnRequest request, Predicate<RequestOp> test) {
        for (List<RequestOp> branch : List.of(request.getSuccessList(), request.getFailureList())) {
            for (RequestOp operation : branch) {
                if (test.test(operation)
                        || (operation.hasRequestTxn() && anyOperation(operation.getRequestTxn(), test))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns whether any branch of a transaction has a put or a deletion. */
    public static boolean mayWrite(TxnRequest txn) {
        return anyOperation(txn, op -> op.hasRequestPut() || op.hasRequestDeleteRange());
    }
}
