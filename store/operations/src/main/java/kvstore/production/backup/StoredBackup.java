package kvstore.production.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import kvstore.CorruptionException;
import kvstore.KeyRange;
import kvstore.Reader;
import kvstore.Snapshot;
import kvstore.StoreOptions;
import kvstore.cluster.node.RestoredNodeBuilder;
import kvstore.cluster.state.GroupStore;
import kvstore.io.Disk;
import kvstore.net.ClusterStore;
import kvstore.production.users.User;

/**
 * A committed backup that can be verified and restored. Neither operation modifies it.
 *
 * <p><b>Errors.</b> Corruption is reported as an {@link IOException} with a suggested action, whose cause is a {@link
 * CorruptionException}.
 */
public final class StoredBackup {
    private final BackupTarget target;
    private final String name;
    private final Backup backup;

    StoredBackup(BackupTarget target, String name, Backup backup) {
        this.target = target;
        this.name = name;
        this.backup = backup;
    }

    StoredBackup(BackupTarget target, String name) throws IOException {
        this(target, name, read(target, name));
    }

    private static Backup read(BackupTarget target, String name) throws IOException {
        try {
            return target.read(name);
        } catch (CorruptionException e) {
            throw new IOException(
                    target.describe(name) + " is not an intact backup manifest (" + e.getMessage()
                            + "); name another one",
                    e);
        }
    }

    /**
     * Finds a backup as {@link BackupSelector#only} does.
     *
     * @param given a backup directory, or a manifest in one
     */
    public static StoredBackup find(Path given, Disk disk) throws IOException {
        return BackupSelector.of(given, disk).only();
    }

    /** Returns the file name of the manifest, such as {@code 20261222T020004Z.backup}. */
    public String name() {
        return name;
    }

    /** Returns the SHA-256 of the manifest, which identifies the backup under any name and in any location. */
    String sha256() {
        MessageDigest digest = Sha256.begin();
        digest.update(backup.encode());
        return Sha256.text(digest);
    }

    List<Backup.Group> groups() {
        return backup.groups();
    }

    /** Returns the id of the cluster that was backed up. */
    public UUID cluster() {
        return backup.cluster();
    }

    /** Returns the number of slots whose keys the backup lacks, because a recovery had lost their shards. */
    public int missingSlots() {
        return backup.missingSlots();
    }

    /** Returns the total size of the backup's files, including those that it shares with others. */
    public long bytes() {
        return backup.bytes();
    }

    /** Returns when the backup was made, if its manifest or its name records that. */
    public Optional<Instant> time() {
        return backup.started().or(() -> BackupTarget.timeIn(name));
    }

    /** A read of the stored records of the etcd API. */
    @FunctionalInterface
    public interface EtcdRead {
        void from(Reader store) throws IOException;
    }

    /** Runs a read on the store with the keys of the etcd API, unless the cluster did not have that API. */
    public void readEtcd(Path scratch, StoreOptions options, EtcdRead read) throws IOException {
        if (backup.hasEtcd()) {
            verifyFiles(file -> !file.isTable());
            use(backup.groups().get(0), scratch, options, first -> {
                try (Snapshot records = first.store().everything()) {
                    read.from(records);
                }
            });
        }
    }

    /** Returns whether the cluster had TLS or users. A backup by 0.7.0 or earlier records only the users. */
    public boolean isProtected(Path scratch, StoreOptions options) throws IOException {
        boolean[] found = {backup.usedTls()};
        if (!found[0]) {
            verifyFiles(file -> !file.isTable());
            use(
                    backup.groups().get(0),
                    scratch,
                    options,
                    first -> found[0] = User.existsIn(first.store().settings()));
        }
        return found[0];
    }

    /** The number of keys and the total file size of a verified backup. */
    public record Checked(long entries, long bytes) {}

    /** Verifies every file against the manifest, and scans all keys. */
    public Checked check(Path scratch, StoreOptions options) throws IOException {
        verifyFiles(file -> true);
        long[] entries = {0};
        forEachGroup(scratch, options, group -> entries[0] += group.count());
        return new Checked(entries[0], backup.bytes());
    }

