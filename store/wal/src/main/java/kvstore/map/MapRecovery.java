package kvstore.map;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.files.Inventory;
import kvstore.files.InventoryFile;
import kvstore.wal.LogChain;
import kvstore.wal.LogReader;
import kvstore.wal.LogWriter;
import kvstore.wal.ReadResult;

/**
 * Recovers the map by replaying the log. A log that ends in a mark is reused. Any other log is rewritten before the
 * first read: after a failed fsync, the old file may return data that is not on disk, and data that a reader has seen
 * must survive the next crash.
 *
 * @param log the log, ready for appends
 * @param inventory records that all recovered operations are durable
 * @param tornTailBytes the number of bytes discarded; 0 if the log had no torn tail
 */
record MapRecovery(LogWriter log, InventoryFile inventory, long tornTailBytes) {
    /** @param rewriteFrom the size in bytes from which a mostly obsolete log is rewritten */
    static MapRecovery recover(DataDirectory directory, VersionedMap map, long rewriteFrom) throws IOException {
        Path file = directory.file(FileNames.LOG);
        if (!directory.disk().exists(file)) {
            throw DataDirectory.missing(file);
        }
        Inventory durable = Inventory.read(directory.disk(), directory.path());
        long number;
        long tornTailBytes;
        boolean marked;
        long bytes;
        try (LogReader reader = LogReader.open(directory.disk(), file)) {
            number = reader.number();
            ReadResult end = replay(reader, map);
            marked = end instanceof ReadResult.Mark;
            tornTailBytes = end instanceof ReadResult.TornTail tail ? tail.bytes() : 0;
            bytes = reader.position();
            if (reader.nextSequence() <= durable.lastOperation()) {
                String found = tornTailBytes > 0 ? "no whole record" : "the end of the log";
                throw LogChain.endsTooEarly(file, bytes, reader.nextSequence(), found);
            }
            map.publish(reader.nextSequence() - 1);
        }
        boolean mostlyDead = bytes >= rewriteFrom && bytes > 2 * LiveLog.estimateBytes(map);
        boolean rewrite = !marked || mostlyDead;
        if (rewrite) {
            rewriteLog(directory, map, number + 1);
        }
        InventoryFile inventory = new InventoryFile(directory, durable);
        inventory.reached(map.visibleSequence());
        LogWriter log = rewrite
                ? resumeFresh(directory, map, number + 1)
                : LogWriter.resume(directory, FileNames.LOG, number, map.visibleSequence() + 1, bytes);
        return new MapRecovery(log, inventory, tornTailBytes);
    }

    /** Opens a log written by {@link #rewriteLog} for appending. */
    static LogWriter resumeFresh(DataDirectory directory, VersionedMap map, long number) throws IOException {
        long end = directory.disk().size(directory.file(FileNames.LOG));
        return LogWriter.resume(directory, FileNames.LOG, number, map.visibleSequence() + 1, end);
    }

    /** Durably replaces the log with the map's current contents. There must be no concurrent writes. */
    static void rewriteLog(DataDirectory directory, VersionedMap map, long number) throws IOException {
        directory.publish(
                FileNames.LOG,
                file -> LiveLog.write(file, number, map, map.visibleSequence()).mark());
    }

    /**
     * Applies all records to the map. Returns the final mark if the log ends in one, otherwise the end of log or torn
     * tail.
     */
    static ReadResult replay(LogReader reader, VersionedMap map) throws IOException {
        ReadResult last = new ReadResult.EndOfLog();
        while (true) {
            ReadResult result = reader.next();
            if (result instanceof ReadResult.Batch batch) {
                map.apply(batch.sequence(), batch.operations());
                map.publish(batch.sequence() + batch.count() - 1);
                last = new ReadResult.EndOfLog();
            } else if (result instanceof ReadResult.Mark) {
                last = result;
            } else {
                return result instanceof ReadResult.EndOfLog ? last : result;
            }
        }
    }
}
