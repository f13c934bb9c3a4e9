package kvstore.admin.cluster;

import java.io.IOException;
import kvstore.cluster.node.NodeClient;
import kvstore.net.Login;

/** Access to the nodes of one cluster, local or remote. */
public interface ClusterNodes {
    /** Queries the status of every node. An unreachable node is not an error. */
    ClusterState state() throws IOException;

    /**
     * Sends a request to any member of the cluster.
     *
     * @throws IOException if no member responds
     */
    <T> T ask(Question<T> question) throws IOException, InterruptedException;

    /** Returns the credentials for these nodes. */
    Login login() throws IOException;

    /** A cluster-level request that any node can serve. */
    @FunctionalInterface
    interface Question<T> {
        T ask(NodeClient node) throws IOException;
    }
}
