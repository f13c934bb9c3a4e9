package kvstore.wal;

import java.io.IOException;
import java.util.List;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;

/** Creates the initial, empty log of a new store. */
public final class FirstLog {
    public static final long NUMBER = 0;

    /** The first sequence number; 0 is reserved for "no operation yet". */
    public static final long SEQUENCE = 1;

    private FirstLog() {}

    /**
     * Creates the log in a directory that is not a store yet. If the directory nevertheless contains data, its store
     * file has been lost: this method then throws and changes nothing. An empty initial log does not count as data,
     * because a crash may have left it behind.
     */
    public static void createIn(DataDirectory directory) throws IOException {
        createIn(directory, List.of());
    }

    /**
     * Like {@link #createIn(DataDirectory)}, for an engine that has further initial files.
     *
     * @param alsoFirst the names of those files, which by themselves do not count as data
     */
    public static void createIn(DataDirectory directory, List<String> alsoFirst) throws IOException {
        requireNoData(directory, alsoFirst);
        LogWriter.create(directory, FileNames.LOG, NUMBER, SEQUENCE, SEQUENCE - 1)
                .close();
    }

    /** Throws if a directory that is not a store yet contains data. Changes nothing. */
    public static void requireNoData(DataDirectory directory, List<String> alsoFirst) throws IOException {
        List<String> data = directory.list().stream()
                .filter(FileNames::isData)
                .filter(name -> !alsoFirst.contains(name))
                .toList();
        boolean unused = data.isEmpty() || (data.equals(List.of(FileNames.LOG)) && isUnused(directory));
        if (!unused) {
            throw DataDirectory.missing(directory.file(FileNames.STORE));
        }
    }

    private static boolean isUnused(DataDirectory directory) throws IOException {
        try (LogReader reader =
                LogReader.open(directory.disk(), directory.file(FileNames.LOG)).allowingRanges(true)) {
            return reader.number() == NUMBER
                    && reader.firstSequence() == SEQUENCE
                    && reader.next() instanceof ReadResult.EndOfLog;
        }
    }
}
