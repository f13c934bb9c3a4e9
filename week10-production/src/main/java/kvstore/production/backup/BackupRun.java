package kvstore.production.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import kvstore.CorruptionException;
import kvstore.StoreOptions;
import kvstore.UnsupportedFormatException;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.state.Bootstrap;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.OwnedSlots;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.Placement;
import kvstore.cluster.v1.Progress;
import kvstore.net.Login;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes one incremental backup of a running cluster. The backup contains every write that was acknowledged before it
 * started.
 *
 * <p>Replicas compact independently, so their tables differ. Each shard is therefore copied from the same node as last
 * time, and that node skips the tables that the target already has.
 *
 * <p>All shards take their checkpoints before any is transferred. The checkpoints are close together in time, however
 * long the transfer takes, but they are not one atomic snapshot. A shard whose transfer fails gets a later checkpoint.
 */
public final class BackupRun {
    public static final int KEEP_ALL = Integer.MAX_VALUE;

    private static final Logger LOG = LoggerFactory.getLogger(BackupRun.class);

    /** A larger shard is opened but not scanned: the scan would take longer than the incremental transfer. */
    private static final long MAX_SCANNED_BYTES = 1L << 30;

    private final BackupTarget backups;
    private final StoreOptions options;
    private final Login login;
    private final Sources sources;
    private final List<String> warnings = new ArrayList<>();

    /** By group id, the files that the target should have: from the last backup, or from an attempt that is retried. */
    private final Map<String, Backup.Group> earlier = new HashMap<>();

    private long entries;
    private int format = 1;

    private BackupRun(String addresses, Login login, BackupTarget backups, StoreOptions options) {
        this.login = login;
        this.backups = backups;
        this.options = options;
        this.sources = new Sources(List.of(addresses.split(",", -1)), login);
    }

    /**
     * The outcome of a complete backup.
     *
     * @param name the file name of the manifest
     * @param entries the number of keys; empty if the backup is too large to scan, or is in an object store
     * @param newBytes the size of the files that were transferred
     * @param bytes the size of all files of the backup
     * @param removed the number of older backups that were pruned
     * @param warnings problems with other backups in the target, each with a suggested action
     */
    public record Result(
            String name, Optional<Long> entries, long newBytes, long bytes, int removed, List<String> warnings) {
        /** Creates a result without warnings. */
        public Result(String name, Optional<Long> entries, long newBytes, long bytes, int removed) {
            this(name, entries, newBytes, bytes, removed, List.of());
        }
    }

    /**
     * Takes a backup, checks that it opens, and prunes older backups.
     *
     * @param addresses one or more nodes, separated by commas
     * @param keep the number of this cluster's backups to keep, including the new one
     * @param options used to open the copied stores
     */
    public static Result run(String addresses, BackupTarget backups, int keep, StoreOptions options)
            throws IOException {
        return run(addresses, Login.NONE, backups, keep, options);
    }

