package kvstore.leveled;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.directory.DataDirectory;
import kvstore.directory.ExistingDirectory;
import kvstore.directory.FileNames;
import kvstore.sstable.SsTable;
import kvstore.wal.LogReader;

/**
 * Irreversible in-place upgrade of an {@code lsm} directory (week 2) to {@code leveled} (week 3). Existing tables are
 * placed on level 0 unchanged, and compaction gradually rewrites them in the new format.
 *
 * <p><b>Durability.</b> The commit point is the atomic replacement of the {@code STORE} file. Other files left by a
 * crash are ignored by {@code lsm} before that point, and deleted by {@code leveled} after it.
 */
final class Upgrade {
    /** The engine whose directories can be upgraded. */
    static final String FROM = "lsm";

    private Upgrade() {}

    /** @throws kvstore.WrongEngineException if the directory belongs to another engine */
    static void run(Path path, StoreOptions options) throws IOException {
        try (DataDirectory directory = ExistingDirectory.open(path, FROM, options.disk())) { // must exist already
            if (directory.disk().exists(directory.file(FileNames.MANIFEST))) {
                Manifest.open(directory); // accepts a crashed upgrade's manifest; throws on a foreign file
            }
        }
        try (KeyValueStore store = StorageEngine.named(FROM).open(path, options)) {
            store.flush(); // moves recovered data from sealed logs into tables and leaves the last log empty
        }
        try (DataDirectory directory = ExistingDirectory.open(path, FROM, options.disk())) {
            Manifest.create(path, options.disk(), stateOf(directory));
            DataDirectory.claim(path, LeveledEngine.NAME, options.disk());
        }
    }

    private static ManifestState stateOf(DataDirectory directory) throws IOException {
        if (!FileNames.numbers(directory.list(), FileNames::sealedLogNumber).isEmpty()) {
            throw new IOException("the store in " + directory.path()
                    + " was opened by another program in the meantime and not closed; nothing was changed, try again");
        }
        List<ManifestEntry> tables = new ArrayList<>();
        for (long number : FileNames.numbers(directory.list(), FileNames::tableNumber)) {
            try (SsTable table = SsTable.open(directory.disk(), directory.file(FileNames.table(number)))) {
                if (table.entries() > 0) {
                    tables.add(ManifestEntry.of(table, number, 0, number));
                }
            }
        }
        try (LogReader log = LogReader.open(directory.disk(), directory.file(FileNames.LOG))) {
            return ManifestState.EMPTY
                    .with(tables, List.of())
                    .withNextLog(log.number())
                    .withLastOperation(log.firstSequence() - 1);
        }
    }
}
