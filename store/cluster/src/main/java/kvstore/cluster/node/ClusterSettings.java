package kvstore.cluster.node;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.regex.Pattern;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.hosting.HostedGroup;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.peers.NodeStatuses;
import kvstore.cluster.requests.TransactionGate;
import kvstore.cluster.state.ClusterFeature;
import kvstore.cluster.state.Extension;
import kvstore.cluster.state.Settings;
import kvstore.cluster.v1.ChangeSettingRequest;
import kvstore.cluster.v1.FormatStatus;
import kvstore.cluster.v1.GetSettingsRequest;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.SettingsReply;
import kvstore.io.Disk;
import kvstore.net.v1.Write;

/**
 * Reads and changes a cluster's {@link Settings} for an operator.
 *
 * <p>A {@link ClusterFeature} is enabled only after every member has reported support, and none a {@link FormatHold}.
 * Each node then raises its directory's format, so that an older release refuses to start with a clear error.
 *
 * <p><b>Threads.</b> Thread-safe; the methods block.
 */
final class ClusterSettings {
    private static final int MAX_VALUE_BYTES = 64 << 10;
    private static final int MAX_BYTES = 2 << 20;
    private static final Pattern NAME = Pattern.compile("[a-z]+/[!-~]{1,200}");

    private final HostedGroup first;
    private final GroupMember member;
    private final Path directory;
    private final Disk disk;
    private final FormatHold hold;

    /** Written under this object's lock. */
    private volatile NodeIdentity identity;

    /** The log index of the last linearizable read of the settings since the hold was set. */
    private volatile long heldIndex = Long.MAX_VALUE;

    ClusterSettings(HostedGroup first, NodeIdentity identity, Path directory, Disk disk) throws IOException {
        this.first = first;
        this.member = first.member();
        this.identity = identity;
        this.directory = directory;
        this.disk = disk;
        this.hold = new FormatHold(directory, disk);
    }

    SettingsReply get(GetSettingsRequest request) throws IOException {
        return first.leader()
                .run(
                        "the settings cannot be read",
                        request.getForwarded(),
                        () -> after(member.fresh()),
                        leading -> leading.settings(
                                request.toBuilder().setForwarded(true).build()));
    }

    SettingsReply change(ChangeSettingRequest request) throws IOException {
        if (request.getName().equals(FormatHold.NAME)) {
            heldIndex = Long.MAX_VALUE;
            hold.set(!request.getValue().isEmpty());
            return member.settingsWithIndex();
        }
        return first.leader()
                .run(
                        "cannot change the setting",
                        request.getForwarded(),
                        () -> changeAsLeader(request),
                        leading -> leading.changeSetting(
                                request.toBuilder().setForwarded(true).build()));
    }

    private SettingsReply changeAsLeader(ChangeSettingRequest request) throws IOException {
        Optional<ClusterFeature> requested = ClusterFeature.requestedBy(request);
        if (requested.isPresent()) {
            return write(requested.get().enablingWrite(member.group()), requested.get());
        }
        check(request);
        return write(
                Settings.change(request.getName(), request.getExpected(), request.getValue()), ClusterFeature.SETTINGS);
    }

    /** Proposes a write that enables a feature, if the feature is enabled already or every member agrees. */
    private SettingsReply write(Write write, ClusterFeature feature) throws IOException {
        if (isEnabled(feature)) {
            return after(member.write(write));
        }
        if (feature == ClusterFeature.EXTENSION || feature == ClusterFeature.UPGRADED_EXTENSION) {
            var unused = Extension.load(); // without it, applying the new format would stop this node
        }
        return hold.raise(() -> {
            if (!isEnabled(feature)) {
                // Only this exception type reaches a forwarding node as a final rejection.
                requireAgreement(feature, IllegalArgumentException::new);
            }
            return after(member.write(write));
        });
    }

    private SettingsReply after(CompletableFuture<?> done) throws IOException {
        try {
            done.join();
        } catch (CompletionException e) {
            throw new IOException(
                    "the cluster does not answer now: " + first.quorum().describe(), e);
        }
        return member.settingsWithIndex();
    }

    private void check(ChangeSettingRequest request) {
        int bytes = request.getValue().size();
        if (!NAME.matcher(request.getName()).matches() || bytes > MAX_VALUE_BYTES) {
            throw new IllegalArgumentException("a setting has a name such as user/shop, and at most " + MAX_VALUE_BYTES
                    + " bytes: name=" + request.getName() + ", valueBytes=" + bytes);
        }
        long all = member.settings().entrySet().stream()
                .mapToLong(setting ->
                        setting.getKey().length() + (long) setting.getValue().size())
                .sum();
        if (bytes > request.getExpected().size() && all + bytes > MAX_BYTES) {
            throw new IllegalArgumentException(
                    "all settings together have at most " + MAX_BYTES + " bytes; remove users first");
        }
    }

