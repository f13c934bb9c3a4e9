package kvstore.cli.cluster;

import java.io.IOException;
import java.net.ServerSocket;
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

    /** Throws if one of the ports is in use, and names the option that selects them. */
    public static void require(IntStream ports, String option) throws IOException {
        var taken = ports.filter(port -> !isFree(port)).findFirst();
        if (taken.isPresent()) {
            throw new IOException(
                    "port " + taken.getAsInt() + " is in use, and the cluster needs it; choose others with " + option);
        }
    }
}
