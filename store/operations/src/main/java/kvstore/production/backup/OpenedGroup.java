package kvstore.production.backup;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import kvstore.KeyRange;
import kvstore.StoreOptions;
import kvstore.cluster.state.Directories;
import kvstore.cluster.state.GroupCursor;
import kvstore.cluster.state.GroupSnapshot;
import kvstore.cluster.state.GroupStore;
import kvstore.io.Disk;

/** One shard of a backup, opened for reading. The backup's files are not modified. */
final class OpenedGroup implements Closeable {
    private final GroupStore store;
    private final Path scratch;
    private final Disk disk;

    private OpenedGroup(GroupStore store, Path scratch, Disk disk) {
        this.store = store;
        this.scratch = scratch;
        this.disk = disk;
    }

    /**
     * Opens a store from the given backup files.
     *
     * @param find maps a SHA-256 to the file's path
     * @param scratch a directory that does not exist yet; it takes little space and is deleted on close
     */
    static OpenedGroup open(
            List<Backup.StoredFile> files, Function<String, Path> find, Path scratch, StoreOptions options)
            throws IOException {
        Map<String, Path> paths =
                files.stream().collect(Collectors.toMap(Backup.StoredFile::name, file -> find.apply(file.sha256())));
        try {
            return new OpenedGroup(GroupStore.open(paths, scratch, options), scratch, options.disk());
        } catch (IOException | RuntimeException | Error e) {
            Directories.remove(options.disk(), scratch);
            throw e;
        }
    }

    GroupStore store() {
        return store;
    }

    /** Scans the shard and returns the number of keys. */
    long count() throws IOException {
        long entries = store.extension().count();
        if (store.slotCount() == 0) {
            return entries;
        }
        try (GroupSnapshot all = store.snapshot();
                GroupCursor cursor = all.scan(KeyRange.all())) {
            while (cursor.next()) {
                entries++;
            }
        }
        return entries;
    }

    @Override
    public void close() throws IOException {
        try (store) {
            return;
        } finally {
            Directories.remove(disk, scratch);
        }
    }
}