    /** Checks that every file exists with the right size, and verifies the SHA-256 of the selected ones. */
    private void verifyFiles(Predicate<Backup.StoredFile> hashed) throws IOException {
        Set<String> problems = new TreeSet<>();
        for (Backup.StoredFile file : backup.distinctFiles().values()) {
            if (!target.has(file)) {
                problems.add(describe(file) + " is missing or has another size");
            } else if (hashed.test(file) && !target.hasIntact(file)) {
                problems.add(describe(file) + " is damaged");
            }
        }
        if (!problems.isEmpty()) {
            String why = String.join("; ", problems);
            throw notWhole(why, new CorruptionException(Path.of(name), 0, "the listed files", "that " + why));
        }
    }

    private IOException notWhole(String why, CorruptionException cause) throws IOException {
        List<String> others = Catalog.of(target).readable().entrySet().stream()
                .filter(other -> !other.getKey().equals(name)
                        && !other.getValue().isPartial()
                        && other.getValue().cluster().equals(cluster()))
                .map(Map.Entry::getKey)
                .toList();
        return new IOException(
                "the backup " + name + " cannot be restored: " + why
                        + (others.isEmpty()
                                ? "; make a new one"
                                : "; try another one, such as " + target.describe(others.getLast())),
                cause);
    }

    /** An action on one opened shard. */
    @FunctionalInterface
    interface Step {
        void run(OpenedGroup group) throws IOException;
    }

    void forEachGroup(Path scratch, StoreOptions options, Step step) throws IOException {
        // Tables verify each block as it is read. A store would take corruption at the end of its other files for a
        // torn write, and silently drop data.
        verifyFiles(file -> !file.isTable());
        for (Backup.Group group : backup.groups()) {
            use(group, scratch, options, step);
        }
    }

    /** Runs an action on one shard, whose files {@link #forEachGroup} has verified. */
    void use(Backup.Group group, Path scratch, StoreOptions options, Step step) throws IOException {
        Path directory = scratch.resolve("backup-" + UUID.randomUUID());
        try (OpenedGroup opened =
                OpenedGroup.open(group.files(), target::file, directory, options.withDisk(target.disk()))) {
            step.run(opened);
        } catch (CorruptionException e) {
            // The store reports the path of its temporary link or copy, which no longer exists.
            String why = group.files().stream()
                    .filter(file -> e.file().endsWith(directory.getFileName().resolve(file.name())))
                    .map(file -> describe(file) + " is damaged at offset " + e.offset() + " (expected " + e.expected()
                            + ", found " + e.found() + ")")
                    .findFirst()
                    .orElse(String.valueOf(e.getMessage()));
            throw notWhole(why, e);
        }
    }

    private String describe(Backup.StoredFile file) {
        return target.describe(BackupTarget.FILES + "/" + file.sha256());
    }

    /**
     * Restores a key range into the first node of a new cluster.
     *
     * @param scratch a directory for small temporary files
     */
    public void restore(RestoredNodeBuilder cluster, KeyRange range, Path scratch, StoreOptions options)
            throws IOException {
        forEachGroup(scratch, options, group -> cluster.add(group.store(), range));
    }

    /**
     * Restores the keys that are missing from a running cluster, unless they have expired since the backup. Existing
     * keys are left unchanged.
     *
     * @throws IOException also if the backup's age is unknown and it has keys with a TTL; all other keys are restored
     */
    public MissingEntries.Result restore(ClusterStore cluster, KeyRange range, Path scratch, StoreOptions options)
            throws IOException {
        return restore(cluster, range, scratch, options, InstantSource.system());
    }

    MissingEntries.Result restore(
            ClusterStore cluster, KeyRange range, Path scratch, StoreOptions options, InstantSource clock)
            throws IOException {
        MissingEntries missing = new MissingEntries(cluster, time(), clock);
        forEachGroup(scratch, options, group -> {
            GroupStore store = group.store();
            if (store.slotCount() > 0) {
                missing.put(store, range);
            }
        });
        return missing.result();
    }
}
