package kvstore.lsm;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.CorruptionException;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;

/**
 * The log files in a store directory. Logs are replaced by tables in order, so the logs below some number are obsolete,
 * and those from that number on must exist without a gap. The last log is {@code wal.log}.
 *
 * @param tables the tables that have replaced the earlier logs
 * @param first the number of the oldest unflushed log
 * @param obsolete the numbers of the sealed logs that are already flushed
 * @param sealed the numbers of the sealed logs that await a flush, ascending
 * @param hasActive whether {@code wal.log} exists; a crash between sealing it and creating the next log leaves none
 */
record LogFiles(
        DataDirectory directory,
        TableLayer tables,
        long first,
        List<Long> obsolete,
        List<Long> sealed,
        boolean hasActive) {
    /** No store reaches this log number, so a file that claims it is a foreign file, not a later log. */
    private static final long NO_LOGS_NUMBER = 1L << 62;

    /** @throws CorruptionException if a log is missing */
    static LogFiles of(DataDirectory directory, TableLayer tables) throws IOException {
        long first = tables.tables().nextLog();
        List<String> names = directory.list();
        List<Long> obsolete = new ArrayList<>();
        List<Long> sealed = new ArrayList<>();
        for (long number : FileNames.numbers(names, FileNames::sealedLogNumber)) {
            (number < first ? obsolete : sealed).add(number);
        }
        boolean active = names.contains(FileNames.LOG);
        if (!active && sealed.isEmpty()) {
            throw DataDirectory.missing(directory.file(FileNames.LOG));
        }
        if (!sealed.isEmpty() && sealed.get(0) != first) {
            throw tables.missingLog(directory.file(FileNames.sealedLog(first)));
        }
        return new LogFiles(directory, tables, first, obsolete, sealed, active);
    }

    /** Returns the logs that hold unflushed data, oldest first. */
    List<Path> needed() {
        List<Path> files = new ArrayList<>();
        sealed.forEach(number -> files.add(directory.file(FileNames.sealedLog(number))));
        if (hasActive) {
            files.add(directory.file(FileNames.LOG));
        }
        return files;
    }

    /** Returns whether the logs may contain range deletions. */
    boolean allowsRanges() {
        return tables.supportsRanges() && directory.mayHaveRangeTombstones();
    }

    /** Checks that the log at the given index of {@link #needed} has the expected log number. */
    void checkNumber(int index, long number) throws CorruptionException {
        long expected = first + index;
        if (number > expected && number < NO_LOGS_NUMBER) {
            throw tables.missingLog(directory.file(FileNames.sealedLog(expected)));
        }
        if (number != expected) {
            throw new CorruptionException(needed().get(index), 0, "log number " + expected, "log number " + number);
        }
    }
}
