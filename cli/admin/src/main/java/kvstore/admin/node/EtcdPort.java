package kvstore.admin.node;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NodeClient;
import kvstore.etcd.server.EtcdServer;
import kvstore.net.Login;
import kvstore.net.link.Certificates;
import kvstore.net.link.Encryption;
import kvstore.production.node.Supervision;
import kvstore.production.settings.SettingsClient;
import org.jspecify.annotations.Nullable;

/** The etcd server of {@code kv node}, if it has one. Thread-safe, because a shutdown hook may close it. */
final class EtcdPort implements Closeable {
    private final Encryption encryption;
    private final Optional<Certificates> clientCa;
    private @Nullable EtcdServer server;

    EtcdPort(Encryption ofNode, Optional<Certificates> clientCa) {
        this.encryption = clientCa.map(ofNode::andClientCa).orElse(ofNode);
        this.clientCa = clientCa;
    }

    /** Starts the server and returns its URL. */
    synchronized String start(ClusterNode node, Supervision supervision, int port) throws IOException {
        supervision.reportEtcdClientCas(
                () -> clientCa.map(Certificates::authorityFingerprints).orElse(List.of()));
        server = EtcdServer.start(node, supervision, port, encryption);
        return server.url();
    }

    /**
     * Enables the API in a cluster that this node has just created, by calling the node like any administrator.
     *
     * @param login the node's own
     */
    static void enable(ClusterNode node, Login login) throws IOException {
        try (NodeClient self = new NodeClient(node.address(), login)) {
            new SettingsClient(self).enableEtcd();
        }
    }

    @Override
    public synchronized void close() {
        if (server != null) {
            server.close();
            server = null;
        }
    }
}
