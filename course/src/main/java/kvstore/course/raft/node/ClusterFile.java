package kvstore.course.raft.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import kvstore.directory.CheckedText;
import kvstore.directory.DataDirectory;
import kvstore.io.RealDisk;
import kvstore.net.Address;

/**
 * The file {@code RAFT} in a cluster's directory:
 *
 * <pre>
 * raft cluster format 1
 * id 0b3f6c1e-…                lets a node reject peers from another cluster
 * nodes 3 from port 7701       n1, n2 and n3, on consecutive ports
 * crc32c 0x1A2B3C4D            checksum of the preceding lines
 * </pre>
 */
record ClusterFile(String id, int nodes, int firstPort) {
    /** The offset from a node's client port to its peer port. */
    static final int PEER_PORT_DISTANCE = 200;

    private static final String NAME = "RAFT";
    private static final int MAX_BYTES = 256;
    private static final Pattern LINES =
            Pattern.compile("raft cluster format 1\nid ([0-9a-f-]{36})\nnodes ([1-9]) from port ([0-9]{1,5})\n");

    static ClusterFile of(int nodes, int firstPort) {
        return new ClusterFile(UUID.randomUUID().toString(), nodes, firstPort);
    }

    void writeTo(Path directory) throws IOException {
        byte[] text = CheckedText.encode(
                "raft cluster format 1\nid " + id + "\nnodes " + nodes + " from port " + firstPort + "\n");
        DataDirectory.publish(directory, RealDisk.instance(), NAME, file -> file.append(text, 0, text.length));
    }

    static boolean isIn(Path directory) throws IOException {
        return RealDisk.instance().exists(directory.resolve(NAME));
    }

    static ClusterFile read(Path directory) throws IOException {
        Path file = directory.resolve(NAME);
        String text = CheckedText.read(RealDisk.instance(), file, MAX_BYTES);
        Matcher lines = CheckedText.parts(file, text, LINES, "a Raft cluster of format 1");
        return new ClusterFile(lines.group(1), Integer.parseInt(lines.group(2)), Integer.parseInt(lines.group(3)));
    }

    List<String> names() {
        return IntStream.rangeClosed(1, nodes).mapToObj(number -> "n" + number).toList();
    }

    /** The node's client address. */
    Address address(String name) {
        return new Address("127.0.0.1", firstPort + names().indexOf(name));
    }

    int redisPort(String name) {
        return address(name).port() + RaftCluster.REDIS_PORT_DISTANCE;
    }

    /** The port on which the node accepts its peers. */
    int peerPort(String name) {
        return address(name).port() + PEER_PORT_DISTANCE;
    }
}
