package kvstore.raft.store;

import java.util.Optional;
import java.util.ServiceLoader;
import kvstore.raft.Settings;
import kvstore.raft.Stored;
import kvstore.raft.Timeouts;

/** Creates the nodes of another Raft implementation than {@link kvstore.raft.RaftNode}. */
@FunctionalInterface
public interface NodeFactory {
    /** Starts the node {@code self} from its persistent state, whose snapshot is already in the state machine. */
    Node start(String self, Stored stored, Timeouts timeouts, Settings settings);

    /** Returns the factory that {@code META-INF/services} names. Servers and the simulator use it if there is one. */
    static Optional<NodeFactory> installed() {
        return ServiceLoader.load(NodeFactory.class, NodeFactory.class.getClassLoader())
                .findFirst();
    }
}
