package kvstore.admin.cluster;

import java.io.IOException;
import java.net.ServerSocket;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import kvstore.net.link.Sockets;

/** Checks that the ports for local nodes are free. */
public final class NodePorts {
    private NodePorts() {}

    static boolean isFree(int port) {
        try (ServerSocket socket = Sockets.listen(Sockets.loopback(port))) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }

    /**
     * Checks the ports of a new cluster before any of its files are written.
     *
     * @throws IOException if a port is in use
     */
    public static void requireFor(int nodes, int firstPort) throws IOException {
        require(
                IntStream.range(firstPort, firstPort + nodes)
                        .flatMap(port -> IntStream.of(port, port + LocalCluster.LOG_PORT_DISTANCE)),
                "--port");
    }

    /**
     * Checks that a new cluster would use no port twice.
     *
     * @param otherFirstPorts the first node's ports for other protocols, by option name
     */
    public static void requireDistinct(int nodes, int firstPort, Map<String, Integer> otherFirstPorts) {
        Map<Integer, String> uses = new HashMap<>();
        for (int port = firstPort; port < firstPort + nodes; port++) {
            uses.put(port, "--port");
            uses.put(port + LocalCluster.LOG_PORT_DISTANCE, "Raft traffic");
        }
        otherFirstPorts.forEach((option, first) -> {
            for (int port = first; port < first + nodes; port++) {
                String other = uses.put(port, option);
                if (other != null) {
                    throw new IllegalArgumentException(
                            option + " and " + other + " would both use port " + port + "; choose another " + option);
                }
            }
        });
    }

    /** Throws if one of the ports is in use, and names the option that selects them. */
    public static void require(IntStream ports, String option) throws IOException {
        var taken = ports.filter(port -> !isFree(port)).findFirst();
        if (taken.isPresent()) {
            throw new IOException(
                    "port " + taken.getAsInt() + " is in use, and the cluster needs it; choose others with " + option);
        }
    }
}
