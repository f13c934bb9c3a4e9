package kvstore.cluster.node;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.hosting.HostedGroup;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.peers.NodeStatuses;
import kvstore.cluster.state.Extension;
import kvstore.cluster.state.Settings;
import kvstore.cluster.v1.ChangeSettingRequest;
import kvstore.cluster.v1.GetSettingsRequest;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.SettingsReply;
import kvstore.io.Disk;
import kvstore.net.CrossSlotException;
import kvstore.net.v1.Write;

/**
 * Reads and changes a cluster's {@link Settings} for an operator.
 *
 * <p>An older release cannot read a log with settings, transactions or etcd commands. The first of each is therefore
 * written only after every member has reported support. Each node then raises its directory's format, so that an older
 * release refuses to start with a clear error.
 *
 * <p><b>Threads.</b> Thread-safe; the methods block.
 */
final class ClusterSettings {
    private static final int MAX_VALUE_BYTES = 64 << 10;
    private static final int MAX_BYTES = 2 << 20;
    private static final Pattern NAME = Pattern.compile("[a-z]+/[!-~]{1,200}");

    /** The only requests that change the format directly. */
    private static final ChangeSettingRequest ENABLE_TRANSACTIONS = raising(Settings.WITH_TRANSACTIONS);

    static final ChangeSettingRequest ENABLE_EXTENSION = raising(Settings.WITH_EXTENSION);
    static final ChangeSettingRequest UPGRADE_EXTENSION = raising(Settings.WITH_UPGRADED_EXTENSION);

    private static final ChangeSettingRequest ENABLE_TWO_PHASE_COMMIT =
            ChangeSettingRequest.newBuilder().setName(Settings.TWO_PHASE_COMMIT).build();

    private final HostedGroup first;
    private final GroupMember member;
    private final Path directory;
    private final Disk disk;

    // Guarded by this.
    private NodeIdentity identity;

    ClusterSettings(HostedGroup first, NodeIdentity identity, Path directory, Disk disk) {
        this.first = first;
        this.member = first.member();
        this.identity = identity;
        this.directory = directory;
        this.disk = disk;
    }

