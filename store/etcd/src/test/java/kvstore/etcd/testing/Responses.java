package kvstore.etcd.testing;

import static kvstore.etcd.testing.Requests.txn;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.Status;
import java.util.Comparator;
import java.util.List;
import kvstore.etcd.mvcc.KeySpan;
import kvstore.etcd.mvcc.MvccKeys;
import kvstore.etcd.v3.KeyValue;
import kvstore.etcd.v3.LeaseLeasesResponse;
import kvstore.etcd.v3.LeaseStatus;
import kvstore.etcd.v3.LeaseTimeToLiveResponse;
import kvstore.etcd.v3.RangeRequest;
import kvstore.etcd.v3.RangeResponse;
import kvstore.etcd.v3.RequestOp;
import kvstore.etcd.v3.ResponseHeader;
import kvstore.etcd.v3.ResponseOp;
import kvstore.etcd.v3.TxnRequest;
import kvstore.etcd.v3.TxnResponse;

/** Renders a response as text that is the same for every correct server. */
public final class Responses {
    private Responses() {}

    public static String text(Message message) {
        return TextFormat.printer()
                .emittingSingleLine(true)
                .printToString(message)
                .strip();
    }

    public static String error(Status status) {
        return status.getCode() + ": " + status.getDescription();
    }

    /** Returns the revision in the header of any response. */
    public static long revision(Message response) {
        return ((ResponseHeader)
                        response.getField(response.getDescriptorForType().findFieldByNumber(1)))
                .getRevision();
    }

    /** Removes the server's IDs, the remaining TTL, and the orders that etcd leaves unspecified. */
    public static String normalized(Message request, Message response) {
        Message ordered = response;
        if (response instanceof RangeResponse range) {
            ordered = withoutTies((RangeRequest) request, range);
        } else if (response instanceof TxnResponse txn) {
            ordered = withoutTies((TxnRequest) request, txn);
        } else if (response instanceof LeaseTimeToLiveResponse lease) {
            ordered = lease.toBuilder()
                    .setTTL(Long.signum(lease.getTTL()))
                    .clearKeys()
                    .addAllKeys(lease.getKeysList().stream()
                            .sorted(KeySpan.KEY_ORDER)
                            .toList())
                    .build();
        } else if (response instanceof LeaseLeasesResponse leases) {
            ordered = leases.toBuilder()
                    .clearLeases()
                    .addAllLeases(leases.getLeasesList().stream()
                            .sorted(Comparator.comparingLong(LeaseStatus::getID))
                            .toList())
                    .build();
        }
        return text(ordered.toBuilder()
                .setField(response.getDescriptorForType().findFieldByNumber(1), MvccKeys.header(revision(response)))
                .build());
    }

    private static TxnResponse withoutTies(TxnRequest request, TxnResponse response) {
        List<RequestOp> operations = response.getSucceeded() ? request.getSuccessList() : request.getFailureList();
        TxnResponse.Builder ordered = response.toBuilder();
        for (int i = 0; i < Math.min(operations.size(), response.getResponsesCount()); i++) {
            ResponseOp.Builder result = ordered.getResponsesBuilder(i);
            if (result.hasResponseRange()) {
                result.setResponseRange(withoutTies(operations.get(i).getRequestRange(), result.getResponseRange()));
            } else if (result.hasResponseTxn()) {
                result.setResponseTxn(withoutTies(operations.get(i).getRequestTxn(), result.getResponseTxn()));
            }
        }
        return ordered.build();
    }

    /** etcd's sort is unstable. Ties are ordered by key; of a tie that the limit cuts, only the sort target is kept. */
    private static RangeResponse withoutTies(RangeRequest request, RangeResponse response) {
        RangeResponse.Builder ordered = response.toBuilder().clearKvs();
        List<KeyValue> pairs = response.getKvsList();
        for (int from = 0, to = 0; from < pairs.size(); from = to) {
            KeyValue target = sortTarget(request, pairs.get(from));
            while (to < pairs.size() && sortTarget(request, pairs.get(to)).equals(target)) {
                to++;
            }
            boolean isCut = to == pairs.size() && response.getMore();
            pairs.subList(from, to).stream()
                    .sorted(Comparator.comparing(KeyValue::getKey, KeySpan.KEY_ORDER))
                    .forEach(pair -> ordered.addKvs(isCut ? target : pair));
        }
        return ordered.build();
    }

    private static KeyValue sortTarget(RangeRequest request, KeyValue pair) {
        return switch (request.getSortTarget()) {
            case VERSION -> KeyValue.newBuilder().setVersion(pair.getVersion()).build();
            case CREATE ->
                KeyValue.newBuilder()
                        .setCreateRevision(pair.getCreateRevision())
                        .build();
            case MOD ->
                KeyValue.newBuilder().setModRevision(pair.getModRevision()).build();
            case VALUE -> KeyValue.newBuilder().setValue(pair.getValue()).build();
            default -> pair;
        };
    }
}
