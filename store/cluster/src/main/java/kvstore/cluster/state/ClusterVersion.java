package kvstore.cluster.state;

import com.google.protobuf.ByteString;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kvstore.cluster.contacts.NodeIds;
import kvstore.cluster.v1.FormatStatus;
import kvstore.cluster.v1.NodeStatus;
import kvstore.net.v1.Write;

/**
 * The replicated cluster version, as in etcd: the newest log version that every member supports. The leader raises it
 * once all members have reported theirs, and it never decreases.
 *
 * <p>Every feature up to {@link #OLDEST} is always available, because older nodes are refused. A new kind of log entry
 * needs a higher {@link #NEWEST}, and may be proposed only once {@link #of} has reached that number.
 */
public final class ClusterVersion {
    /** The log version of this release. */
    public static final int NEWEST = 10;

    /** The first release with {@link #NEWEST}. */
    public static final String NEWEST_RELEASE = "0.9.0";

    /** The lowest log version that a member may have. */
    public static final int OLDEST = 9;

    /** The first release with {@link #OLDEST}. */
    public static final String OLDEST_RELEASE = "0.8.0";

    /** The setting with the version. It is absent until all members have reported once. */
    public static final String SETTING = "cluster/version";

    /** The setting that keeps the version from rising while it has any value, so that a rollback stays possible. */
    public static final String HOLD = "cluster/hold";

    /** The usual value of {@link #HOLD}. */
    public static final ByteString HELD = ByteString.copyFromUtf8("on");

    /** Earlier releases stored these settings to enable features. */
    private static final Set<String> OBSOLETE = Set.of("two-phase-commit", "restore");

    private ClusterVersion() {}

    /** Returns at least {@link #OLDEST}, even if an earlier release has recorded a lower version. */
    public static int of(Map<String, ByteString> settings) {
        ByteString recorded = settings.get(SETTING);
        return recorded == null ? OLDEST : Math.max(OLDEST, Integer.parseInt(recorded.toStringUtf8()));
    }

    /** Returns whether the entries that are new in this release may be proposed, in any group of the cluster. */
    public static boolean isNewest(Map<String, ByteString> settings) {
        return of(settings) >= NEWEST;
    }

    /** Returns the oldest release that can be a member of a cluster. */
    public static String oldestRelease(Map<String, ByteString> settings) {
        return isNewest(settings) ? NEWEST_RELEASE : OLDEST_RELEASE;
    }

    /** Returns whether all members have reported a supported release, after which none can return to an older one. */
    public static boolean isRecorded(Map<String, ByteString> settings) {
        return settings.containsKey(SETTING);
    }

    /** Returns whether a setting describes the nodes or the format of a cluster, and is thus no user or limit. */
    public static boolean isSetting(String name) {
        return switch (name) {
            case SETTING, HOLD, Settings.FORMAT -> true;
            default -> OBSOLETE.contains(name);
        };
    }

    /** Returns whether the members' reports could cause a {@link #raise}. */
    public static boolean awaitsReports(Map<String, ByteString> settings) {
        return raise(settings, Collections.singleton(NEWEST)).isPresent();
    }

    /**
     * Returns the write that raises the version and upgrades the {@link Extension}'s format, if either is due. It has
     * no effect if the version or the hold changes first.
     *
     * @param reported the log version of every member
     */
    public static Optional<Write> raise(Map<String, ByteString> settings, Collection<Integer> reported) {
        int common = Collections.min(reported);
        int present = of(settings);
        int next = settings.containsKey(HOLD) ? present : Math.max(present, common);
        boolean upgrades = Settings.hasExtension(settings) && !Settings.hasUpgradedExtension(settings);
        if (common < OLDEST || (isRecorded(settings) && next == present && !upgrades)) {
            return Optional.empty();
        }
        Write.Builder write = Settings.raiseFormat(Settings.NO_EXTENSION).toBuilder()
                .addConditions(Settings.unchanged(SETTING, settings.getOrDefault(SETTING, ByteString.EMPTY)))
                .addConditions(Settings.unchanged(HOLD, settings.getOrDefault(HOLD, ByteString.EMPTY)))
                .addChanges(Settings.change(SETTING, ByteString.copyFromUtf8(Integer.toString(next))));
        return Optional.of(
                (upgrades ? write.mergeFrom(Settings.raiseFormat(Settings.UPGRADED_EXTENSION)) : write).build());
    }

    public static FormatStatus status(Map<String, ByteString> settings) {
        return FormatStatus.newBuilder()
                .setRequiredLogVersion(of(settings))
                .setOldestRelease(oldestRelease(settings))
                .setHeld(settings.containsKey(HOLD))
                .build();
    }

    /** Returns why a node cannot be in one cluster with this release, if it is too old. */
    public static Optional<String> refusalOf(NodeStatus node) {
        return node.getLogVersion() >= OLDEST
                ? Optional.empty()
                : Optional.of("node " + NodeIds.nameOf(node.getNode()) + " runs release " + node.getSoftware()
                        + ", and this release works only beside " + OLDEST_RELEASE
                        + " or later; stop all older nodes, and then start them with this release");
    }

    /** Returns why a node cannot be a member of a cluster with this version, if it is too old for that or for this release. */
    public static Optional<String> refusalOf(NodeStatus node, FormatStatus cluster) {
        return node.getLogVersion() >= OLDEST && node.getLogVersion() < cluster.getRequiredLogVersion()
                ? Optional.of("node " + NodeIds.nameOf(node.getNode()) + " runs release " + node.getSoftware()
                        + ", which is below the cluster version, so it is cut off; start it with "
                        + cluster.getOldestRelease() + " or later")
                : refusalOf(node);
    }

    /** Returns why this release cannot run a node of a cluster with this version, if it is too old. */
    public static Optional<String> ownRefusal(FormatStatus cluster) {
        return cluster.getRequiredLogVersion() <= NEWEST
                ? Optional.empty()
                : Optional.of("the cluster version has risen to " + cluster.getRequiredLogVersion()
                        + ", and this release supports only " + NEWEST
                        + "; start this node with the release of the others");
    }

    /** Returns a warning if no hold keeps the upgrade of the remaining peers from ending the rollback. */
    public static Optional<String> rollbackWarning(FormatStatus cluster, Collection<NodeStatus> peers) {
        String older = peers.stream()
                .filter(peer -> peer.getLogVersion() < NEWEST)
                .map(peer -> NodeIds.nameOf(peer.getNode()))
                .sorted()
                .collect(Collectors.joining(", "));
        return older.isEmpty() || cluster.getHeld() || cluster.getRequiredLogVersion() >= NEWEST
                ? Optional.empty()
                : Optional.of("upgrading " + older + " ends the rollback to " + cluster.getOldestRelease()
                        + "; to keep it possible, first run 'kv cluster set format hold'");
    }

    /** Throws {@link IllegalArgumentException} if a node of this release cannot run beside these members. */
    public static void requireCompatible(Collection<NodeStatus> members) {
        requireSupported(members);
        for (NodeStatus node : members) {
            ownRefusal(node.getFormat()).ifPresent(refusal -> {
                throw new IllegalArgumentException(refusal);
            });
        }
    }

    /** Throws {@link IllegalArgumentException} with the {@linkplain #refusalOf(NodeStatus) refusal} of a node that is too old. */
    public static void requireSupported(Collection<NodeStatus> nodes) {
        for (NodeStatus node : nodes) {
            refusalOf(node).ifPresent(refusal -> {
                throw new IllegalArgumentException(refusal);
            });
        }
    }
}
