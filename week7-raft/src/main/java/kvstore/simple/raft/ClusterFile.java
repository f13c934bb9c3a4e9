package kvstore.simple.raft;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import kvstore.StorageEngine;
import kvstore.directory.CheckedText;
import kvstore.directory.DataDirectory;
import kvstore.io.Disk;
import kvstore.io.RealDisk;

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
public record ClusterFile(String id, int nodes, int firstPort) {
    /** The offset from a node's client port to its peer port. */
    public static final int PEER_PORT_DISTANCE = 200;

    /** The offset from a node's client port to its Redis port. */
    public static final int REDIS_PORT_DISTANCE = 100;

    private static final String NAME = "RAFT";
    private static final int MAX_BYTES = 256;
    private static final Pattern LINES =
            Pattern.compile("raft cluster format 1\nid ([0-9a-f-]{36})\nnodes ([1-9]) from port ([0-9]{1,5})\n");

    static ClusterFile of(int nodes, int firstPort) {
        return new ClusterFile(UUID.randomUUID().toString(), nodes, firstPort);
    }

    /**
     * Creates the files of a new cluster. This file is written last, so if it exists, a missing node log means data loss.
     */
    public static ClusterFile create(Path directory, int nodes, int firstPort, StorageEngine engine)
            throws IOException {
        requireEmpty(directory);
        ClusterFile file = of(nodes, firstPort);
        for (String name : file.names()) {
            NodeFiles.createLog(directory.resolve(name), file.names(), engine);
        }
        file.writeTo(directory);
        return file;
    }

    /** Rejects a directory with files as the location of new processes. */
    public static void requireEmpty(Path directory) throws IOException {
        Disk disk = RealDisk.instance();
        if (disk.isDirectory(directory) && !disk.list(directory).isEmpty()) {
            throw new IllegalArgumentException(
                    "there are other files in " + directory + "; delete them, or choose another data directory");
        }
    }

    private void writeTo(Path directory) throws IOException {
        byte[] text = CheckedText.encode(
                "raft cluster format 1\nid " + id + "\nnodes " + nodes + " from port " + firstPort + "\n");
        DataDirectory.publish(directory, RealDisk.instance(), NAME, file -> file.append(text, 0, text.length));
    }

    public static boolean isIn(Path directory) throws IOException {
        return RealDisk.instance().exists(directory.resolve(NAME));
    }

    public static ClusterFile read(Path directory) throws IOException {
        Path file = directory.resolve(NAME);
        String text = CheckedText.read(RealDisk.instance(), file, MAX_BYTES);
        Matcher lines = CheckedText.parts(file, text, LINES, "a Raft cluster of format 1");
        return new ClusterFile(lines.group(1), Integer.parseInt(lines.group(2)), Integer.parseInt(lines.group(3)));
    }

    public List<String> names() {
        return IntStream.rangeClosed(1, nodes).mapToObj(number -> "n" + number).toList();
    }

    /** The port for {@code kv --connect}. */
    public int clientPort(String name) {
        return firstPort + names().indexOf(name);
    }

    public int redisPort(String name) {
        return clientPort(name) + REDIS_PORT_DISTANCE;
    }

    /** The port on which the node accepts its peers. */
    public int peerPort(String name) {
        return clientPort(name) + PEER_PORT_DISTANCE;
    }
}
