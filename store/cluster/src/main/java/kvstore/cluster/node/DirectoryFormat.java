package kvstore.cluster.node;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.state.ClusterVersion;
import kvstore.io.Disk;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The format of a node's directory, which follows the {@link ClusterVersion}. A release that is too old refuses to
 * start with it.
 *
 * <p><b>Threads.</b> One thread at a time.
 */
final class DirectoryFormat {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryFormat.class);

    private final Path directory;
    private final Disk disk;
    private final boolean isNew;
    private NodeIdentity identity;

    /** @param isNew whether the node has never run, so that it has no earlier release to return to */
    DirectoryFormat(NodeIdentity identity, Path directory, Disk disk, boolean isNew) {
        this.isNew = isNew;
        this.identity = identity;
        this.directory = directory;
        this.disk = disk;
    }

    /** Durably raises the format to the one that the applied settings need. Call periodically. */
    void raiseFor(Map<String, ByteString> applied) throws IOException {
        int format = ClusterVersion.isNewest(applied) ? NodeIdentity.NEWEST_FORMAT : NodeIdentity.FORMAT;
        if (identity.format() < format) {
            NodeIdentity raised = identity.withFormat(format);
            raised.write(directory, disk);
            identity = raised;
            if (!isNew && ClusterVersion.isNewest(applied)) {
                LOG.warn(
                        "the cluster version is now {}, which ends the rollback: {} needs release {} or later",
                        ClusterVersion.of(applied),
                        directory,
                        ClusterVersion.oldestRelease(applied));
            }
        }
    }
}