    /** Returns a gate that enables a feature for the first client request that needs it. */
    TransactionGate gate(ClusterFeature feature) {
        return new TransactionGate(() -> isEnabled(feature), () -> enable(feature));
    }

    /** Returns whether the locally applied settings enable a feature. */
    private boolean isEnabled(ClusterFeature feature) {
        return feature.isEnabled(member.settings(), member.group());
    }

    /**
     * Enables a feature unless that has been done, or throws its {@link ClusterFeature#rejection}.
     *
     * @throws IOException if a retry may succeed
     */
    void enable(ClusterFeature feature) throws IOException {
        if (feature.isEnabled(currentSettings(), member.group())) {
            return;
        }
        requireAgreement(feature, feature::rejection); // the leader checks too, unless it is an older node
        try {
            var unused = change(feature.request());
        } catch (IllegalArgumentException e) { // for example, a hold that was set after the check
            RuntimeException rejection = feature.rejection(String.valueOf(e.getMessage()));
            rejection.addSuppressed(e);
            throw rejection;
        }
    }

    /** A hold may last for days, so the requests that fall back meanwhile must not each cause a call to the leader. */
    private Map<String, ByteString> currentSettings() throws IOException {
        boolean held = hold.isHeld();
        if (held && member.applied() >= heldIndex) {
            return member.settings();
        }
        SettingsReply latest = get(GetSettingsRequest.getDefaultInstance());
        if (held) {
            heldIndex = latest.getIndex();
        }
        return latest.getSettingsMap();
    }

    /** Checks that no member holds format changes, and that every member supports a feature. */
    private void requireAgreement(ClusterFeature feature, Function<String, RuntimeException> rejection)
            throws IOException {
        if (hold.isHeld()) {
            throw rejection.apply(
                    feature.heldMessage(NodeName.of(identity.self().getId())));
        }
        Map<String, NodeStatus> statuses = NodeStatuses.of(member.members(), member.contacts());
        for (NodeStatus status : statuses.values()) {
            if (status.getFormat().getHeld()) {
                throw rejection.apply(feature.heldMessage(NodeName.of(status.getNode())));
            }
        }
        for (Member node : member.members()) {
            NodeStatus status = statuses.get(node.getId());
            if (status == null) {
                throw rejection.apply(unreachableMessage(feature, node.getId()));
            }
            if (!feature.isSupportedBy(status.getLogVersion())) {
                throw rejection.apply(olderMessage(feature, node.getId()));
            }
        }
    }

    static String olderMessage(ClusterFeature feature, String node) {
        return feature.unsupportedMessage("node " + NodeName.of(node) + " runs an older release; upgrade it first");
    }

    /** @throws IOException if the caller should retry instead */
    private String unreachableMessage(ClusterFeature feature, String node) throws IOException {
        if (first.neighbours().heard().stream()
                .anyMatch(heard -> heard.getNode().equals(node))) {
            throw new IOException("node " + NodeName.of(node) + " has not reported its release yet; try again");
        }
        String message = feature.unsupportedMessage(
                "node " + NodeName.of(node) + " has not reported its release; start or remove it first");
        if (feature == ClusterFeature.TRANSACTIONS) { // a commit has no fallback, so its client waits for the node
            throw new IOException(message);
        }
        return message;
    }

    FormatStatus formatStatus() {
        Optional<ClusterFeature> newest = newestEnabled();
        return FormatStatus.newBuilder()
                .setRequiredLogVersion(newest.map(ClusterFeature::logVersion).orElse(ClusterFeature.BASE_LOG_VERSION))
                .setOldestRelease(newest.map(ClusterFeature::release).orElse(ClusterFeature.BASE_RELEASE))
                .setHeld(hold.isHeld())
                .build();
    }

    /** The directory's format counts too, because the settings are outdated while a restarted node replays its log. */
    private Optional<ClusterFeature> newestEnabled() {
        return ClusterFeature.newest(feature -> isEnabled(feature) || feature.nodeFormat() == identity.format());
    }

    /** Raises the directory's format to that of the log. Call periodically. */
    synchronized void markDirectory() throws IOException {
        int format = newestEnabled().map(ClusterFeature::nodeFormat).orElse(identity.format());
        if (identity.format() < format) {
            identity.withFormat(format).write(directory, disk);
            identity = identity.withFormat(format);
        }
    }
}
