package kvstore.lsm;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.CheckpointMode;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.io.Disk;
import kvstore.wal.LogWriter;

/**
 * Writes the files of a checkpoint: the tables, the file that lists them, and an empty log that continues after them.
 */
final class Checkpoint {
    private Checkpoint() {}

    /** @param tables must be retained by the caller */
    static void write(
            DataDirectory source,
            TableLayer layer,
            TableSet tables,
            long lastSequence,
            CheckpointMode mode,
            Path target)
            throws IOException {
        Disk disk = source.disk();
        DataDirectory.publish(target, disk, FileNames.LOG, file -> {
            LogWriter.begin(file, tables.nextLog(), lastSequence + 1, lastSequence)
                    .markBeforePublishing();
        });
        for (long number : tables.numbers()) {
            String name = FileNames.table(number);
            if (mode == CheckpointMode.HARD_LINK) {
                disk.link(source.file(name), target.resolve(name));
            } else {
                layer.checkBeforeCopy(source.file(name));
                disk.copy(source.file(name), target.resolve(name));
            }
        }
        layer.writeList(target, tables, lastSequence); // also makes the table names durable
    }
}
