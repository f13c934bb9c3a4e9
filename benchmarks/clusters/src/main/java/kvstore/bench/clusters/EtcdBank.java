package kvstore.bench.clusters;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Channel;
import java.util.List;
import kvstore.bench.workload.Keys;
import kvstore.bench.workload.Transfers;
import kvstore.etcd.v3.Compare;
import kvstore.etcd.v3.KVGrpc;
import kvstore.etcd.v3.KeyValue;
import kvstore.etcd.v3.PutRequest;
import kvstore.etcd.v3.RangeRequest;
import kvstore.etcd.v3.RequestOp;
import kvstore.etcd.v3.TxnRequest;
import kvstore.etcd.v3.TxnResponse;

/**
 * Transfers with etcd's read-then-compare pattern, in two round trips. The first reads both accounts from the leader's
 * local state, which is safe because the second compares their revisions. A failed comparison returns the current
 * values, so a retry needs only one round trip.
 */
final class EtcdBank implements Transfers.Bank {
    private final KVGrpc.KVBlockingStub etcd;

    EtcdBank(Channel leader) {
        this.etcd = KVGrpc.newBlockingStub(leader);
    }

    @Override
    public void create(List<byte[]> keys, byte[] balance) {
        TxnRequest.Builder puts = TxnRequest.newBuilder();
        keys.forEach(key -> puts.addSuccess(put(UnsafeByteOperations.unsafeWrap(key), balance)));
        var _ = etcd.txn(puts.build());
    }

    @Override
    public void transfer(byte[] from, byte[] to) {
        List<RequestOp> reads = List.of(get(from), get(to));
        TxnResponse response =
                etcd.txn(TxnRequest.newBuilder().addAllSuccess(reads).build());
        do {
            TxnRequest.Builder commit = TxnRequest.newBuilder().addAllFailure(reads);
            update(commit, response.getResponses(0).getResponseRange().getKvs(0), -1);
            update(commit, response.getResponses(1).getResponseRange().getKvs(0), 1);
            response = etcd.txn(commit.build());
        } while (!response.getSucceeded());
    }

    private static void update(TxnRequest.Builder commit, KeyValue account, long amount) {
        commit.addCompare(Compare.newBuilder()
                        .setTarget(Compare.CompareTarget.MOD)
                        .setKey(account.getKey())
                        .setModRevision(account.getModRevision()))
                .addSuccess(
                        put(account.getKey(), Transfers.add(account.getValue().toByteArray(), amount)));
    }

    @Override
    public List<byte[]> balances() {
        ByteString unbounded = ByteString.copyFrom(new byte[] {0});
        RangeRequest all = RangeRequest.newBuilder()
                .setKey(ByteString.copyFrom(Keys.inOrder(0))) // sorts after the keys of the other workloads
                .setRangeEnd(unbounded)
                .build();
        return etcd.withMaxInboundMessageSize(Integer.MAX_VALUE).range(all).getKvsList().stream()
                .map(account -> account.getValue().toByteArray())
                .toList();
    }

    private static RequestOp get(byte[] key) {
        return RequestOp.newBuilder()
                .setRequestRange(RangeRequest.newBuilder()
                        .setKey(UnsafeByteOperations.unsafeWrap(key))
                        .setSerializable(true))
                .build();
    }

    private static RequestOp put(ByteString key, byte[] value) {
        return RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(UnsafeByteOperations.unsafeWrap(value)))
                .build();
    }
}
