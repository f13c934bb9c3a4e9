package kvstore.admin.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kvstore.cli.terminal.HomePath;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NodeOptions;
import kvstore.cluster.v1.Member;
import kvstore.io.Disk;
import kvstore.net.link.Certificates;
import kvstore.net.link.Encryption;
import kvstore.production.node.Supervision;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A node's Redis, etcd and HTTP ports. */
final class NodePortFlags {
    @Option(
            names = "--redis-port",
            paramLabel = "PORT",
            description = "Also serve Redis clients, such as redis-cli, on this port; 0 for any free port.")
    @Nullable
    Integer redisPort;

    @Option(
            names = "--http-port",
            paramLabel = "PORT",
            description = "Serve /metrics, /livez and /readyz on this port; 0 for any free port.")
    @Nullable
    Integer httpPort;

    @Option(
            names = "--etcd-port",
            paramLabel = "PORT",
            description = "Also serve etcd clients on this port, usually 2379; 0 for any free port. With --new, this"
                    + " enables the etcd API; otherwise see 'kv etcd enable'.")
    @Nullable
    Integer etcdPort;

    @Option(
            names = "--etcd-client-ca",
            paramLabel = "FILE",
            converter = HomePath.class,
            description = "On the etcd port, also accept client certificates of the CAs in this file. Their common name"
                    + " is the user.")
    @Nullable
    String etcdClientCa;

    /** Loads the additional CAs of the etcd port, given the node's encryption. */
    Optional<Certificates> loadEtcdClientCa(Encryption node) throws IOException {
        if (etcdClientCa == null) {
            return Optional.empty();
        }
        if (node.certificates().isEmpty()) {
            throw new IllegalArgumentException("--etcd-client-ca needs TLS; add --certs DIR");
        }
        Path file = Path.of(etcdClientCa);
        if (Files.notExists(file)) {
            throw new IOException("there is no " + file
                    + "; --etcd-client-ca needs the certificate of the CA that signed the etcd clients' certificates");
        }
        return Optional.of(Certificates.in(file));
    }

    /** Binds the configured ports, and returns a log line for each. */
    List<String> serve(ClusterNode node, Supervision supervision, EtcdPort etcd) throws IOException {
        List<String> lines = new ArrayList<>();
        if (redisPort != null) {
            lines.add("redis-cli finds it at " + node.serveRedis(redisPort));
        }
        if (etcdPort != null) {
            lines.add("etcd clients connect to " + etcd.start(node, supervision, etcdPort));
        }
        if (httpPort != null) {
            lines.add("/metrics, /livez and /readyz are at " + supervision.serveHttp(node, httpPort));
        }
        return lines;
    }

    /** Serves {@code /livez} while a node joins, if the node has an HTTP port. */
    void serveLiveness(Path directory, Member self, NodeOptions options, Supervision supervision) throws IOException {
        Disk disk = options.store().disk();
        if (ClusterNode.isNode(directory, disk)
                && ClusterNode.processOf(directory, disk).isPresent()) {
            return; // the start fails with "already running", which is more helpful than a port conflict
        }
        if (httpPort != null) {
            supervision.serveLiveness(options.listeningHost(self), httpPort);
        }
    }
}
