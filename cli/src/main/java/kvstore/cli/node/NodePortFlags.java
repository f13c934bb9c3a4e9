package kvstore.cli.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import kvstore.cli.cluster.PersistentOption;
import kvstore.cli.server.ServeCommand;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NodeOptions;
import kvstore.cluster.v1.Member;
import kvstore.io.Disk;
import kvstore.net.link.Certificates;
import kvstore.net.link.Encryption;
import kvstore.production.node.Supervision;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A node's Redis, etcd and HTTP port options, which persist across restarts. */
final class NodePortFlags {
    @Option(
            names = "--redis-port",
            paramLabel = "PORT",
            description = "Also serve Redis clients, such as redis-cli, on this port; 0 for any free port."
                    + " Default: the previous setting.")
    @Nullable
    Integer redisPort;

    @Option(names = "--no-redis", description = "Stop serving Redis clients.")
    boolean noRedis;

    @Option(
            names = "--http-port",
            paramLabel = "PORT",
            description = "Serve /metrics, /livez and /readyz on this port; 0 for any free port. Default: the"
                    + " previous setting.")
    @Nullable
    Integer httpPort;

    @Option(names = "--no-http", description = "Stop serving /metrics, /livez and /readyz.")
    boolean noHttp;

    @Option(
            names = "--etcd-port",
            paramLabel = "PORT",
            description = "Also serve etcd clients on this port, usually 2379; 0 for any free port. With --new, this"
                    + " enables the etcd API; otherwise see 'kv etcd enable'. Default: the previous setting.")
    @Nullable
    Integer etcdPort;

    @Option(
            names = "--etcd-client-ca",
            paramLabel = "FILE",
            description = "On the etcd port, also accept client certificates of the CAs in this file. Their common name"
                    + " is the user. Needed at each start.")
    @Nullable
    Path etcdClientCa;

    @Option(names = "--no-etcd", description = "Stop serving etcd clients. Their keys are kept.")
    boolean noEtcd;

    /** Starts a listener and returns its advertised address. */
    interface Server {
        String start(int port) throws IOException;
    }

    void check() {
        ServeCommand.checkPort("--redis-port", redisPort == null ? 0 : redisPort);
        ServeCommand.checkPort("--etcd-port", etcdPort == null ? 0 : etcdPort);
        ServeCommand.checkPort("--http-port", httpPort == null ? 0 : httpPort);
    }

    /** Returns the encryption of the etcd port, given that of the node. */
    Encryption etcdEncryption(Encryption node) throws IOException {
        if (etcdClientCa == null) {
            return node;
        }
        if (node.certificates().isEmpty()) {
            throw new IllegalArgumentException("--etcd-client-ca needs TLS; add --certs DIR");
        }
        return node.andClientCa(Certificates.in(etcdClientCa));
    }

    /** Starts the Redis listener if a port is configured, and returns its address. */
    Optional<String> serveRedis(Path directory, Server server) throws IOException {
        return serve(new PersistentOption(directory, "REDIS"), redisPort, noRedis, server);
    }

    Optional<String> serveEtcd(Path directory, Server server) throws IOException {
        return serve(new PersistentOption(directory, "ETCD"), etcdPort, noEtcd, server);
    }

    Optional<String> serveHttp(Path directory, Server server) throws IOException {
        return serve(keptHttpPort(directory), httpPort, noHttp, server);
    }

    /**
     * Serves {@code /livez} while a node joins, if the node has an HTTP port. Writes nothing to the directory.
     *
     * @param place the node's addresses, unless the directory already has a node
     */
    void serveLiveness(Path directory, Member place, NodeOptions options, Supervision supervision) throws IOException {
        Disk disk = options.store().disk();
        boolean isNode = ClusterNode.isNode(directory, disk);
        if (isNode && ClusterNode.processOf(directory, disk).isPresent()) {
            return; // the start fails with "already running", which is more helpful than a port conflict
        }
        Optional<String> port = port(keptHttpPort(directory), httpPort);
        if (!noHttp && port.isPresent()) {
            Member self = isNode ? ClusterNode.selfOf(directory, disk) : place;
            supervision.serveLiveness(options.listeningHost(self), Integer.parseInt(port.get()));
        }
    }

    private static PersistentOption keptHttpPort(Path directory) {
        return new PersistentOption(directory, "HTTP");
    }

    private static Optional<String> port(PersistentOption kept, @Nullable Integer given) throws IOException {
        return given == null ? kept.get() : Optional.of(given.toString());
    }

    private static Optional<String> serve(PersistentOption kept, @Nullable Integer given, boolean noMore, Server server)
            throws IOException {
        if (noMore) {
            kept.forget();
            return Optional.empty();
        }
        Optional<String> port = port(kept, given);
        if (port.isEmpty()) {
            return Optional.empty();
        }
        String reached = server.start(Integer.parseInt(port.get()));
        kept.set(port.get());
        return Optional.of(reached);
    }
}
