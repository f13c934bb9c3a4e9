package kvstore.cluster.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.hosting.HostedGroup;
import kvstore.cluster.state.ClusterVersion;
import kvstore.cluster.state.Extension;
import kvstore.cluster.state.Settings;
import kvstore.cluster.v1.ChangeSettingRequest;
import kvstore.cluster.v1.FormatStatus;
import kvstore.cluster.v1.GetSettingsRequest;
import kvstore.cluster.v1.SettingsReply;
import kvstore.io.Disk;
import kvstore.net.v1.Write;

/**
 * Reads and changes a cluster's {@link Settings} for an operator.
 *
 * <p><b>Threads.</b> Thread-safe; the methods block.
 */
final class ClusterSettings {
    private static final int MAX_VALUE_BYTES = 64 << 10;
    private static final int MAX_BYTES = 2 << 20;
    private static final Pattern NAME = Pattern.compile("[a-z]+/[!-~]{1,200}");

    /** The CLI of 0.8.0 clears this name on each node, before it clears {@link ClusterVersion#HOLD}. */
    private static final String NODE_HOLD = "format-hold";

    private final HostedGroup first;
    private final GroupMember member;

    /** The hold as 0.7.0 stored it on each node, until {@link #adoptStoredHold} has replicated it. */
    private final SettingFile holdFile;

    private volatile boolean hasHoldFile;

    ClusterSettings(HostedGroup first, Path directory, Disk disk) throws IOException {
        this.first = first;
        this.member = first.member();
        this.holdFile = new SettingFile(directory, "FORMAT_HOLD", disk);
        this.hasHoldFile = holdFile.readAndRepair().isPresent();
    }

    FormatStatus formatStatus() {
        boolean stored = hasHoldFile; // read first, because it is cleared after the setting is written
        FormatStatus status = ClusterVersion.status(member.settings());
        return stored ? status.toBuilder().setHeld(true).build() : status;
    }

    /** Moves a hold that 0.7.0 has stored into the log. */
    void adoptStoredHold() throws IOException {
        if (!hasHoldFile || !ClusterVersion.isRecorded(member.settings())) {
            return;
        }
        if (member.settings().containsKey(ClusterVersion.HOLD)) {
            holdFile.remove();
            hasHoldFile = false;
        } else {
            var _ = change(ChangeSettingRequest.newBuilder()
                    .setName(ClusterVersion.HOLD)
                    .setValue(ClusterVersion.HELD)
                    .build());
        }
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
        if (request.getName().equals(NODE_HOLD) && request.getValue().isEmpty()) {
            return get(GetSettingsRequest.getDefaultInstance());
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
        String name = request.getName();
        if (name.equals(Settings.FORMAT) && Settings.hasExtension(Map.of(name, request.getValue()))) {
            var _ = Extension.load(); // without it, applying the new format would stop this node
            return write(Settings.raiseFormat(Settings.UPGRADED_EXTENSION));
        }
        if (ClusterVersion.isSetting(name) && !name.equals(ClusterVersion.HOLD)) {
            throw new IllegalArgumentException("only the cluster itself changes this setting: name=" + name);
        }
        check(request);
        return write(Settings.change(name, request.getExpected(), request.getValue()));
    }

    /** Proposes a write of settings. Call on the leader. */
    SettingsReply write(Write write) throws IOException {
        return after(member.write(write));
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
}
