package kvstore.cluster.members;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.protobuf.ProtoUtils;
import java.io.IOException;
import java.util.Optional;
import kvstore.cluster.contacts.NodeIds;
import kvstore.cluster.v1.JoinStatus;

/** Thrown if a node cannot leave the cluster yet, because a group still depends on it. */
public final class RemovalBlockedException extends IOException {
    private static final long serialVersionUID = 1L;

    private static final Metadata.Key<JoinStatus> TRAILER = ProtoUtils.keyForProto(JoinStatus.getDefaultInstance());

    /** @param reason the obstacle, with a suggested action */
    public RemovalBlockedException(String node, String reason) {
        super("the cluster still needs " + NodeIds.nameOf(node) + ": " + reason);
    }

    RemovalBlockedException(String node, Exception cause) {
        this(node, String.valueOf(cause.getMessage()));
        initCause(cause);
    }

    /** Returns the gRPC trailers that identify a failure as a blocked removal, if it is one. */
    public static Metadata trailersFor(Throwable failure) {
        Metadata trailers = new Metadata();
        reasonIn(failure)
                .map(reason -> JoinStatus.newBuilder().setRemovalBlocked(reason).build())
                .ifPresent(blocked -> trailers.put(TRAILER, blocked));
        return trailers;
    }

    /** Returns the message of this exception, whether it was thrown here or by the node that was called. */
    static Optional<String> reasonIn(Throwable failure) {
        if (failure instanceof RemovalBlockedException) {
            return Optional.of(String.valueOf(failure.getMessage()));
        }
        return Optional.ofNullable(Status.trailersFromThrowable(failure))
                .map(trailers -> trailers.get(TRAILER))
                .map(JoinStatus::getRemovalBlocked);
    }
}
