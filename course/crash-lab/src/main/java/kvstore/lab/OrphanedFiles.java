package kvstore.lab;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kvstore.KeyValueStore;
import kvstore.directory.FileNames;
import kvstore.io.Disk;

/** Check for orphaned files: partially written files, and tables that the store does not reference. */
public final class OrphanedFiles {
    private OrphanedFiles() {}

    /**
     * Asserts that the directory has no orphaned files. The store must be open and have no active readers.
     *
     * @throws BrokenPromise if there is an orphaned file
     */
    public static void requireNone(Disk disk, Path directory, KeyValueStore store, String where) throws IOException {
        Quiescence.settle(store);
        List<String> names = disk.list(directory);
        for (String name : names) {
            if (FileNames.isLeftOver(name)) {
                throw new BrokenPromise(Promise.P16, name + " is left behind: " + where);
            }
        }
        List<String> tables = names.stream()
                .filter(name -> FileNames.tableNumber(name).isPresent())
                .toList();
        long known = store.stats().value("num_sstables").orElse(0);
        if (tables.size() != known) {
            throw new BrokenPromise(
                    Promise.P16,
                    "the store has " + known + " tables, and there are the files of " + tables.size() + ": " + where);
        }
    }
}
