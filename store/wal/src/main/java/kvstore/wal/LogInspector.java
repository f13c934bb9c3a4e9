package kvstore.wal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import kvstore.CorruptionException;
import kvstore.codec.ExpiringValue;
import kvstore.codec.OperationCursor;
import kvstore.codec.Printable;
import kvstore.io.Disk;

/** Dumps the readable part of a log as lines of text. Read-only, and takes no lock. */
public final class LogInspector {
    private static final int SHOWN_VALUE_BYTES = 60;

    private LogInspector() {}

    /** Returns whether the file starts with the magic number of a log. */
    public static boolean recognises(Disk disk, Path file) throws IOException {
        return LogReader.recognises(disk, file);
    }

    /**
     * Describes a log.
     *
     * @throws CorruptionException if the log is corrupt, after the lines for the preceding records have been emitted
     */
    public static void describe(Disk disk, Path file, Consumer<String> lines) throws IOException {
        try (LogReader reader = LogReader.open(disk, file).allowingRanges(true)) {
            lines.accept("log " + file + ": " + disk.size(file) + " bytes, format " + reader.version());
            lines.accept("log number " + reader.number() + ", first sequence " + reader.firstSequence() + ", synced_to "
                    + reader.syncedTo() + ", header checksum ok");
            long records = 0;
            boolean marked = false;
            for (ReadResult result = reader.next(); ; result = reader.next()) {
                switch (result) {
                    case ReadResult.Batch batch -> {
                        records++;
                        marked = false;
                        describe(batch, reader.syncedTo(), lines);
                    }
                    case ReadResult.Mark mark -> {
                        marked = true;
                        lines.accept("offset " + mark.offset() + ": "
                                + (mark.sound()
                                        ? "mark: all before it is durable"
                                        : "damaged mark: no operation is missing"));
                    }
                    case ReadResult.TornTail tail -> {
                        lines.accept("offset " + tail.offset() + ": torn tail of " + tail.bytes() + " bytes ("
                                + tail.why() + "); recovery keeps the " + records + " records before it");
                        return;
                    }
                    default -> {
                        lines.accept("end: " + records + " records, "
                                + (marked ? "closed cleanly" : "open, or not closed: recovery keeps all of them"));
                        return;
                    }
                }
            }
        }
    }

    private static void describe(ReadResult.Batch batch, long syncedTo, Consumer<String> lines) {
        lines.accept("offset " + batch.offset() + ": record: sequence " + batch.sequence() + ", operations "
                + batch.count() + ", synced_to " + syncedTo + ", checksums ok");
        OperationCursor operations = batch.operations();
        while (operations.next()) {
            String key = Printable.of(operations.bytes(), operations.keyOffset(), operations.keyLength());
            String line = switch (operations.kind()) {
                case PUT -> "  put " + key + " = " + shownValue(operations);
                case DELETE -> "  delete " + key;
                case DELETE_RANGE ->
                    "  delete range from " + key + " to "
                            + (operations.valueLength() == 0 ? "the end" : Printable.of(operations.value()));
            };
            lines.accept(line);
        }
    }

    private static String shownValue(OperationCursor operations) {
        byte[] bytes = operations.bytes();
        int offset = operations.valueOffset();
        boolean expires = ExpiringValue.is(bytes, offset, operations.valueLength());
        int header = expires ? ExpiringValue.HEADER_BYTES : 0;
        int length = operations.valueLength() - header;
        return Printable.of(bytes, offset + header, Math.min(length, SHOWN_VALUE_BYTES))
                + (length > SHOWN_VALUE_BYTES ? "… (" + length + " bytes)" : "")
                + (expires ? ", until " + ExpiringValue.deadlineText(bytes, offset) : "");
    }
}
