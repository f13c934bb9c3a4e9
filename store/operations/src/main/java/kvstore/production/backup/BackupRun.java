package kvstore.production.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import kvstore.CorruptionException;
import kvstore.StoreOptions;
import kvstore.UnsupportedFormatException;
import kvstore.cluster.contacts.RetryDelay;
import kvstore.cluster.state.Bootstrap;
import kvstore.cluster.state.RestoreApplier;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.Placement;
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
 * <p>The shards take {@linkplain ConsistentCheckpoints checkpoints of one instant} before any is transferred. If a
 * transfer fails, all shards take new checkpoints, and the tables that have already arrived are reused.
 */
public final class BackupRun {
    public static final int KEEP_ALL = Integer.MAX_VALUE;

    private static final Logger LOG = LoggerFactory.getLogger(BackupRun.class);

    /** A larger shard is opened but not scanned: the scan would take longer than the incremental transfer. */
    private static final long MAX_SCANNED_BYTES = 1L << 30;

    private static final long RETRY_MILLIS = 200;

    private final BackupTarget backups;
    private final StoreOptions options;
    private final Login login;
    private final Sources sources;
    private final boolean rereads;
    private final List<String> warnings = new ArrayList<>();

    /** By group id, the files that the target should have: from the last backup, or from an attempt that is retried. */
    private final Map<String, Backup.Group> earlier = new HashMap<>();

    /** By SHA-256, whether a file of an earlier backup has been found intact. */
    private final Map<String, Boolean> reusable = new HashMap<>();

    /** The newest placement seen so far. */
    private Placement placement = Placement.getDefaultInstance();

    private long entries;
    private int format = 1;

    private BackupRun(String addresses, Login login, BackupTarget backups, StoreOptions options, boolean rereads) {
        this.rereads = rereads;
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
     * @param warnings problems that did not prevent the backup, each with a suggested action
     */
    public record Result(
            String name, Optional<Long> entries, long newBytes, long bytes, int removed, List<String> warnings) {}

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
        return run(addresses, login, backups, keep, options, true);
    }

