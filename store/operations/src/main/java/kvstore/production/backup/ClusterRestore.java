package kvstore.production.backup;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import kvstore.KeyRange;
import kvstore.StoreOptions;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.state.ClusterVersion;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.InitialRevision;
import kvstore.cluster.state.RestoreApplier;
import kvstore.cluster.state.RestoredData;
import kvstore.cluster.state.Settings;
import kvstore.cluster.state.StoreIntegrity;
import kvstore.cluster.v1.ChangeSettingRequest;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.RestorePlan;
import kvstore.cluster.v1.RestoreReply;
import kvstore.cluster.v1.RestoreState;
import kvstore.cluster.v1.RestoreStep;
import kvstore.net.Login;

/**
 * Restores a backup into a running, empty cluster with any number of shards. Each node receives only the keys of its
 * own replicas.
 *
 * <ol>
 *   <li>Every group begins, which closes it to clients. The first group begins first and stores the plan.
 *   <li>The settings are copied, and the {@link BackupLoader} sends the keys.
 *   <li>Every group finishes. The first group finishes last, so it shows whether the whole restore is complete.
 * </ol>
 *
 * <p>No group finishes until all have their keys, so a client never sees a part of the backup. All progress is stored
 * in the groups, so running the restore again resumes it, even from another machine.
 */
public final class ClusterRestore {
    private final StoredBackup backup;
    private final ByteString prefix;
    private final Path scratch;
    private final StoreOptions options;

    /**
     * The progress of a restore, including that of earlier runs.
     *
     * @param keys the number of keys in the cluster, without those of the etcd API
     * @param shardsRead the number of the backup's shards whose keys are all in the cluster
     * @param shards the number of shards in the backup
     */
    public record Progress(long keys, int shardsRead, int shards) {}

    /**
     * The outcome of a complete restore.
     *
     * @param keys the number of keys, including those of the etcd API
     * @param keptSettings the users and limits that the cluster already had with another value, which it has kept
     */
    public record Result(long keys, List<String> keptSettings) {}

    /** What the backup's groups contribute to a restore, apart from their keys. */
    private static final class Metadata {
        private final Map<String, ByteString> settings = new TreeMap<>();
        private long revision;
        private long clients;
        private long extensionKeys;
    }

    /**
     * @param prefix the prefix of the keys to restore. Unless it is empty, the keys of the etcd API are left out
     * @param scratch a directory with space for the keys of the etcd API
     * @param options used to open the backup's stores
     */
    public ClusterRestore(StoredBackup backup, ByteString prefix, Path scratch, StoreOptions options) {
        this.backup = backup;
        this.prefix = prefix;
        this.scratch = scratch;
        this.options = options;
    }

    static KeyRange rangeOf(RestorePlan plan) {
        return plan.getPrefix().isEmpty()
                ? KeyRange.all()
                : KeyRange.prefix(plan.getPrefix().toByteArray());
    }

    /**
     * Starts or resumes the restore, and returns when the cluster serves the backup's data.
     *
     * @param addresses one or more nodes, separated by commas
     * @param login an administrator's
     * @param listener called after each batch, by one thread at a time
     * @throws IllegalArgumentException if the cluster has data, or is restoring another backup
     */
    public Result into(String addresses, Login login, Consumer<Progress> listener) throws IOException {
        try (RestoreTarget target = new RestoreTarget(addresses, login)) {
            String first = requireSupport(target.statuses());
            RestoreReply found = target.read(first);
            if (found.hasState()) {
                requireResumable(found.getState());
            } else {
                requireEmpty(found, target);
            }
            Metadata metadata = readMetadata();
            RestorePlan plan = found.hasState() ? found.getState().getPlan() : plan(metadata);
            try {
                Map<String, RestoreReply> groups = begin(first, plan, target);
                List<String> kept = List.of();
                if (groups.values().stream().noneMatch(group -> group.getState().getFinished())) {
                    kept = copySettings(metadata.settings, first, target);
                    new BackupLoader(backup, target, groups, scratch, options, listener).load();
                }
                return new Result(finish(groups, target) + metadata.extensionKeys, kept);
            } catch (IOException e) {
                String remedy = StoreIntegrity.corruptionIn(e).isPresent()
                        ? "; another backup needs a new cluster"
                        : "; run the same command again to resume it, or create a new cluster to restore another backup";
                throw new IOException("the restore is incomplete: " + e.getMessage() + remedy, e);
            }
        }
    }

    /** Returns the ID of the cluster's first group. A node that is too old would ignore the steps of a restore. */
    private static String requireSupport(List<NodeStatus> nodes) {
        ClusterVersion.requireSupported(nodes);
        return nodes.get(0).getGroups(0).getGroup();
    }

    private void requireResumable(RestoreState state) {
        RestorePlan plan = state.getPlan();
        if (!RestoreApplier.isRunning(state)) {
            throw new IllegalArgumentException("nothing was restored, because the restore of " + plan.getBackupName()
                    + " into this cluster is already complete; create a new cluster for another restore");
        }
        if (!plan.getBackupSha256().equals(backup.sha256()) || !plan.getPrefix().equals(prefix)) {
            throw new IllegalArgumentException("this cluster is restoring " + plan.getBackupName()
                    + (plan.getPrefix().isEmpty()
                            ? " without a prefix"
                            : " with the prefix " + plan.getPrefix().toStringUtf8())
                    + "; name that manifest to resume, or create a new cluster for another restore");
        }
    }

