package kvstore.cluster.node;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import kvstore.cluster.group.Peers;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.ratis.RecordedMembers;
import kvstore.cluster.v1.Member;
import kvstore.io.Disk;
import kvstore.io.FileLockedException;

/** Creates, locks and reads a node's directory, without starting the node. */
final class NodeDirectory {
    private static final String LOCK = "LOCK";

    private NodeDirectory() {}

    /** Returns the directory of the first group. */
    static Path filesOf(NodeIdentity identity, Path directory) {
        return directory.resolve(identity.group().toString());
    }

    static void create(Path directory, NodeIdentity identity, Disk disk) throws IOException {
        disk.createDirectories(directory);
        if (NodeIdentity.isIn(directory, disk)) {
            throw new FileSystemException(
                    directory.toString(), null, "a node already exists here; start it, or choose another directory");
        }
        identity.write(directory, disk);
    }

    static Closeable lock(Path directory, Disk disk) throws IOException {
        try {
            return disk.lock(directory.resolve(LOCK));
        } catch (FileLockedException e) {
            String who = e.holderPid().isPresent() ? "process " + e.holderPid().getAsLong() : "another process";
            throw new IOException("the node in " + directory + " is already running, in " + who, e);
        }
    }

    static OptionalLong lockedBy(Path directory, Disk disk) throws IOException {
        return disk.lockedBy(directory.resolve(LOCK));
    }

    /** Returns the members that the node has last recorded; empty if it has never run. */
    static List<Member> recordedMembers(NodeIdentity identity, Path directory) throws IOException {
        return Peers.nodes(RecordedMembers.of(filesOf(identity, directory), identity.group()));
    }
}