    /**
     * Makes one backup of a cluster.
     *
     * @param rereads whether to verify the tables of earlier backups before this one reuses them
     */
    public static Result run(
            String addresses, Login login, BackupTarget backups, int keep, StoreOptions options, boolean rereads)
            throws IOException {
        try {
            return new BackupRun(addresses, login, backups, options.withDisk(backups.disk()), rereads).run(keep);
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
                String software = any.getSoftware() + Backup.startedAt(Instant.now());
                List<Backup.Group> groups = copyAll(any.getGroups(0).getGroup(), files);
                backup = new Backup(cluster, software, groups, format, any.getCertificateExpirySeconds() != 0);
                name = backups.add(backup, files); // a retry transfers only the files that were pruned meanwhile
            } while (name.isEmpty());

            int removed = keep == KEEP_ALL ? 0 : prune(keep, cluster);
            return new Result(
                    name.get(),
                    isScanned(backup.bytes()) ? Optional.of(entries) : Optional.empty(),
                    files.bytesOf(backup),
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
        last.ifPresent(backup -> backup.groups().forEach(group -> earlier.put(group.id(), group)));
        if (last.isEmpty() && Catalog.of(backups).clusters().stream().anyMatch(other -> !other.equals(cluster))) {
            warnings.add(
                    backups + " also has backups of another cluster; restoring a new cluster will need the name of a"
                            + " manifest, so prefer one directory for each cluster");
        }
    }

    private int prune(int keep, UUID cluster) throws IOException {
        try {
            int removed = backups.keep(keep, cluster);
            backups.pruningWarning().ifPresent(warnings::add);
            return removed;
        } catch (CorruptionException | UnsupportedFormatException | AccessDeniedException e) {
            warnings.add("old backups were not pruned, because a file in " + backups + " is unusable (" + e.getMessage()
                    + "); repair that file, or move it elsewhere");
            return 0;
        }
    }

    private boolean isScanned(long bytes) {
        return bytes <= MAX_SCANNED_BYTES && !backups.isRemote();
    }

    /** Backs up all groups, and starts over if a replica fails or a new shard starts. */
    private List<Backup.Group> copyAll(String first, StagingArea files) throws IOException {
        while (true) {
            List<Download> downloads = new ArrayList<>();
            try {
                chooseReplicas(first, files, downloads);
                if (tryCopy(downloads, files)) {
                    return downloads.stream()
                            .map(download -> Objects.requireNonNull(earlier.get(download.group())))
                            .toList();
                }
            } finally {
                downloads.forEach(Download::close);
            }
            RetryDelay.millis(RETRY_MILLIS, "the backup was retried");
        }
    }

    /** Adds a download for the first group, and then one for each shard that has started. */
    private void chooseReplicas(String first, StagingArea files, List<Download> downloads) throws IOException {
        List<NodeStatus> nodes = sources.statuses();
        nodes.forEach(node -> learn(node.getPlacement()));
        for (String group :
                Stream.concat(Stream.of(first), shardsOf(placement).stream()).toList()) {
            downloads.add(new Download(group, sources.choose(nodes, group, lastSource(group)), login, files));
        }
    }

    private void learn(Placement seen) {
        placement = seen.getVersion() > placement.getVersion() ? seen : placement;
    }

    private static List<String> shardsOf(Placement placement) {
        return Bootstrap.begun(placement).stream().map(PlacedGroup::getGroup).toList();
    }

    /** Takes and transfers the checkpoints. Returns false if the attempt must be repeated. */
    private boolean tryCopy(List<Download> downloads, StagingArea files) throws IOException {
        Download first = downloads.get(0);
        List<Download> shards = downloads.subList(1, downloads.size());
        try {
            for (Download download : downloads) {
                download.prepare(earlierFiles(download.group()));
            }
            takeCheckpoints(first, shards);
            entries = 0;
            Placement copied = copy(first, files);
            if (!shardsOf(copied).equals(shardsOf(placement))) {
                learn(copied); // a shard has started meanwhile, and owns keys that this checkpoint lacks
                return false;
            }
            for (Download shard : shards) {
                var _ = copy(shard, files);
            }
            return true;
        } catch (ReplicaException e) {
            LOG.debug("the backup of group {} failed and will be retried", e.group(), e);
            sources.add(e);
            return false;
        }
    }

    /** Takes checkpoints that show one instant. The first group is part of the cut while it shares the slots. */
    private void takeCheckpoints(Download first, List<Download> shards) throws IOException {
        List<Download> owners = new ArrayList<>(shards);
        if (shards.isEmpty() || Bootstrap.waiting(placement).isEmpty()) {
            Download.takeCheckpoints(List.of(first), Map.of());
        } else {
            owners.add(first);
        }
        if (!owners.isEmpty()) {
            new ConsistentCheckpoints(sources, login, owners).take();
        }
    }

    private @Nullable String lastSource(String group) {
        Backup.Group last = earlier.get(group);
        return last == null ? null : last.node();
    }

    private List<Backup.StoredFile> earlierFiles(String group) throws IOException {
        Backup.Group last = earlier.get(group);
        List<Backup.StoredFile> tables = new ArrayList<>();
        for (Backup.StoredFile file : last == null ? List.<Backup.StoredFile>of() : last.files()) {
            if (file.isTable() && (!rereads || isReusable(file))) {
                tables.add(file);
            }
        }
        return tables;
    }

    /** A corrupt table is transferred again, which also repairs the earlier backups if the node still has it. */
    private boolean isReusable(Backup.StoredFile table) throws IOException {
        if (!reusable.containsKey(table.sha256())) {
            boolean isIntact = false;
            try {
                isIntact = backups.hasIntact(table);
                if (!isIntact && backups.disk().exists(backups.file(table.sha256()))) {
                    warnings.add(
                            backups.describe(BackupTarget.FILES + "/" + table.sha256()) + " was corrupt, and this"
                                    + " backup has not reused it; check the storage, and earlier backups with 'kv backup check'");
                }
            } catch (NoSuchFileException prunedMeanwhile) {
                LOG.debug("{} was pruned while it was verified", table.sha256(), prunedMeanwhile);
            }
            reusable.put(table.sha256(), isIntact);
        }
        return reusable.getOrDefault(table.sha256(), false);
    }

    /**
     * Transfers a checkpoint, opens its files as a restore would, and records the group in {@link #earlier}.
     *
     * @return the placement in the checkpoint
     * @throws ReplicaException unless the backup target has failed, in which case another replica would not help
     */
    private Placement copy(Download download, StagingArea files) throws IOException {
        List<Backup.StoredFile> stored = download.transfer();
        try (OpenedGroup opened =
                OpenedGroup.open(stored, files::find, files.path().resolve("opened"), options)) {
            RestoreApplier.requireComplete(opened.store().progress());
            format = Math.max(format, Backup.formatFor(opened.store()));
            if (isScanned(stored.stream().mapToLong(Backup.StoredFile::size).sum())) {
                entries += opened.count();
            }
            stored.forEach(file -> reusable.put(file.sha256(), true));
            earlier.put(download.group(), Backup.Group.of(download.group(), opened.store(), download.node(), stored));
            return opened.store().placement();
        } catch (CorruptionException | NoSuchFileException | IllegalArgumentException e) {
            // A reused table may be the cause, so the retry transfers every file and replaces those that differ.
            earlier.remove(download.group());
            throw download.failure(e);
        }
    }
}
