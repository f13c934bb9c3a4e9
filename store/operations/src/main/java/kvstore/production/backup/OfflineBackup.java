package kvstore.production.backup;

import com.google.protobuf.UnsafeByteOperations;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import kvstore.StoreOptions;
import kvstore.cluster.state.Directories;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.directory.FileNames;
import kvstore.io.Disk;
import kvstore.io.ReadFile;
import kvstore.net.link.SoftwareVersion;

/**
 * Writes a backup from stores that are open in this process, such as the replicas that a recovery has selected. The
 * backup exists only after {@link #finish}.
 *
 * <p>Not thread-safe.
 */
public final class OfflineBackup implements Closeable {
    private static final int CHUNK_BYTES = 1 << 20;

    /** The source node in the manifest. No running node has these files for an incremental backup. */
    private static final String NO_NODE = "recovered";

    private final BackupTarget target;
    private final StagingArea files;
    private final Path checkpoint;
    private final StoreOptions options;
    private final List<Backup.Group> groups = new ArrayList<>();
    private int format = 1;

    /** @param scratch the directory of the stores, so that their checkpoints need no space */
    public OfflineBackup(BackupTarget target, Path scratch, StoreOptions options) throws IOException {
        this.target = target;
        this.checkpoint = scratch.resolve("checkpoint-" + UUID.randomUUID());
        this.options = options;
        this.files = target.begin();
    }

    /**
     * Adds a group.
     *
     * @param shard present if the store is the one from which that shard starts, and still has the keys of others
     */
    public void add(String group, GroupStore store, Optional<PlacedGroup> shard) throws IOException {
        List<Backup.StoredFile> stored = new ArrayList<>();
        try {
            store.copyTo(checkpoint);
            if (shard.isPresent()) {
                try (GroupStore copy = GroupStore.open(checkpoint, options.withoutCompaction())) {
                    copy.become(shard.get());
                    copy.flush();
                }
            }
            for (String name : options.disk().list(checkpoint)) {
                if (!name.equals(FileNames.LOCK)) {
                    stored.add(copy(name, options.disk()));
                }
            }
        } finally {
            Directories.remove(options.disk(), checkpoint);
        }
        try (OpenedGroup opened =
                OpenedGroup.open(stored, files::find, files.path().resolve("opened"), options.withDisk(files.disk()))) {
            format = Math.max(format, Backup.formatFor(opened.store()));
            groups.add(Backup.Group.of(group, opened.store(), NO_NODE, stored));
        }
    }

    private Backup.StoredFile copy(String name, Disk disk) throws IOException {
        byte[] chunk = new byte[CHUNK_BYTES];
        try (ReadFile source = disk.openRead(checkpoint.resolve(name));
                IncomingFile file = files.begin(name)) {
            for (long at = 0; at < source.size(); at += CHUNK_BYTES) {
                int length = (int) Math.min(CHUNK_BYTES, source.size() - at);
                source.read(at, chunk, 0, length);
                file.append(UnsafeByteOperations.unsafeWrap(chunk, 0, length));
            }
            return files.add(file);
        }
    }

    /** Commits the backup, and returns the path or URL of its manifest. */
    public String finish(UUID cluster, String firstGroup, boolean usedTls) throws IOException {
        groups.sort(Comparator.comparing(group -> !group.id().equals(firstGroup)));
        return target.describe(target.add(new Backup(cluster, SoftwareVersion.VERSION, groups, format, usedTls), files)
                .orElseThrow(() -> new IOException("no backup was written, because " + target + " has a backup with"
                        + " newer data than these nodes, or was pruned meanwhile; restore that backup, or choose"
                        + " another location")));
    }

    @Override
    public void close() throws IOException {
        files.close();
    }
}