    /** Takes a backup of a cluster that uses TLS. The login must be an administrator's. */
    public static Result run(String addresses, Login login, BackupTarget backups, int keep, StoreOptions options)
            throws IOException {
        try {
            return new BackupRun(addresses, login, backups, options.withDisk(backups.disk())).run(keep);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private Result run(int keep) throws IOException {
        NodeStatus any = sources.statuses().get(0);
        UUID cluster = UUID.fromString(any.getCluster());
        rememberLastBackup(cluster);
        try (StagingArea files = backups.begin()) {
            Backup backup;
            Optional<String> name;
            do {
                List<Backup.Group> groups = copyAll(any.getGroups(0).getGroup(), files);
                backup = new Backup(cluster, any.getSoftware(), groups, format);
                remember(backup.groups()); // a retry transfers only the files that were pruned meanwhile
                name = backups.add(backup, files);
            } while (name.isEmpty());
            int removed = keep == KEEP_ALL ? 0 : prune(keep, cluster);
            return new Result(
                    name.get(),
                    isScanned(backup.bytes()) ? Optional.of(entries) : Optional.empty(),
                    files.bytes(),
                    backup.bytes(),
                    removed,
                    List.copyOf(warnings));
        }
    }

    private void rememberLastBackup(UUID cluster) throws IOException {
        Optional<Backup> last = backups.newestOf(
                cluster,
                (name, cause) -> warnings.add("cannot read the earlier backup " + backups.describe(name) + " ("
                        + cause.getMessage() + "); repair or delete that manifest"));
        last.ifPresent(backup -> remember(backup.groups()));
        if (last.isEmpty() && Catalog.of(backups).clusters().stream().anyMatch(other -> !other.equals(cluster))) {
            warnings.add(backups + " also has backups of another cluster; 'kv restore --data' will need the name of a"
                    + " manifest, so prefer one directory for each cluster");
        }
    }

    private int prune(int keep, UUID cluster) throws IOException {
        try {
            return backups.keep(keep, cluster);
        } catch (CorruptionException | UnsupportedFormatException | AccessDeniedException e) {
            warnings.add("old backups were not pruned, because a file in " + backups + " is unusable (" + e.getMessage()
                    + "); repair that file, or move it elsewhere");
            return 0;
        }
    }

    private boolean isScanned(long bytes) {
        return bytes <= MAX_SCANNED_BYTES && !backups.isRemote();
    }

    private void remember(List<Backup.Group> groups) {
        groups.forEach(group -> earlier.put(group.id(), group));
    }

    /**
     * Backs up the first group and then the shards. The shards are taken from the placement in the first group's
     * checkpoint, because they own the keys that this checkpoint lacks.
     */
    private List<Backup.Group> copyAll(String first, StagingArea files) throws IOException {
        Map<String, Download> checkpoints = new LinkedHashMap<>();
        try {
            takeCheckpoints(checkpoints, files);
            Copied whole = copy(first, checkpoints.get(first), files);
            List<Copied> all = new ArrayList<>(List.of(whole));
            for (PlacedGroup group : Bootstrap.begun(whole.placement)) {
                all.add(copy(group.getGroup(), checkpoints.get(group.getGroup()), files));
            }
            entries = all.stream().mapToLong(Copied::entries).sum();
            return all.stream().map(Copied::group).toList();
        } finally {
            checkpoints.values().forEach(Download::close);
        }
    }

    /** Takes a checkpoint of every group that has a running replica. {@link #copy} retries those that fail here. */
    private void takeCheckpoints(Map<String, Download> checkpoints, StagingArea files) throws IOException {
        List<NodeStatus> nodes = sources.statuses();
        nodes.stream()
                .flatMap(node -> node.getGroupsList().stream())
                .map(GroupStatus::getGroup)
                .distinct()
                .forEach(group -> Sources.replicas(nodes, group, lastSource(group)).stream()
                        .findFirst()
                        .ifPresent(replica -> checkpoints.put(group, new Download(replica, login, files))));
        dropFailing(checkpoints, (group, download) -> download.prepare(group, earlierFiles(group)));
        checkpoints.values().forEach(Download::start);
        dropFailing(checkpoints, (group, download) -> download.awaitCheckpoint());
    }

    @FunctionalInterface
    private interface Step {
        void run(String group, Download download) throws IOException;
    }

    private static void dropFailing(Map<String, Download> checkpoints, Step step) {
        new LinkedHashMap<>(checkpoints).forEach((group, download) -> {
            try {
                step.run(group, download);
            } catch (IOException | IllegalArgumentException e) {
                LOG.debug("the checkpoint of group {} failed and will be retried", group, e);
                download.close();
                checkpoints.remove(group);
            }
        });
    }

    private @Nullable String lastSource(String group) {
        Backup.Group last = earlier.get(group);
        return last == null ? null : last.node();
    }

    private List<Backup.StoredFile> earlierFiles(String group) {
        Backup.Group last = earlier.get(group);
        return last == null ? List.of() : last.files();
    }

    /**
     * A group whose files have been transferred.
     *
     * @param placement the shards as of the checkpoint
     * @param entries 0 if the group was too large to scan
     */
    private record Copied(Backup.Group group, Placement placement, long entries) {}

    /**
     * Transfers a checkpoint that was already taken. If there is none or the transfer fails, tries each replica twice,
     * because a concurrent prune may have deleted a stored file.
     */
    private Copied copy(String group, @Nullable Download checkpoint, StagingArea files) throws IOException {
        if (checkpoint != null) {
            try (checkpoint) {
                return open(group, checkpoint.node(), checkpoint.transfer(), files);
            } catch (IOException | IllegalArgumentException e) {
                LOG.debug("the transfer of group {} failed and will be retried", group, e);
            }
        }
        IOException failure = null;
        List<NodeStatus> replicas = sources.awaitReplicas(group, lastSource(group));
        for (NodeStatus node :
                Stream.concat(replicas.stream(), replicas.stream()).toList()) {
            try (Download download = new Download(node, login, files)) {
                download.prepare(group, earlierFiles(group));
                download.start();
                return open(group, node.getNode(), download.transfer(), files);
            } catch (IOException | IllegalArgumentException e) {
                failure = new IOException(NodeName.of(node.getNode()) + ": " + e.getMessage(), e);
            }
        }
        throw Objects.requireNonNull(failure);
    }

    /**
     * Opens the transferred files as a restore would, and reads the group's metadata.
     *
     * @throws UncheckedIOException if the backup target fails, so that trying another replica would not help
     */
    private Copied open(String group, String node, List<Backup.StoredFile> stored, StagingArea files)
            throws IOException {
        try (OpenedGroup opened =
                OpenedGroup.open(stored, files::find, files.path().resolve("opened"), options)) {
            Progress progress = opened.store().progress();
            format = Math.max(format, Backup.formatFor(opened.store()));
            OwnedSlots slots = opened.store().slots();
            boolean small =
                    isScanned(stored.stream().mapToLong(Backup.StoredFile::size).sum());
            Backup.Group copied = new Backup.Group(
                    group,
                    slots.getFirstSlot(),
                    slots.getSlots(),
                    progress.getRevision() + opened.store().extension().revision(),
                    progress.getClockMillis(),
                    node,
                    stored);
            return new Copied(copied, opened.store().placement(), small ? opened.count() : 0);
        } catch (CorruptionException | NoSuchFileException e) {
            // A reused table may be the cause, so the retry transfers every file and replaces those that differ.
            earlier.remove(group);
            throw e;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
