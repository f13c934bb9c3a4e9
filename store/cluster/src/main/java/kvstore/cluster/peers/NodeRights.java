package kvstore.cluster.peers;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import kvstore.net.Caller;
import kvstore.net.Claim;

/**
 * Authorizes internal calls, which only nodes of this cluster may make.
 *
 * <p>Older nodes do not identify themselves. A plaintext caller is therefore treated as a node whenever the cluster may
 * contain one: while an older node is responding, any node is unreachable, or a node is joining.
 *
 * <p>Thread-safe.
 */
public final class NodeRights {
    /** The error message for a rejected call. */
    public static final String REFUSAL =
            "only the nodes of this cluster may make this request; use 'kv backup' for a copy of the data, and"
                    + " 'kv cluster status' for the state of the nodes";

    private final BooleanSupplier mayHaveOlderNode;
    private final AtomicInteger joining = new AtomicInteger();

    public NodeRights(BooleanSupplier mayHaveOlderNode) {
        this.mayHaveOlderNode = mayHaveOlderNode;
    }

    public boolean areHeldBy(Caller caller) {
        return caller.isNode()
                || (caller.claim().equals(Claim.UNCHECKED) && (joining.get() > 0 || mayHaveOlderNode.getAsBoolean()));
    }

    /** Runs a join, during which the new node fetches the data before it is a member. */
    public <T> T whileJoining(LeaderOnly.Work<T> join) throws IOException {
        joining.incrementAndGet();
        try {
            return join.run();
        } finally {
            joining.decrementAndGet();
        }
    }
}
