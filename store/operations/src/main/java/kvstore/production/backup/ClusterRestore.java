package kvstore.production.backup;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import kvstore.KeyRange;
import kvstore.StoreOptions;
import kvstore.cluster.state.Extension;
import kvstore.cluster.state.RestoredData;
import kvstore.cluster.state.StoreIntegrity;
import kvstore.cluster.v1.RestoreOpening;
import kvstore.cluster.v1.RestorePlan;
import kvstore.cluster.v1.RestoreReply;
import kvstore.cluster.v1.RestoreState;
import kvstore.net.Login;

/**
 * Restores a backup into a running, empty cluster with any number of shards. Each node receives only the keys of its
 * own replicas.
 *
 * <ol>
 *   <li>The backup's keys, the free space and the cluster's emptiness are checked.
 *   <li>Every group begins, which closes it to clients. The first group begins first and stores the plan.
 *   <li>The {@link BackupLoader} sends the keys. Until the next step, the restore can be {@linkplain #abandon abandoned}.
 *   <li>The first group commits, which adds the users and limits.
 *   <li>Every group opens, at a revision chosen now. The first group opens last, so it shows whether the whole restore
 *       is complete. If this step is interrupted, the leader of the first group finishes it.
 * </ol>
 *
 * <p>No group opens until all have their keys, so a client never sees a part of the backup. All progress is stored in
 * the groups, so running the restore again resumes it, even from another machine.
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
     * @param wasComplete whether an earlier run had completed the restore, so that this one changed nothing
     */
    public record Result(long keys, List<String> keptSettings, boolean wasComplete) {}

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
     * @throws IllegalArgumentException if the cluster has data or too little space, or is restoring another backup
     */
    public Result into(String addresses, Login login, Consumer<Progress> listener) throws IOException {
        try (RestoreTarget target = new RestoreTarget(addresses, login)) {
            RestoreGroups groups = new RestoreGroups(target);
            RestoreState found = groups.first().getState();
            if (found.hasPlan()) {
                requireSameBackup(found);
            } else {
                groups.requireEmpty();
            }
            RestoreSource source = RestoreSource.read(backup, prefix, !found.hasPlan(), scratch, options);
            if (!found.hasPlan()) {
                source.requireSpace(target.statuses(), groups.first().getPlacement());
            }
            RestorePlan plan = found.hasPlan() ? found.getPlan() : plan(source, found);
            try {
                Map<String, RestoreReply> begun = groups.begin(plan);
                if (RestoreGroups.canAbandon(begun)) {
                    new BackupLoader(backup, target, begun, scratch, options, listener).load();
                }
                List<String> kept = found.getFinished() ? List.of() : groups.commit(plan, source.settings());
                long keys = groups.open(begun, opening(source));
                return new Result(keys + source.extensionKeys(), kept, found.getFinished());
            } catch (IOException e) {
                String remedy = StoreIntegrity.corruptionIn(e).isPresent()
                        ? "; first run 'kv restore --abandon'"
                        : "; run the same command again to resume it, or 'kv restore --abandon' before another backup";
                throw new IOException("the restore is incomplete: " + e.getMessage() + remedy, e);
            }
        }
    }

    /**
     * Deletes the keys of an unfinished restore. The cluster then waits for another one, and serves no clients.
     *
     * @param beforeDeleting receives the name of the backup, if a restore has begun
     * @throws IllegalArgumentException if the cluster serves clients, or the restore has already been committed
     */
    public static void abandon(String addresses, Login login, Consumer<String> beforeDeleting) throws IOException {
        try (RestoreTarget target = new RestoreTarget(addresses, login)) {
            new RestoreGroups(target).abandon(beforeDeleting);
        }
    }

    /** Returns whether a cluster has never had data. */
    public static boolean isEmpty(String addresses, Login login) throws IOException {
        try (RestoreTarget target = new RestoreTarget(addresses, login)) {
            return new RestoreGroups(target).isEmpty();
        }
    }

    private void requireSameBackup(RestoreState state) {
        RestorePlan plan = state.getPlan();
        if (plan.getBackupSha256().equals(backup.sha256()) && plan.getPrefix().equals(prefix)) {
            return;
        }
        String other = plan.getBackupName()
                + (plan.getPrefix().isEmpty()
                        ? " without a prefix"
                        : " with the prefix " + plan.getPrefix().toStringUtf8());
        throw new IllegalArgumentException(
                state.getFinished()
                        ? "nothing was restored, because this cluster was already restored from " + other
                                + "; create a new cluster for another restore"
                        : "this cluster is restoring " + other
                                + "; name that manifest to resume, or first run 'kv restore --abandon'");
    }

    private RestorePlan plan(RestoreSource source, RestoreState before) throws IOException {
        long nowMillis = options.timeSource().wallMillis();
        return RestorePlan.newBuilder()
                .setId(ThreadLocalRandom.current().nextLong())
                .setAttempt(Math.max(1, before.getMinAttempt()))
                .setBackupName(backup.name())
                .setBackupSha256(backup.sha256())
                .setPrefix(prefix)
                .setRevision(source.revisionAt(Instant.ofEpochMilli(nowMillis)))
                .setTimeMillis(nowMillis)
                .setClients(source.clients() + RestoredData.DISTANCE)
                .build();
    }

    /** Chooses the first revisions only now, because another cluster may have served the same data meanwhile. */
    private RestoreOpening opening(RestoreSource source) throws IOException {
        RestoreOpening.Builder opening = RestoreOpening.newBuilder();
        backup.use(backup.groups().get(0), scratch, options, first -> {
            Instant now = Instant.ofEpochMilli(options.timeSource().wallMillis());
            opening.setRevision(source.revisionAt(now));
            BackupLoader.forEachExtensionRecord(
                    first.store(),
                    new Extension.Restore(first.store().settings(), opening.getRevision(), now, false),
                    scratch,
                    options,
                    (key, value) -> opening.addExtensionBuilder()
                            .setKey(ByteString.copyFrom(key))
                            .setValue(ByteString.copyFrom(value)));
        });
        return opening.build();
    }
}
