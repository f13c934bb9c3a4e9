package kvstore.etcd.server;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.function.LongSupplier;
import kvstore.cluster.v1.NodeStatus;
import kvstore.etcd.v3.CompactionResponse;
import kvstore.etcd.v3.ResponseHeader;

/** The numeric IDs by which etcd's clients know the cluster and its members. Thread-safe. */
final class Identity {
    private final long clusterId;
    private final long memberId;
    private final LongSupplier term;
    private volatile Stamp stamp = new Stamp(ResponseHeader.getDefaultInstance(), ByteString.EMPTY);

    /** @param bytes the encoding of a response that has only this header */
    private record Stamp(ResponseHeader header, ByteString bytes) {}

    Identity(NodeStatus node, LongSupplier term) {
        this.clusterId = idOf(node.getCluster());
        this.memberId = idOf(node.getNode());
        this.term = term;
    }

    /** Hashes the ID of a cluster or a node. */
    static long idOf(String id) {
        return UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits() >>> 1;
    }

    /** Returns the header for a revision. */
    ResponseHeader header(long revision) {
        return current().header.toBuilder().setRevision(revision).build();
    }

    private Stamp current() {
        Stamp current = stamp;
        long now = term.getAsLong();
        if (current.bytes.isEmpty() || current.header.getRaftTerm() != now) {
            ResponseHeader header = ResponseHeader.newBuilder()
                    .setClusterId(clusterId)
                    .setMemberId(memberId)
                    .setRaftTerm(now)
                    .build();
            current = new Stamp(
                    header,
                    CompactionResponse.newBuilder().setHeader(header).build().toByteString());
            stamp = current;
        }
        return current;
    }

    long memberId() {
        return memberId;
    }

    /** Adds the IDs and the Raft term to a response of any type. Each has its header in field 1, so they can be merged. */
    @SuppressWarnings("unchecked") // a message's builder builds the same type
    <R extends Message> R stamp(R response) {
        try {
            return (R) response.toBuilder().mergeFrom(current().bytes).build();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("not an etcd response: " + response.getClass(), e);
        }
    }
}
