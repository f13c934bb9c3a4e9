package kvstore.etcd.testing;

import static kvstore.etcd.testing.Requests.bytes;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.etcd.mvcc.KeySpan;
import kvstore.etcd.v3.CompactionRequest;
import kvstore.etcd.v3.Compare;
import kvstore.etcd.v3.DeleteRangeRequest;
import kvstore.etcd.v3.Event;
import kvstore.etcd.v3.LeaseGrantRequest;
import kvstore.etcd.v3.LeaseKeepAliveRequest;
import kvstore.etcd.v3.LeaseRevokeRequest;
import kvstore.etcd.v3.LockRequest;
import kvstore.etcd.v3.PutRequest;
import kvstore.etcd.v3.RangeRequest;
import kvstore.etcd.v3.RangeResponse;
import kvstore.etcd.v3.RequestOp;
import kvstore.etcd.v3.TxnRequest;
import kvstore.etcd.v3.WatchCreateRequest;

/** Short forms of requests and responses. */
public final class Requests {
    private Requests() {}

    public static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    public static PutRequest.Builder put(String key, String value) {
        return PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value));
    }

    /** Returns the span of one key, or of a prefix if the text ends with a slash. */
    private static KeySpan span(String text) {
        return text.endsWith("/") ? KeySpan.prefix(bytes(text)) : KeySpan.only(bytes(text));
    }

    /** Returns a read of one key, or of a prefix that ends with a slash. */
    public static RangeRequest.Builder get(String keys) {
        return RangeRequest.newBuilder()
                .setKey(span(keys).key())
                .setRangeEnd(span(keys).end());
    }

    public static RangeRequest.Builder all() {
        return RangeRequest.newBuilder().setKey(KeySpan.ALL.key()).setRangeEnd(KeySpan.ALL.end());
    }

    public static DeleteRangeRequest.Builder delete(String keys) {
        return DeleteRangeRequest.newBuilder()
                .setKey(span(keys).key())
                .setRangeEnd(span(keys).end());
    }

    public static Compare.Builder compare(String keys, Compare.CompareTarget target) {
        return Compare.newBuilder()
                .setKey(span(keys).key())
                .setRangeEnd(span(keys).end())
                .setTarget(target);
    }

    public static WatchCreateRequest.Builder watch(String keys) {
        return WatchCreateRequest.newBuilder()
                .setKey(span(keys).key())
                .setRangeEnd(span(keys).end());
    }

    /** Returns a transaction without comparisons. */
    public static TxnRequest.Builder txn(Message.Builder... operations) {
        return TxnRequest.newBuilder()
                .addAllSuccess(Stream.of(operations).map(Requests::op).toList());
    }

    /** Returns a transaction that puts keys with a prefix and consecutive numbers. */
    public static TxnRequest.Builder puts(String prefix, int first, int count) {
        return txn(IntStream.range(first, first + count)
                .mapToObj(i -> put(prefix + i, "x"))
                .toArray(Message.Builder[]::new));
    }

    public static RequestOp op(Message.Builder operation) {
        return wrap(RequestOp.newBuilder(), operation.build()).build();
    }

    /** Sets the field of a message that has the type of the value. */
    public static <B extends Message.Builder> B wrap(B message, Message value) {
        message.setField(
                message.getDescriptorForType().getFields().stream()
                        .filter(field -> field.getMessageType().equals(value.getDescriptorForType()))
                        .findFirst()
                        .orElseThrow(),
                value);
        return message;
    }

    public static CompactionRequest.Builder compact(long revision) {
        return CompactionRequest.newBuilder().setRevision(revision);
    }

    public static LeaseGrantRequest.Builder grant(long id, long ttlSeconds) {
        return LeaseGrantRequest.newBuilder().setID(id).setTTL(ttlSeconds);
    }

    public static LeaseRevokeRequest.Builder revoke(long id) {
        return LeaseRevokeRequest.newBuilder().setID(id);
    }

    public static LeaseKeepAliveRequest.Builder keepAlive(long id) {
        return LeaseKeepAliveRequest.newBuilder().setID(id);
    }

    public static LockRequest.Builder lock(String name, long lease) {
        return LockRequest.newBuilder().setName(bytes(name)).setLease(lease);
    }

    /** Describes key-value pairs, such as {@code a=1}. */
    public static List<String> describe(RangeResponse response) {
        return response.getKvsList().stream()
                .map(pair ->
                        pair.getKey().toStringUtf8() + "=" + pair.getValue().toStringUtf8())
                .toList();
    }

    /** Describes events with their revisions, such as {@code 2: a=1} and {@code 3: a deleted (was 1)}. */
    public static List<String> describe(List<Event> events) {
        return events.stream()
                .map(event -> event.getKv().getModRevision() + ": "
                        + event.getKv().getKey().toStringUtf8()
                        + (event.getType() == Event.EventType.PUT
                                ? "=" + event.getKv().getValue().toStringUtf8()
                                : " deleted")
                        + (event.hasPrevKv()
                                ? " (was " + event.getPrevKv().getValue().toStringUtf8() + ")"
                                : ""))
                .toList();
    }
}
