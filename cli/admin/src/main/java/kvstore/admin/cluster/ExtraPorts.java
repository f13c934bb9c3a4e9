package kvstore.admin.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kvstore.net.Address;

/**
 * The Redis, etcd or HTTP ports of a local cluster, at a fixed offset from each node's client port. Unless the user
 * chose the ports, a node whose port is in use runs without that protocol.
 */
final class ExtraPorts {
    private final String protocol;
    private final int defaultOffset;

    /** Stores the offset, if the user chose one. */
    private final Path file;

    private ExtraPorts(Path directory, String protocol, int defaultOffset) {
        this.protocol = protocol;
        this.defaultOffset = defaultOffset;
        this.file = directory.resolve(protocol + "-distance");
    }

    /** @param directory the cluster's directory */
    static ExtraPorts ofRedis(Path directory) {
        return new ExtraPorts(directory, "redis", 100);
    }

    /** @param directory the cluster's directory */
    static ExtraPorts ofHttp(Path directory) {
        return new ExtraPorts(directory, "http", 300);
    }

    /** Returns the etcd ports, which are used only if they were chosen. */
    static ExtraPorts ofEtcd(Path directory) {
        return new ExtraPorts(directory, "etcd", 0);
    }

    /** Saves the offset that gives this node the given port. The other nodes use the same offset. */
    void choose(LocalNode node, int port) throws IOException {
        Files.writeString(file, (port - portOf(node)) + "\n");
    }

    boolean areChosen() {
        return Files.exists(file);
    }

    /** Returns the arguments for {@code kv node}. */
    List<String> argumentsFor(LocalNode node) throws IOException {
        int distance = areChosen() ? Integer.parseInt(Files.readString(file).strip()) : defaultOffset;
        int port = portOf(node) + distance;
        return areChosen() || NodePorts.isFree(port)
                ? List.of("--" + protocol + "-port", Integer.toString(port))
                : List.of("--no-" + protocol);
    }

    private static int portOf(LocalNode node) {
        return Address.parse(node.address()).port();
    }
}
