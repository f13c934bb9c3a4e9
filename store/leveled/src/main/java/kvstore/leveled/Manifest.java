package kvstore.leveled;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import kvstore.CorruptionException;
import kvstore.WriteBatch;
import kvstore.codec.OperationCursor;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.internal.WriteBatchInternal;
import kvstore.io.Disk;
import kvstore.sorted.RangeTombstones;
import kvstore.wal.FirstLog;
import kvstore.wal.LogReader;
import kvstore.wal.LogWriter;
import kvstore.wal.ReadResult;
import org.jspecify.annotations.Nullable;

/**
 * The {@code MANIFEST} file, which records the live tables. It uses week 1's log format to store a small map (see
 * {@link ManifestState}). Each record is one edit and is atomic across a crash. Appending an edit costs one fsync,
 * whereas writing a new file would cost three.
 *
 * <p><b>Durability.</b> The edit is durable when {@link #change} returns. Added tables must be durable before the call,
 * and removed tables may be deleted after it.
 *
 * <p><b>Lifecycle.</b> {@link #open} only reads. The first change reopens the file for appending. If the file was not
 * closed cleanly, it is first replaced by a copy, because a killed process's writes may be readable now and still be
 * lost in a power failure. A file with many edits is replaced by an equivalent file with a single edit.
 *
 * <p><b>Errors.</b> After a failed change, the file may or may not contain the edit, so nothing more is appended to it.
 * The next change, even to the same state, replaces the file with one that holds the complete state without the failed
 * edit. Until then, recovery may find either state, so the tables of both must be kept.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class Manifest implements Closeable {
    /**
     * The first log number of a manifest. Write-ahead logs never reach it, so the two file types cannot be confused.
     */
    static final long FIRST_NUMBER = 1L << 62;

    /** The manifest is rewritten when it exceeds this size and is also much larger than its current state requires. */
    private static final long MAX_BYTES = 1 << 20;

    private static final int MAX_BYTES_A_TABLE = 4 * 128;

    private final DataDirectory directory;
    private ManifestState state = ManifestState.EMPTY;
    private long number;
    private long nextSequence;
    private long soundBytes;
    private boolean endsInMark;
    private boolean failed;
    private @Nullable LogWriter writer;

    private Manifest(DataDirectory directory) {
        this.directory = directory;
    }

    /** Durably creates the first manifest of a directory. */
    static void create(Path directory, Disk disk, ManifestState state) throws IOException {
        write(directory, disk, FIRST_NUMBER, FirstLog.SEQUENCE, state);
    }

    /**
     * Durably writes a manifest with the complete state, replacing any existing manifest. The range tombstones come
     * first, so that a truncated file cannot list the tables without them.
     *
     * @return the number of operations written
     */
    private static long write(Path directory, Disk disk, long number, long firstSequence, ManifestState state)
            throws IOException {
        List<WriteBatch> records = new ArrayList<>(ManifestRanges.encode(state.ranges()));
        records.add(state.changesSince(ManifestState.EMPTY));
        DataDirectory.publish(directory, disk, FileNames.MANIFEST, file -> {
            LogWriter log = LogWriter.begin(file, number, firstSequence, firstSequence - 1, state.version());
            for (WriteBatch record : records) {
                if (record.size() > 0) {
                    log.append(WriteBatchInternal.operations(record));
                }
            }
            log.markBeforePublishing();
        });
        return records.stream().mapToLong(WriteBatch::size).sum();
    }

    /** @throws CorruptionException if the manifest is missing or corrupt, or the file is a different kind of log */
    static Manifest open(DataDirectory directory) throws IOException {
        Path path = directory.file(FileNames.MANIFEST);
        if (!directory.disk().exists(path)) {
            throw DataDirectory.missing(path);
        }
        Manifest manifest = new Manifest(directory);
        try (LogReader reader = LogReader.open(directory.disk(), path).allowingRanges(true)) {
            manifest.read(reader);
        }
        return manifest;
    }

    private void read(LogReader reader) throws IOException {
        number = reader.number();
        if (number < FIRST_NUMBER) {
            throw new CorruptionException(
                    reader.path(),
                    0,
                    "the log of a manifest, with a number from " + FIRST_NUMBER + " on",
                    "log " + number);
        }
        RangeTombstones ranges = RangeTombstones.EMPTY;
        Map<Long, ManifestEntry> tables = new HashMap<>();
        ReadResult result = reader.next();
        while (result instanceof ReadResult.Batch || result instanceof ReadResult.Mark) {
            endsInMark = result instanceof ReadResult.Mark;
            if (result instanceof ReadResult.Batch batch) {
                Supplier<CorruptionException> invalid = () -> new CorruptionException(
                        reader.path(), batch.offset(), "an edit of the set of tables", "another record");
                if (batch.hasRanges()) {
                    ranges = ManifestRanges.decode(batch.operations(), ranges).orElseThrow(invalid);
                } else {
                    // A state is copied by each record, so it gets only the tables that the record affects.
                    ManifestState affected = state.withTables(removeNamed(batch.operations(), tables));
                    state = affected.after(batch.operations()).orElseThrow(invalid);
                    tables.putAll(state.tables());
                }
            }
            result = reader.next();
        }
        state = state.withTables(tables).withRanges(ranges);
        endsInMark &= result instanceof ReadResult.EndOfLog;
        nextSequence = reader.nextSequence();
        soundBytes = reader.position();
    }

    /** Removes and returns the tables that a record names. Does not advance the record's cursor. */
    private static Map<Long, ManifestEntry> removeNamed(OperationCursor record, Map<Long, ManifestEntry> tables) {
        OperationCursor changes = new OperationCursor().reset(record.bytes(), record.offset(), record.remaining());
        Map<Long, ManifestEntry> named = new HashMap<>();
        while (changes.next()) {
            ManifestEntry.numberOf(new String(changes.key(), StandardCharsets.ISO_8859_1))
                    .map(tables::remove)
                    .ifPresent(entry -> named.put(entry.number(), entry));
        }
        return named;
    }

    ManifestState state() {
        return state;
    }

    /**
     * Returns the exception for a missing file that this manifest requires. A truncated or stale manifest references
     * deleted files but not their replacements. The exception therefore blames the manifest if the directory contains
     * unreferenced tables, and the missing file otherwise.
     *
     * @param names the names of all files in the directory
     */
    CorruptionException missing(Path file, List<String> names) {
        return FileNames.numbers(names, FileNames::tableNumber).stream()
                .filter(table -> !state.tables().containsKey(table))
                .findFirst()
                .map(table -> new CorruptionException(
                        directory.file(FileNames.MANIFEST),
                        soundBytes,
                        "an edit after which " + file.getFileName() + " is not needed and " + FileNames.table(table)
                                + " is",
                        "the end of the edits"))
                .orElseGet(() -> DataDirectory.missing(file));
    }

    /** Makes the state read by {@link #open} durable. */
    void makeDurable() throws IOException {
        if (writer == null && !endsInMark) {
            writer = LogWriter.salvage(directory, FileNames.MANIFEST, number, soundBytes, nextSequence);
        }
    }

    /** Durably changes the manifest to the given state. */
    void change(ManifestState after) throws IOException {
        WriteBatch changes = after.changesSince(state);
        failed |= after.ranges() != state.ranges(); // as after a failure, only a new file can record the change
        if (changes.size() == 0 && !failed) {
            return;
        }
        boolean uncertain = failed;
        failed = true; // stays set if any exception is thrown below
        if (uncertain || after.version() != state.version()) {
            writeFresh(after);
        } else {
            append(changes);
        }
        if (writer().size()
                > Math.max(MAX_BYTES, (long) MAX_BYTES_A_TABLE * after.tables().size())) {
            writeFresh(after);
        }
        state = after;
        failed = false;
    }

    private void append(WriteBatch changes) throws IOException {
        LogWriter log = writer();
        log.append(WriteBatchInternal.operations(changes));
        log.write();
        log.force();
        nextSequence = log.nextSequence();
    }

    private void writeFresh(ManifestState all) throws IOException {
        LogWriter old = writer;
        writer = null;
        if (old != null) {
            old.close();
        }
        number++;
        nextSequence += write(directory.path(), directory.disk(), number, nextSequence, all);
        long size = directory.disk().size(directory.file(FileNames.MANIFEST));
        writer = LogWriter.resume(directory, FileNames.MANIFEST, number, nextSequence, size);
    }

    /** Appends a clean-shutdown mark, so that the file need not be copied when it is reopened. */
    void mark() throws IOException {
        if (writer != null && !failed) {
            writer.mark();
        }
    }

    private LogWriter writer() throws IOException {
        makeDurable();
        LogWriter log = writer;
        if (log == null) {
            log = LogWriter.resume(directory, FileNames.MANIFEST, number, nextSequence, soundBytes);
            writer = log;
        }
        return log;
    }

    /** Closes the file without writing a mark. */
    @Override
    public void close() throws IOException {
        if (writer != null) {
            writer.close();
        }
    }
}
