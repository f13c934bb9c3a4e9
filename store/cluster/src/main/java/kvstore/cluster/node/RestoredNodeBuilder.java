package kvstore.cluster.node;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import kvstore.CorruptionException;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.state.Directories;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.RestoredData;
import kvstore.cluster.state.StateDirectories;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.OwnedSlots;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.directory.FileNames;
import kvstore.io.Closing;
import kvstore.io.Disk;
import kvstore.io.FileLockedException;

/**
 * Builds the first node of a new cluster from the data of an earlier one, for a restore or a recovery. The directory
 * becomes a node's directory only in {@link #finish}; closing earlier deletes everything that was written.
 *
 * <p>A locked marker file, named after the group's directory, exists while the build is in progress. If the process is
 * killed, the next {@link #begin} finds the marker unlocked and deletes the unfinished data.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
public final class RestoredNodeBuilder implements Closeable {
    private static final String MARKER_PREFIX = "UNFINISHED-";
    private static final Pattern MARKER = Pattern.compile(MARKER_PREFIX + "[0-9a-f-]{36}");

    /** Names a node's certificates. If it is empty, the next start must enable or disable TLS explicitly. */
    private static final String CERTS = "CERTS";

    /** The files that {@link #finish} writes before the node exists. */
    private static final List<String> EARLY_FILES =
            List.of(CERTS, FileNames.temporary(CERTS), NodeIdentity.TEMPORARY_FILE);

    private final Path directory;
    private final NodeIdentity identity;
    private final Disk disk;
    private final UUID group;
    private final RestoredData data;
    private final Closeable lock;
    private boolean hasExtension;
    private boolean isProtected;
    private boolean finished;

    private RestoredNodeBuilder(Path directory, NodeIdentity identity, Disk disk, RestoredData data, Closeable lock) {
        this.directory = directory;
        this.identity = identity;
        this.disk = disk;
        this.group = identity.group();
        this.data = data;
        this.lock = lock;
    }

    /**
     * Starts the build in a directory that is new, empty, or left by an interrupted build.
     *
     * @param self the new node, with a new id
     */
    public static RestoredNodeBuilder begin(Path directory, Member self, StoreOptions options) throws IOException {
        return begin(directory, alone(self), options);
    }

    private static NodeIdentity alone(Member self) {
        return new NodeIdentity(UUID.randomUUID(), UUID.randomUUID(), self, List.of(self));
    }

    private static RestoredNodeBuilder begin(Path directory, NodeIdentity identity, StoreOptions options)
            throws IOException {
        Disk disk = options.disk();
        requireNothing(directory, disk);
        for (String interrupted : unfinishedGroups(directory, disk)) {
            discard(directory, interrupted, lockUnfinished(directory, interrupted, disk), disk);
        }
        UUID group = identity.group();
        disk.createDirectories(directory);
        Closeable lock = disk.lock(directory.resolve(MARKER_PREFIX + group));
        try {
            disk.forceDirectory(directory); // the marker must be durable before the data that it covers
            Path store =
                    new StateDirectories(directory.resolve(group.toString()).resolve("data"), disk).current();
            return new RestoredNodeBuilder(directory, identity, disk, RestoredData.in(store, options), lock);
        } catch (IOException | RuntimeException | Error e) {
            Closing.after(e, () -> discard(directory, group.toString(), lock, disk));
            throw e;
        }
    }

    /** Creates the first node of an empty cluster that serves no clients until a backup has been restored into it. */
    public static void awaitingRestore(Path directory, Member self, StoreOptions options) throws IOException {
        awaitingRestore(directory, alone(self), options);
    }

    /** Creates one of the initial members of such a cluster. All start from the same store. */
    public static void awaitingRestore(Path directory, NodeIdentity identity, StoreOptions options) throws IOException {
        try (RestoredNodeBuilder next = begin(directory, identity, options)) {
            next.data.awaitRestore();
            var _ = next.finish();
        }
    }

    /** Rejects a directory that holds anything but hidden files, {@code lost+found} and an unfinished build. */
    public static void requireNothing(Path directory, Disk disk) throws IOException {
        if (!disk.isDirectory(directory)) {
            return;
        }
        Set<String> allowed = new HashSet<>(Set.of("lost+found"));
        for (String group : unfinishedGroups(directory, disk)) {
            allowed.addAll(List.of(group, MARKER_PREFIX + group));
            allowed.addAll(EARLY_FILES);
        }
        if (!disk.list(directory).stream().allMatch(name -> name.startsWith(".") || allowed.contains(name))) {
            throw new FileSystemException(
                    directory.toString(),
                    null,
                    "the directory is not empty; choose a new one for the first node of the new cluster");
        }
    }

    private static List<String> unfinishedGroups(Path directory, Disk disk) throws IOException {
        return (disk.isDirectory(directory) ? disk.list(directory) : List.<String>of())
                .stream()
                        .filter(MARKER.asMatchPredicate())
                        .map(marker -> marker.substring(MARKER_PREFIX.length()))
                        .toList();
    }

    private static Closeable lockUnfinished(Path directory, String group, Disk disk) throws IOException {
        try {
            return disk.lock(directory.resolve(MARKER_PREFIX + group));
        } catch (FileLockedException e) {
            throw new IOException(
                    "another restore or recovery is writing to " + directory + "; wait for it, or stop it", e);
        }
    }

    /** Deletes the marker last, so that a crash in between leaves a directory that is still recognised. */
    private static void discard(Path directory, String group, Closeable lock, Disk disk) throws IOException {
        try (lock) {
            if (NodeIdentity.isIn(directory, disk)) {
                return; // the build was completed after all
            }
            Directories.remove(disk, directory.resolve(group));
            for (String name : EARLY_FILES) {
                if (disk.exists(directory.resolve(name))) {
                    disk.delete(directory.resolve(name));
                }
            }
            disk.forceDirectory(directory);
        }
        disk.delete(directory.resolve(MARKER_PREFIX + group));
    }

    /**
     * Adds the settings of a group of the earlier cluster, and its keys in a range. The keys of the etcd API are added
     * only with the range of all keys.
     */
    public void add(GroupStore earlier, KeyRange range) throws IOException {
        data.addSettings(earlier);
        data.add(earlier, range, earlier.slots());
        boolean isWhole = range.equals(KeyRange.all());
        data.addExtension(earlier, isWhole);
        hasExtension |= isWhole && earlier.extension().isActive();
    }

    /** Returns whether data of the etcd API have been added. */
    public boolean hasExtension() {
        return hasExtension;
    }

    /** As {@link RestoredData#enableExtension}. */
    public KeyValueStore enableExtension() {
        hasExtension = true;
        return data.enableExtension();
    }

    /**
     * Adds a group's keys in the slots of a shard that started from it. Its settings may be outdated and are skipped.
     */
    public void add(GroupStore earlier, PlacedGroup begun) throws IOException {
        OwnedSlots slots = OwnedSlots.newBuilder()
                .setFirstSlot(begun.getFirstSlot())
                .setSlots(begun.getSlots())
                .build();
        data.add(earlier, KeyRange.all(), slots);
    }

    /** Returns whether a node's directory records that the node needs TLS. */
    public static boolean isProtected(Path node, Disk disk) throws IOException {
        try {
            return new SettingFile(node, CERTS, disk).read().isPresent();
        } catch (CorruptionException e) {
            return true; // the setting exists, and its value does not matter
        }
    }

    /** Makes the node's first start enable or disable TLS explicitly, because the earlier cluster was protected. */
    public void protect() {
        isProtected = true;
    }

    /** Turns the directory into that of a node, ready to start. Returns the number of keys. */
    public long finish() throws IOException {
        data.finish();
        data.close();
        if (isProtected) {
            new SettingFile(directory, CERTS, disk).write("\n");
        }
        NodeDirectory.create(directory, identity, disk);
        finished = true;
        lock.close();
        disk.delete(directory.resolve(MARKER_PREFIX + group));
        disk.forceDirectory(directory);
        return data.entries();
    }

    @Override
    public void close() throws IOException {
        if (!finished) {
            try (data) {
                return;
            } finally {
                discard(directory, group.toString(), lock, disk);
            }
        }
    }
}
