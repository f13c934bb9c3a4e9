package kvstore.cluster.search;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import kvstore.base.FileTree;
import kvstore.cluster.ratis.MemberFiles;
import kvstore.cluster.ratis.RatisInternals;
import kvstore.io.RealDisk;
import kvstore.waiting.Eventually;

/**
 * The files of one node. A power failure loses the memtable, the log entries that await their fsync, and Ratis' changes
 * to its metadata files. Torn store files are left to the engines' crash simulation. Not thread-safe.
 */
final class ReplicaDisk {

    static final String RATIS_VOTE = "raft-meta";
    static final String DURABLE_VOTE = "raft-meta.forced";

    /** Ratis replaces these without an fsync. */
    private static final Set<String> UNSYNCED_FILES = Set.of(RATIS_VOTE, "raft-meta.conf");

    private final Path node;
    private final UUID group;
    private final Map<Path, ByteBuffer> metadataAtStart = new HashMap<>();

    /** The directories and files at one moment. */
    record Image(Set<Path> directories, Map<Path, ByteBuffer> files) {}

    ReplicaDisk(Path node, UUID group) {
        this.node = node;
        this.group = group;
    }

    Path directory() {
        return node.resolve("replica");
    }

    Path metadata(String name) {
        return RatisInternals.logOf(directory(), group).resolve(name);
    }

    /** Makes the writes of a metadata file fail until the result is closed, by occupying the name of its temporary file. */
    Closeable failWritesOf(String name) throws IOException {
        Path obstacle = node.resolve("obstacle");
        Files.createDirectories(obstacle.resolve("entry"));
        Path temporary = metadata(name + ".tmp");
        try {
            Files.move(obstacle, temporary);
        } catch (FileSystemException writeInProgress) {
            return () -> FileTree.delete(obstacle);
        }
        return () -> FileTree.delete(Files.move(temporary, obstacle));
    }

    void replicaStarted() throws IOException {
        metadataAtStart.clear();
        for (String name : UNSYNCED_FILES) {
            Path file = metadata(name);
            if (Files.exists(file)) {
                metadataAtStart.put(file, ByteBuffer.wrap(Files.readAllBytes(file)));
            }
        }
    }

    /** Reads a running replica's files until two readings agree. Its log must be blocked before the next fsync. */
    Image capture() throws Exception {
        return Eventually.present(() -> {
            try {
                Image first = read();
                return Optional.of(read()).filter(first::equals);
            } catch (NoSuchFileException | UncheckedIOException renamed) {
                return Optional.empty();
            }
        });
    }

    private Image read() throws IOException {
        Image image = new Image(new HashSet<>(), new HashMap<>());
        try (Stream<Path> paths = Files.walk(node)) {
            for (Path path : paths.toList()) {
                if (Files.isDirectory(path)) {
                    image.directories().add(path);
                } else {
                    image.files().put(path, ByteBuffer.wrap(Files.readAllBytes(path)));
                }
            }
        }
        return image;
    }

    /** Leaves the files of a stopped replica as after a power failure at the time of the image. */
    void losePowerAt(Image image) throws IOException {
        FileTree.delete(node);
        for (Path directory : image.directories()) {
            Files.createDirectories(directory);
        }
        for (Map.Entry<Path, ByteBuffer> file : image.files().entrySet()) {
            Files.write(
                    file.getKey(),
                    metadataAtStart.getOrDefault(file.getKey(), file.getValue()).array());
        }
    }

    /** Deletes a stopped replica, as a node does after the replica has moved. */
    void delete() throws IOException {
        MemberFiles.forget(directory(), group, RealDisk.instance());
        FileTree.delete(directory());
    }
}
