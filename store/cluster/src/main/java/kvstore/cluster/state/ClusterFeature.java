package kvstore.cluster.state;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kvstore.cluster.v1.ChangeSettingRequest;
import kvstore.net.CrossSlotException;
import kvstore.net.v1.Write;

/**
 * The features that raise a cluster's format, oldest first. An older release cannot apply their log entries, so each
 * is enabled only after every member has reported support, and is never disabled.
 *
 * <p>The features up to {@link #UPGRADED_EXTENSION} share the setting {@link Settings#FORMAT}, so each implies the
 * earlier ones. A higher value would enable the extension. Every later feature therefore has a setting of its own,
 * whose value is the first group's ID, so that it has no effect in a restored cluster, whose nodes may be older.
 */
public enum ClusterFeature {
    /** Users and limits. */
    SETTINGS(3, 2, "0.2.0-SNAPSHOT (a9eb078a)", Settings.FORMAT),
    /** Commits that validate their reads, in the logs of all groups. */
    TRANSACTIONS(4, 3, "0.2.0-SNAPSHOT (ffe21a13)", Settings.FORMAT),
    /** The {@link Extension} in the first group, that is, the etcd API. */
    EXTENSION(5, 4, "0.2.0-SNAPSHOT (ffe21a13)", Settings.FORMAT),
    /** The extension's second record layout, and the rules that come with it. */
    UPGRADED_EXTENSION(6, 5, "0.3.0", Settings.FORMAT),
    /** Writes across shards, and conditions on deadlines. */
    TWO_PHASE_COMMIT(7, 6, "0.3.0", "two-phase-commit"),

    /** The steps of a restore into a running cluster. */
    RESTORE(8, 7, "0.7.0", "restore");

    /** The first release with clusters. It supports sharding, but none of these features. */
    public static final String BASE_RELEASE = "0.2.0-SNAPSHOT (327ff945)";

    /** The log version of {@link #BASE_RELEASE}. */
    public static final int BASE_LOG_VERSION = 2;

    private final int logVersion;
    private final int nodeFormat;
    private final String release;
    private final String setting;

    ClusterFeature(int logVersion, int nodeFormat, String release, String setting) {
        this.logVersion = logVersion;
        this.nodeFormat = nodeFormat;
        this.release = release;
        this.setting = setting;
    }

    /** Returns the newest feature that this release supports. */
    public static ClusterFeature newest() {
        return newest(feature -> true).orElseThrow();
    }

    public static Optional<ClusterFeature> newest(Predicate<ClusterFeature> filter) {
        return Stream.of(values()).filter(filter).reduce((older, newer) -> newer);
    }

    /** Returns the lowest log version that a node reports if it supports this feature. */
    public int logVersion() {
        return logVersion;
    }

    public boolean isSupportedBy(int reportedLogVersion) {
        return reportedLogVersion >= logVersion;
    }

    /** Returns the lowest format of a node's directory once this feature is enabled. */
    public int nodeFormat() {
        return nodeFormat;
    }

    /** Returns the first release that supports this feature. */
    public String release() {
        return release;
    }

    /** Returns the name of the setting that enables this feature. */
    public String setting() {
        return setting;
    }

    /** Returns whether a setting records enabled features, and is therefore not a user or a limit. */
    public static boolean isSetting(String name) {
        return Stream.of(values()).anyMatch(feature -> feature.setting.equals(name));
    }

    private boolean hasOwnSetting() {
        return !setting.equals(Settings.FORMAT);
    }

    /** Returns whether the settings enable this feature in the cluster whose first group has the given ID. */
    public boolean isEnabled(Map<String, ByteString> settings, String firstGroup) {
        return hasOwnSetting()
                ? ByteString.copyFromUtf8(firstGroup).equals(settings.get(setting))
                : isEnabled(settings);
    }

    /** Like {@link #isEnabled(Map, String)}, for a feature without a setting of its own. */
    public boolean isEnabled(Map<String, ByteString> settings) {
        if (hasOwnSetting()) {
            throw new IllegalStateException("the first group's ID is required: feature=" + this);
        }
        return Settings.formatOf(settings) >= nodeFormat;
    }

