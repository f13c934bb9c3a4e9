package kvstore.cluster.hosting;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.KeyRange;
import kvstore.io.AppendFile;
import kvstore.io.Disk;

/**
 * Removes the keys of other shards from a store that started with all data. They are invisible, but occupy space until
 * a full compaction. An empty marker file next to the store records that the compaction is pending.
 */
public final class ForeignKeys {
    private static final String FILE = "DIVIDED";

    private final HostedGroup group;
    private final Disk disk;

    public ForeignKeys(HostedGroup group, Disk disk) {
        this.group = group;
        this.disk = disk;
    }

    /** Marks the store in a directory as containing keys of other shards. */
    static void note(Path directory, Disk disk) throws IOException {
        Path file = directory.resolve(FILE);
        if (!disk.exists(file)) {
            try (AppendFile created = disk.create(file)) {
                created.force();
            }
            disk.forceDirectory(directory);
        }
    }

    /** Runs the full compaction if it is pending. This takes about as long as reading the whole store. */
    public void remove() throws IOException {
        Path file = group.directory().resolve(FILE);
        if (disk.exists(file)) {
            group.member().use(store -> {
                store.compact(KeyRange.all());
                return store;
            });
            disk.delete(file);
        }
    }
}
