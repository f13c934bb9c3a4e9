package kvstore.production.backup;

import java.io.IOException;
import kvstore.cluster.node.NodeName;

/** The failure of one replica to provide a usable checkpoint. The backup may still succeed with another replica. */
final class ReplicaException extends IOException {
    private static final long serialVersionUID = 1;

    private final String group;
    private final String node;

    ReplicaException(String group, String node, Exception cause) {
        super(NodeName.of(node) + ": " + cause.getMessage(), cause);
        this.group = group;
        this.node = node;
    }

    String group() {
        return group;
    }

    /** Returns the id of the replica's node. */
    String node() {
        return node;
    }
}
