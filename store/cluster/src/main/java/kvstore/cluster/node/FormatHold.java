package kvstore.cluster.node;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import kvstore.cluster.peers.LeaderOnly;
import kvstore.cluster.v1.ChangeSettingRequest;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.io.Disk;
import kvstore.net.Login;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's veto against raising the cluster's format, stored as the empty file {@code FORMAT_HOLD}.
 *
 * <ol>
 *   <li>The hold is not in the log, where it would raise the format itself. It only prevents proposals, so all replicas
 *       still apply every entry identically.
 *   <li>One node's hold suffices, because the leader needs the status of every member to enable a feature.
 *   <li>An older leader ignores the hold, but enables only features that its own release supports.
 * </ol>
 *
 * <p>Thread-safe.
 */
final class FormatHold {
    /** The name in a {@link ChangeSettingRequest}. It is not a valid setting, so an older node rejects the request. */
    static final String NAME = "format-hold";

    private static final Logger LOG = LoggerFactory.getLogger(FormatHold.class);
    private static final String FILE = "FORMAT_HOLD";

    private final SettingFile file;

    /** Written under this object's lock. */
    private volatile boolean held;

    FormatHold(Path directory, Disk disk) throws IOException {
        this.file = new SettingFile(directory, FILE, disk);
        this.held = file.readAndRepair().isPresent();
    }

    /** The client side; see {@link NodeClient#holdFormat}. */
    static void setOnAllNodes(NodeClient any, Login login, boolean held) throws IOException {
        List<NodeStatus> statuses = any.statuses();
        List<NodeStatus> upgraded =
                statuses.stream().filter(NodeStatus::hasFormat).toList();
        if (held && upgraded.isEmpty()) {
            throw new IllegalArgumentException(
                    "nothing was changed: a hold needs a node that runs 0.4.0 or later; upgrade one node first");
        }
        for (NodeStatus status : upgraded) {
            try (NodeClient node = new NodeClient(status.getAddress(), login)) {
                var unused = node.changeSetting(request(held));
            }
        }
        String unreachable = statuses.stream()
                .flatMap(status -> status.getGroups(0).getMembersList().stream())
                .map(Member::getId)
                .filter(id ->
                        statuses.stream().noneMatch(status -> status.getNode().equals(id)))
                .distinct()
                .map(NodeName::of)
                .collect(Collectors.joining(", "));
        if (!unreachable.isEmpty()) {
            throw new IOException("the hold was " + (held ? "set" : "cleared")
                    + " only on the reachable nodes; start or remove " + unreachable + ", and repeat the command");
        }
        if (held && upgraded.size() == statuses.size()) { // an older member protects its own release
            var unused = any.settings(); // a linearizable read settles the proposals of deposed leaders
        }
    }

    static ChangeSettingRequest request(boolean held) {
        return ChangeSettingRequest.newBuilder()
                .setName(NAME)
                .setValue(ByteString.copyFromUtf8(held ? "on" : ""))
                .build();
    }

    boolean isHeld() {
        return held;
    }

    /** Durably sets or clears the hold, after any {@link #raise} in progress has ended. */
    synchronized void set(boolean wanted) throws IOException {
        if (wanted) {
            file.write("");
        } else {
            file.remove();
        }
        held = wanted;
        LOG.info("format changes are {} on this node", wanted ? "held" : "automatic");
    }

    /** Runs a leader's check of the holds and its subsequent write, so that no hold is acknowledged between the two. */
    synchronized <T> T raise(LeaderOnly.Work<T> checkAndWrite) throws IOException {
        return checkAndWrite.run();
    }
}