    /** Returns the request with which a node or an operator makes the leader enable this feature. */
    public ChangeSettingRequest request() {
        return ChangeSettingRequest.newBuilder()
                .setName(setting)
                .setValue(hasOwnSetting() ? ByteString.EMPTY : Settings.formatValue(nodeFormat))
                .build();
    }

    /** The inverse of {@link #request}. {@link #SETTINGS} cannot be requested, because the first setting enables it. */
    public static Optional<ClusterFeature> requestedBy(ChangeSettingRequest request) {
        ChangeSettingRequest original = request.toBuilder().clearForwarded().build();
        return newest(feature -> feature != SETTINGS && feature.request().equals(original));
    }

    /** Returns the idempotent write that enables this feature. One with its own setting also enables transactions. */
    public Write enablingWrite(String firstGroup) {
        return hasOwnSetting()
                ? TRANSACTIONS.enablingWrite(firstGroup).toBuilder()
                        .addChanges(Settings.change(setting, ByteString.copyFromUtf8(firstGroup)))
                        .build()
                : Settings.raiseFormat(nodeFormat);
    }

    /**
     * Returns the error for a request that needs this feature while it cannot be enabled. Clients depend on the types:
     * after a {@link CrossSlotException}, they may split the write.
     */
    public RuntimeException rejection(String message) {
        return switch (this) {
            case SETTINGS, EXTENSION, UPGRADED_EXTENSION, RESTORE -> new IllegalArgumentException(message);
            case TRANSACTIONS -> new UnsupportedOperationException(message);
            case TWO_PHASE_COMMIT -> new CrossSlotException(message);
        };
    }

    /** Returns the error message for an obstacle, which names a node that may lack support, and the remedy. */
    public String unsupportedMessage(String obstacle) {
        return switch (this) {
            case SETTINGS -> "nothing was changed: older releases do not support users or limits, and " + obstacle;
            case TRANSACTIONS ->
                "the first transaction of a cluster needs all nodes to support transactions, and " + obstacle;
            case EXTENSION, UPGRADED_EXTENSION ->
                "nothing was changed: all nodes must support the etcd API's format, and " + obstacle;
            case TWO_PHASE_COMMIT ->
                "nothing was written: the first write across shards needs all nodes to support two-phase commit, and "
                        + obstacle + ", or give the keys the same {tag}";
            case RESTORE ->
                "nothing was restored: all nodes must support a restore into a running cluster, and " + obstacle;
        };
    }

    /** Returns the error message for a hold of the named node. */
    public String heldMessage(String node) {
        String use = switch (this) {
            case SETTINGS -> "the first user or limit";
            case TRANSACTIONS -> "the first transaction";
            case EXTENSION, UPGRADED_EXTENSION -> "this format of the etcd API";
            case TWO_PHASE_COMMIT -> "the first write across shards";
            case RESTORE -> "a restore into a running cluster";
        };
        return "nothing was changed: " + use + " would limit a rollback, and node " + node
                + " holds format changes; 'kv cluster set format auto' allows them";
    }

    /** Throws {@link IllegalArgumentException} if a joining node does not support every enabled feature. */
    public static void requireCanJoin(int logVersion, Map<String, ByteString> settings, String firstGroup) {
        List<ClusterFeature> missing = Stream.of(values())
                .filter(feature -> feature.isEnabled(settings, firstGroup) && !feature.isSupportedBy(logVersion))
                .toList();
        if (!missing.isEmpty()) {
            // The older features may only be implied, but an operator has enabled the extension explicitly.
            ClusterFeature named = missing.contains(EXTENSION) ? EXTENSION : missing.get(missing.size() - 1);
            throw new IllegalArgumentException(named.joinMessage() + "; upgrade it first");
        }
    }

    private String joinMessage() {
        return switch (this) {
            case SETTINGS -> "this cluster has users or limits, which the release of the new node does not know";
            case TRANSACTIONS -> "this cluster uses transactions, which the release of the new node does not support";
            case EXTENSION -> "this cluster uses the etcd API, which the release of the new node does not support";
            case UPGRADED_EXTENSION -> "this cluster uses a newer etcd format than the release of the new node";
            case TWO_PHASE_COMMIT, RESTORE -> "this cluster uses a newer log format than the release of the new node";
        };
    }
}
