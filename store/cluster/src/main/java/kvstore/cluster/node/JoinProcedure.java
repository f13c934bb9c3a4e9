package kvstore.cluster.node;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import kvstore.cluster.hosting.HostedGroup;
import kvstore.cluster.members.BindAddress;
import kvstore.cluster.members.JoinDiagnosis;
import kvstore.cluster.members.JoiningNode;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.members.ReplacementRecord;
import kvstore.cluster.peers.Housekeeping;
import kvstore.cluster.state.ClusterVersion;
import kvstore.cluster.v1.JoinReply;
import kvstore.cluster.v1.Member;
import kvstore.io.Disk;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Joins a node to a running cluster. Both steps can be repeated after an interruption. */
final class JoinProcedure {
    private static final Logger LOG = LoggerFactory.getLogger(JoinProcedure.class);

    private final NodeClient cluster;
    private final List<Member> members;
    private final Path directory;
    private final Disk disk;

    /** Checks the cluster, and writes the node's identity unless the directory already has one. */
    JoinProcedure(NodeClient cluster, Member self, Path directory, Disk disk) throws IOException {
        JoinReply known = cluster.members();
        this.cluster = cluster;
        this.members = known.getMembersList();
        this.directory = directory;
        this.disk = disk;
        ClusterVersion.requireCompatible(cluster.statuses());
        members.forEach(member -> BindAddress.requireReachable(member.getAddress()));
        if (!NodeIdentity.isIn(directory, disk)) {
            NodeDirectory.create(
                    directory,
                    new NodeIdentity(
                            UUID.fromString(known.getCluster()), UUID.fromString(known.getGroup()), self, List.of()),
                    disk);
        }
    }

    /** Blocks until the started node is a member and has caught up. Its status reports any obstacle meanwhile. */
    void run(Member self, HostedGroup first, StatusReport status, String replaces) throws IOException {
        JoinDiagnosis diagnosis = new JoinDiagnosis(members, first.member().contacts(), status);
        Closeable probing = first.neighbours().linkMonitor().include(members);
        try (probing;
                Housekeeping diagnosing = new Housekeeping(LOG::warn)) {
            diagnosing.repeat("cannot check the links of this node", () -> status.setBrokenLinks(diagnosis.check()));
            new JoiningNode(self, first.member(), new ReplacementRecord(directory, disk))
                    .join(cluster, replaces, status::setJoin);
        }
    }
}