    private static ChangeSettingRequest raising(int format) {
        return ChangeSettingRequest.newBuilder()
                .setName(Settings.FORMAT)
                .setValue(Settings.formatValue(format))
                .build();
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
        return first.leader()
                .run(
                        "cannot change the setting",
                        request.getForwarded(),
                        () -> after(member.write(writeFor(request))),
                        leading -> leading.changeSetting(
                                request.toBuilder().setForwarded(true).build()));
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

    private void check(ChangeSettingRequest request) throws IOException {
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
        if (!member.settings().containsKey(Settings.FORMAT)) {
            requireSettingsSupport();
        }
    }

    /** Returns whether the locally applied settings allow transactions. */
    boolean allowTransactions() {
        return Settings.formatOf(member.settings()) >= Settings.WITH_TRANSACTIONS;
    }

    /**
     * Raises the format for transactions, unless that has been done.
     *
     * @throws UnsupportedOperationException if a member runs an older release
     * @throws IOException if a member or the quorum is unreachable
     */
    void enableTransactions() throws IOException {
        Map<String, ByteString> latest =
                get(GetSettingsRequest.getDefaultInstance()).getSettingsMap();
        if (Settings.formatOf(latest) < Settings.WITH_TRANSACTIONS) {
            requireTransactionSupport(); // the leader checks too, but only if it is not an older node itself
            var unused = change(ENABLE_TRANSACTIONS);
        }
    }

    /** Returns whether the locally applied settings allow two-phase commit. */
    boolean allowTwoPhaseCommit() {
        return Settings.hasTwoPhaseCommit(member.settings(), member.group());
    }

    /**
     * Raises the format for two-phase commit, unless that has been done.
     *
     * @throws CrossSlotException if a member runs an older release or is down. Callers that split a write after this
     *     error, as they must for older releases, keep working
     * @throws IOException if the quorum is unreachable
     */
    void enableTwoPhaseCommit() throws IOException {
        if (!Settings.hasTwoPhaseCommit(
                get(GetSettingsRequest.getDefaultInstance()).getSettingsMap(), member.group())) {
            requireTwoPhaseCommitSupport(); // the leader checks too, but only if it is not an older node itself
            var unused = change(ENABLE_TWO_PHASE_COMMIT);
        }
    }

    private void requireTwoPhaseCommitSupport() throws IOException {
        Optional<Unsupported> node = findMemberBelow(Settings.TWO_PHASE_COMMIT_LOG_VERSION);
        if (node.isPresent()) {
            throw new CrossSlotException("nothing was written: the first write across shards needs all nodes to"
                    + " support two-phase commit, and " + node.get().describe() + ", or give the keys the same {tag}");
        }
    }

    /** Validates a request on the leader, and returns its write. */
    private Write writeFor(ChangeSettingRequest request) throws IOException {
        ChangeSettingRequest original = request.toBuilder().clearForwarded().build();
        if (original.equals(ENABLE_EXTENSION)) {
            requireExtensionSupport(Settings.WITH_EXTENSION, Settings.EXTENSION_LOG_VERSION);
            return Settings.raiseFormat(Settings.WITH_EXTENSION);
        }
        if (original.equals(UPGRADE_EXTENSION)) {
            requireExtensionSupport(Settings.WITH_UPGRADED_EXTENSION, Settings.UPGRADED_EXTENSION_LOG_VERSION);
            return Settings.raiseFormat(Settings.WITH_UPGRADED_EXTENSION);
        }
        if (original.equals(ENABLE_TRANSACTIONS)) {
            if (!allowTransactions()) {
                requireTransactionSupport();
            }
            return Settings.raiseFormat(Settings.WITH_TRANSACTIONS);
        }
        if (original.equals(ENABLE_TWO_PHASE_COMMIT)) {
            if (!allowTwoPhaseCommit()) {
                requireTwoPhaseCommitSupport();
            }
            return Settings.enableTwoPhaseCommit(member.group());
        }
        check(request);
        return Settings.change(request.getName(), request.getExpected(), request.getValue());
    }

    private void requireSettingsSupport() throws IOException {
        Optional<Unsupported> node = findMemberBelow(Settings.LOG_VERSION);
        if (node.isPresent()) {
            throw new IllegalArgumentException(
                    "nothing was changed: older releases do not support users or limits, and "
                            + node.get().describe());
        }
    }

    private void requireExtensionSupport(int format, int logVersion) throws IOException {
        if (Settings.formatOf(member.settings()) >= format) {
            return;
        }
        var unused = Extension.load(); // without it, applying the new format would stop this node
        Optional<Unsupported> node = findMemberBelow(logVersion);
        if (node.isPresent()) {
            throw new IllegalArgumentException("nothing was changed: all nodes must support the etcd API's format, and "
                    + node.get().describe());
        }
    }

    private void requireTransactionSupport() throws IOException {
        Optional<Unsupported> node = findMemberBelow(Settings.TRANSACTIONS_LOG_VERSION);
        if (node.isEmpty()) {
            return;
        }
        String message = "the first transaction of a cluster needs all nodes to support transactions, and "
                + node.get().describe();
        if (node.get().reachable) {
            throw new UnsupportedOperationException(message);
        }
        throw new IOException(message);
    }

    /** A member that runs an older release, or may do so because it is unreachable. */
    private record Unsupported(String id, boolean reachable) {
        String describe() {
            return "node " + NodeName.of(id)
                    + (reachable
                            ? " runs an older release; upgrade it first"
                            : " has not reported its release; start or remove it first");
        }
    }

    private Optional<Unsupported> findMemberBelow(int logVersion) throws IOException {
        Map<String, NodeStatus> statuses = NodeStatuses.of(member.members(), member.contacts());
        for (Member node : member.members()) {
            NodeStatus status = statuses.get(node.getId());
            if (status == null
                    && first.neighbours().heard().stream()
                            .anyMatch(heard -> heard.getNode().equals(node.getId()))) {
                throw new IOException(
                        "node " + NodeName.of(node.getId()) + " has not reported its release yet; try again");
            }
            if (status == null || status.getLogVersion() < logVersion) {
                return Optional.of(new Unsupported(node.getId(), status != null));
            }
        }
        return Optional.empty();
    }

    /** Raises the directory's format to that of the log. Call periodically. */
    synchronized void markDirectory() throws IOException {
        int format = allowTwoPhaseCommit()
                ? Settings.WITH_TWO_PHASE_COMMIT
                : Math.min(Settings.formatOf(member.settings()), Settings.WITH_UPGRADED_EXTENSION);
        if (identity.format() < format) {
            identity.withFormat(format).write(directory, disk);
            identity = identity.withFormat(format);
        }
    }
}
