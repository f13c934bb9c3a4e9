package kvstore.production.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import kvstore.io.Disk;
import kvstore.production.s3.S3Address;
import org.jspecify.annotations.Nullable;

/**
 * Resolves a path or URL to a backup. The name of a manifest selects that backup. The name of a directory or bucket
 * prefix selects the newest complete backup of one cluster; the selector never guesses between clusters, and never falls back
 * silently to an older backup.
 */
public final class BackupSelector {
    private final BackupTarget target;
    private final @Nullable String manifest;

    private BackupSelector(BackupTarget target, @Nullable String manifest) {
        this.target = target;
        this.manifest = manifest;
    }

    static BackupSelector of(BackupTarget target) {
        return new BackupSelector(target, null);
    }

    /** Returns the selector for a backup directory, or for a manifest in one. */
    public static BackupSelector of(Path given, Disk disk) throws IOException {
        String name = String.valueOf(given.getFileName());
        if (disk.exists(given) && !disk.isDirectory(given)) {
            return new BackupSelector(new BackupDirectory(given.resolveSibling(""), disk), name);
        }
        if (!disk.exists(given) && name.endsWith(BackupTarget.SUFFIX)) {
            throw new IOException("there is no backup " + given);
        }
        return of(new BackupDirectory(given, disk));
    }

    /**
     * Returns the selector for {@code s3://bucket/prefix}, or for the URL of a manifest.
     *
     * @param targets opens the target at a URL
     */
    public static BackupSelector of(String given, Function<String, BackupBucket> targets) throws IOException {
        if (given.endsWith("/") || S3Address.parse(given).prefix().isEmpty()) {
            return of(targets.apply(given));
        }
        String name = given.substring(given.lastIndexOf('/') + 1);
        // The prefix is tried first, because a key that is limited to it may not list its parent.
        BackupTarget prefix = targets.apply(given);
        if (!name.endsWith(BackupTarget.SUFFIX) && !prefix.list().isEmpty()) {
            return of(prefix);
        }
        BackupTarget parent = targets.apply(given.substring(0, given.lastIndexOf('/')));
        try {
            if (parent.list().contains(name)) {
                return new BackupSelector(parent, name);
            }
        } catch (IOException e) {
            throw new IOException("cannot find the backup " + given + ": " + e.getMessage(), e);
        }
        if (name.endsWith(BackupTarget.SUFFIX) && prefix.list().isEmpty()) {
            throw new IOException("there is no backup " + given);
        }
        return of(prefix);
    }

    /**
     * Returns the named backup, or the newest one.
     *
     * @throws IllegalArgumentException if no backup is named and the target holds backups of several clusters
     */
    public StoredBackup only() throws IOException {
        List<StoredBackup> newest = newestOfEachCluster();
        if (newest.size() > 1) {
            throw new IllegalArgumentException(target + " has backups of " + newest.size()
                    + " clusters; name the manifest to restore: " + describe(newest));
        }
        return newest.get(0);
    }

    /**
     * Returns the named backup, whichever cluster it is from, or the newest backup of the given cluster.
     *
     * @throws IllegalArgumentException if no backup is named and the target holds only backups of other clusters
     */
    public StoredBackup forCluster(UUID cluster) throws IOException {
        if (manifest != null) {
            return new StoredBackup(target, manifest);
        }
        Catalog catalog = Catalog.of(target);
        Optional<String> newest = catalog.newestOf(cluster);
        requireNothingNewerUnreadable(catalog, newest);
        if (newest.isEmpty()) {
            throw new IllegalArgumentException(target + " has no backup of cluster " + cluster
                    + "; to fill a new cluster, add --into-empty; to add only missing keys from another cluster's"
                    + " backup, name its manifest: "
                    + describe(newestOfEachCluster(catalog)));
        }
        return new StoredBackup(target, newest.get());
    }

    /** Returns the named backup, or the newest backup of each cluster. Never empty. */
    public List<StoredBackup> newestOfEachCluster() throws IOException {
        if (manifest != null) {
            return List.of(new StoredBackup(target, manifest));
        }
        return newestOfEachCluster(Catalog.of(target));
    }

    private List<StoredBackup> newestOfEachCluster(Catalog catalog) throws IOException {
        if (catalog.clusters().isEmpty()) {
            requireNothingNewerUnreadable(catalog, Optional.empty());
            if (!catalog.partial().isEmpty()) {
                throw new IOException(target + " has only partial backups, which lack the keys of lost shards; name"
                        + " one, such as "
                        + target.describe(
                                catalog.partial().get(catalog.partial().size() - 1)));
            }
            throw new IOException("there is no backup in " + target + "; 'kv backup " + target + "' makes one");
        }
        List<StoredBackup> backups = new ArrayList<>();
        for (UUID cluster : catalog.clusters()) {
            Optional<String> newest = catalog.newestOf(cluster);
            requireNothingNewerUnreadable(catalog, newest);
            backups.add(new StoredBackup(target, newest.orElseThrow()));
        }
        return backups;
    }

    /** Returns the locations of the partial backups that this selector passes over, although they may be newer. */
    public List<String> skippedPartial() throws IOException {
        return manifest == null
                ? Catalog.of(target).partial().stream().map(target::describe).toList()
                : List.of();
    }

    /**
     * Returns the named backup, or all backups in name order.
     *
     * @param unreadable receives the location of each file that may be a manifest but cannot be read, and the cause
     */
    public List<StoredBackup> all(BiConsumer<String, IOException> unreadable) throws IOException {
        if (manifest != null) {
            return newestOfEachCluster();
        }
        Catalog catalog = Catalog.of(target);
        catalog.unreadable().forEach((name, cause) -> unreadable.accept(target.describe(name), cause));
        return catalog.readable().entrySet().stream()
                .map(entry -> new StoredBackup(target, entry.getKey(), entry.getValue()))
                .toList();
    }

    private void requireNothingNewerUnreadable(Catalog catalog, Optional<String> newest) throws IOException {
        Optional<Map.Entry<String, IOException>> unreadable = catalog.unreadableAfter(newest);
        if (unreadable.isPresent()) {
            IOException cause = unreadable.get().getValue();
            String advice = newest.map(intact -> "name an intact manifest, such as " + target.describe(intact))
                    .orElse("make a new backup");
            throw new IOException(
                    "cannot read " + target.describe(unreadable.get().getKey()) + ", which may be the newest backup ("
                            + cause.getMessage() + "); " + advice,
                    cause);
        }
    }

    private String describe(List<StoredBackup> backups) {
        return backups.stream()
                .map(backup -> target.describe(backup.name()) + " (cluster " + backup.cluster() + ")")
                .collect(Collectors.joining(", "));
    }
}