    /** Each group checks again when it begins. This check keeps a mistaken command from pausing a cluster in use. */
    private static void requireEmpty(RestoreReply first, RestoreTarget target) throws IOException {
        if (first.getWritten()) {
            throw hasData();
        }
        for (PlacedGroup shard : first.getPlacement().getGroupsList()) {
            if (target.read(shard.getGroup()).getWritten()) {
                throw hasData();
            }
        }
    }

    private static IllegalArgumentException hasData() {
        return new IllegalArgumentException("nothing was restored, because this cluster has or had keys; create a new"
                + " cluster and keep clients away from it, or omit --into-empty to add only the missing keys");
    }

    /** Opens every group of the backup, so that a missing file is reported before the cluster changes. */
    private Metadata readMetadata() throws IOException {
        Metadata found = new Metadata();
        backup.forEachGroup(scratch, options, group -> {
            GroupStore store = group.store();
            found.settings.putAll(store.settings());
            found.clients = Math.max(found.clients, store.progress().getClients());
            found.revision = Math.max(
                    found.revision,
                    Math.max(store.progress().getRevision(), store.extension().revision()));
            found.extensionKeys += prefix.isEmpty() ? store.extension().count() : 0;
        });
        return found;
    }

    private RestorePlan plan(Metadata metadata) throws IOException {
        long nowMillis = options.timeSource().wallMillis();
        InitialRevision revision = new InitialRevision(Instant.ofEpochMilli(nowMillis));
        revision.raiseAbove(metadata.revision);
        return RestorePlan.newBuilder()
                .setId(ThreadLocalRandom.current().nextLong())
                .setBackupName(backup.name())
                .setBackupSha256(backup.sha256())
                .setPrefix(prefix)
                .setRevision(revision.get())
                .setTimeMillis(nowMillis)
                .setClients(metadata.clients + RestoredData.DISTANCE)
                .build();
    }

    /** Begins in every group, or in none. Returns their states, starting with the first group. */
    private static Map<String, RestoreReply> begin(String first, RestorePlan plan, RestoreTarget target)
            throws IOException {
        Map<String, RestoreReply> begun = new LinkedHashMap<>();
        List<String> groups = new ArrayList<>(List.of(first));
        for (int i = 0; i < groups.size(); i++) {
            RestoreReply reply = target.apply(groups.get(i), step(plan).setBegin(plan));
            if (!reply.hasState()) { // a client has written to the group since the check
                for (String group : firstLast(begun)) {
                    var unused = target.apply(group, step(plan).setCancel(true));
                }
                throw hasData();
            }
            if (!reply.getState().getPlan().equals(plan)) {
                throw new IOException("another 'kv restore' has just started on this cluster; let that one finish");
            }
            begun.put(groups.get(i), reply);
            // Only the first group has a placement, whose shards cannot change once it has begun.
            reply.getPlacement().getGroupsList().forEach(shard -> groups.add(shard.getGroup()));
        }
        return begun;
    }

    private static RestoreStep.Builder step(RestorePlan plan) {
        return RestoreStep.newBuilder().setId(plan.getId());
    }

    private static List<String> firstLast(Map<String, RestoreReply> groups) {
        List<String> order = new ArrayList<>(groups.keySet());
        Collections.reverse(order);
        return order;
    }

    /**
     * Enables the etcd API if the backup has it, and adds the users and limits that the cluster lacks. It keeps its
     * own, which were chosen for its hardware and may include the caller's login. Returns the names of those that
     * differ.
     */
    private static List<String> copySettings(Map<String, ByteString> settings, String first, RestoreTarget target)
            throws IOException {
        if (Settings.hasExtension(settings)) {
            var unused = target.call(first, NodeClient::enableExtension);
        }
        Map<String, ByteString> own = target.call(first, NodeClient::settings).getSettingsMap();
        List<String> kept = new ArrayList<>();
        for (Map.Entry<String, ByteString> setting : settings.entrySet()) {
            String name = setting.getKey();
            if (ClusterVersion.isSetting(name)) {
                continue;
            }
            if (!own.containsKey(name)) {
                ChangeSettingRequest ifAbsent = ChangeSettingRequest.newBuilder()
                        .setName(name)
                        .setValue(setting.getValue())
                        .build();
                own = target.call(first, node -> node.changeSetting(ifAbsent)).getSettingsMap();
            }
            if (!setting.getValue().equals(own.get(name))) {
                kept.add(name);
            }
        }
        return kept;
    }

    /** Opens the groups to clients, and returns their number of keys. */
    private static long finish(Map<String, RestoreReply> groups, RestoreTarget target) throws IOException {
        RestorePlan plan = groups.values().iterator().next().getState().getPlan();
        long keys = 0;
        for (String group : firstLast(groups)) {
            RestoreState state = target.apply(group, step(plan).setFinish(true)).getState();
            if (!state.getFinished()) {
                throw new IOException("another 'kv restore' has canceled it");
            }
            keys += state.getKeys();
        }
        return keys;
    }
}
