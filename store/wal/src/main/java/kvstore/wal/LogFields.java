package kvstore.wal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import kvstore.CorruptionException;
import kvstore.Limits;
import kvstore.UnsupportedFormatException;
import kvstore.codec.ExpiringValue;
import kvstore.codec.LittleEndian;
import kvstore.codec.OperationCursor;
import kvstore.codec.Operations;
import kvstore.fields.FieldSink;
import kvstore.fields.FieldSplitter;
import kvstore.fields.FieldType;
import kvstore.fields.FixedLayout;
import kvstore.fields.Validity;
import kvstore.io.ReadFile;

/**
 * Splits a log into labelled fields for inspection. The {@link LogReader} identifies records and torn tails. Unlike the
 * reader, this class continues after corruption, at the next valid record header.
 *
 * <p>The log may be written concurrently; only its initial length is processed. A record that is being written can
 * appear torn or corrupt, so it is read a second time before being reported as such.
 */
public final class LogFields {
    private static final FixedLayout FILE_HEADER = FixedLayout.builder()
            .field(LogFormat.MAGIC_OFFSET, "magic", FieldType.MAGIC)
            .field(LogFormat.VERSION_OFFSET, "version", FieldType.U32)
            .field(LogFormat.NUMBER_OFFSET, "log number", FieldType.U64)
            .field(LogFormat.FIRST_SEQUENCE_OFFSET, "first sequence", FieldType.U64)
            .field(LogFormat.FILE_SYNCED_TO_OFFSET, "synced_to", FieldType.U64)
            .field(LogFormat.FILE_CHECKSUM_OFFSET, "header checksum", FieldType.CHECKSUM)
            .end(LogFormat.FILE_HEADER_BYTES);

    private static final FixedLayout RECORD_HEADER = FixedLayout.builder()
            .field(LogFormat.HEADER_CHECKSUM_OFFSET, "header checksum", FieldType.CHECKSUM)
            .field(LogFormat.PAYLOAD_CHECKSUM_OFFSET, "payload checksum", FieldType.CHECKSUM)
            .field(LogFormat.PAYLOAD_LENGTH_OFFSET, "payload length", FieldType.U32)
            .field(LogFormat.COUNT_OFFSET, "count", FieldType.U32)
            .field(LogFormat.SEQUENCE_OFFSET, "sequence", FieldType.U64)
            .field(LogFormat.SYNCED_TO_OFFSET, "synced_to", FieldType.U64)
            .end(LogFormat.RECORD_HEADER_BYTES);

    /** Parsing stops after this many corrupt records, because each one costs a search of the rest of the file. */
    private static final int MAX_DAMAGED = 100;

    /** A corrupt payload larger than this is not split into operations. */
    private static final int MAX_DAMAGED_BYTES = 16 << 20;

    private static final Validity OK = Validity.intact("ok");

    private final Path path;
    private final ReadFile file;
    private final long size;
    private final FieldSplitter splitter;
    private final byte[] header = new byte[LogFormat.RECORD_HEADER_BYTES];
    private LogReader reader;
    private long records;
    private int damaged;

    /** Description of the last corrupt sync mark; empty if there is none. */
    private String damagedMark = "";

    private LogFields(Path path, ReadFile file, long size, LogReader reader, FieldSplitter splitter) {
        this.path = path;
        this.file = file;
        this.size = size;
        this.reader = reader;
        this.splitter = splitter;
    }

    /**
     * Splits a log into fields and passes them to the sink.
     *
     * @param file the open log, which this method does not close
     * @return the validity of the whole log: intact, containing a corrupt mark, or torn (including what recovery keeps)
     * @throws CorruptionException for the first corruption, after all fields have been emitted
     */
    public static Validity split(Path path, ReadFile file, FieldSink sink) throws IOException {
        FieldSplitter splitter = new FieldSplitter(sink);
        long size = file.size();
        LogReader reader = splitFileHeader(path, file, size, splitter);
        Validity validity = new LogFields(path, file, size, reader, splitter).splitRecords();
        splitter.finish();
        return validity;
    }

    private static LogReader splitFileHeader(Path path, ReadFile file, long size, FieldSplitter splitter)
            throws IOException {
        splitter.part("file header");
        try {
            LogReader reader = LogReader.over(path, file, size);
            splitter.mark(LogFormat.FILE_CHECKSUM_OFFSET, OK);
            splitter.fields(FILE_HEADER, size);
            return reader;
        } catch (UnsupportedFormatException e) {
            splitter.mark(LogFormat.FILE_CHECKSUM_OFFSET, OK);
            splitter.remark(LogFormat.VERSION_OFFSET, "newer than this program");
            splitter.fields(FILE_HEADER, size);
            splitter.bytesTo(size, "bytes", Validity.none());
            throw e;
        } catch (CorruptionException e) {
            splitter.damage(e);
            splitter.fields(FILE_HEADER, size);
            if (size < LogFormat.FILE_HEADER_BYTES) {
                throw e;
            }
            return splitUpToSoundHeader(LogReader.overUnchecked(path, file, size), splitter);
        }
    }

    /**
     * Record checksums cover the log number, so valid records can be found if that field of the corrupt file header is
     * intact.
     */
    private static LogReader splitUpToSoundHeader(LogReader reader, FieldSplitter splitter) throws IOException {
        boolean found = reader.skipToSoundHeader(LogFormat.FILE_HEADER_BYTES);
        if (!found || reader.position() > LogFormat.FILE_HEADER_BYTES) {
            long end = found ? reader.position() : reader.recordsEnd();
            if (end > LogFormat.FILE_HEADER_BYTES) {
                splitter.part("records that cannot be told apart, since the file header is damaged");
                splitter.bytesTo(end, "bytes", Validity.none());
            }
            reader.skipTo(end, reader.nextSequence());
        }
        return reader;
    }

    private Validity splitRecords() throws IOException {
        boolean marked = false;
        while (true) {
            ReadResult result;
            try {
                result = nextOfTwo();
            } catch (CorruptionException e) {
                splitDamagedRecord(e);
                continue;
            }
            switch (result) {
                case ReadResult.Batch batch -> {
                    marked = false;
                    splitRecord(batch);
                }
                case ReadResult.Mark mark -> {
                    marked = true;
                    splitMark(mark);
                }
                case ReadResult.TornTail tail -> {
                    return splitTornTail(tail);
                }
                default -> {
                    splitRoom();
                    String words = records(records) + ", "
                            + (marked ? "closed cleanly" : "open, or not closed: recovery keeps all of them");
                    return damagedMark.isEmpty()
                            ? Validity.intact(words)
                            : Validity.lost(words + "; but a " + damagedMark);
                }
            }
        }
    }

    /**
     * Reads the next record, retrying once if it appears torn or corrupt, because it may have been in the middle of a
     * write.
     */
    private ReadResult nextOfTwo() throws IOException {
        try {
            ReadResult result = reader.next();
            if (!(result instanceof ReadResult.TornTail)) {
                return result;
            }
        } catch (CorruptionException e) {
            assert e.offset() >= reader.position() : "nothing before it is damaged";
        }
        LogReader again = LogReader.overUnchecked(path, file, size);
        again.skipTo(reader.position(), reader.nextSequence());
        reader = again;
        return reader.next();
    }

    private void splitRecord(ReadResult.Batch batch) throws IOException {
        records++;
        int count = batch.count();
        splitter.part("record " + records + ": sequence " + batch.sequence() + ", " + count
                + (count == 1 ? " operation" : " operations"));
        splitter.mark(batch.offset() + LogFormat.HEADER_CHECKSUM_OFFSET, OK);
        splitter.mark(batch.offset() + LogFormat.PAYLOAD_CHECKSUM_OFFSET, OK);
        splitter.fields(RECORD_HEADER, LogFormat.RECORD_HEADER_BYTES);
        splitOperations(batch.operations());
    }

    private void splitMark(ReadResult.Mark mark) throws IOException {
        if (!mark.sound()) {
            damagedMark = "damaged mark at offset " + mark.offset() + ", where no operation is missing";
        }
        splitter.part(mark.sound() ? "mark: all before it is durable" : "damaged mark: no operation is missing");
        splitter.mark(
                mark.offset() + LogFormat.HEADER_CHECKSUM_OFFSET,
                mark.sound() ? OK : Validity.lost("not the checksum of a header here"));
        splitter.remark(mark.offset() + LogFormat.COUNT_OFFSET, mark.sound() ? "a mark" : "");
        splitter.fields(RECORD_HEADER, LogFormat.RECORD_HEADER_BYTES);
    }

    /** Emits the fields of each operation, and any unparseable remainder as one field. */
    private void splitOperations(OperationCursor operations) throws IOException {
        for (int from = operations.offset(); operations.next(); from = operations.offset()) {
            String kind = switch (operations.kind()) {
                case PUT -> "a put";
                case DELETE -> "a delete";
                case DELETE_RANGE -> "a range deletion";
            };
            splitter.field(1, "kind", FieldType.U8, kind);
            if (operations.kind() == Operations.Kind.DELETE_RANGE) {
                splitBounds(operations, from + 1);
                continue;
            }
            splitter.field(operations.keyOffset() - from - 1, "key length", FieldType.VARINT);
            splitter.field(operations.keyLength(), "key", FieldType.TEXT);
            if (operations.kind().hasValue()) {
                int keyEnd = operations.keyOffset() + operations.keyLength();
                int length = operations.valueLength();
                String remark = length == 0 ? "an empty value" : "";
                splitter.field(operations.valueOffset() - keyEnd, "value length", FieldType.VARINT, remark);
                int header = splitHeader(operations);
                splitter.field(length - header, "value", FieldType.TEXT);
            }
        }
        splitter.field(operations.remaining(), "bytes", FieldType.BYTES, "no operation");
    }

    private void splitBounds(OperationCursor range, int start) throws IOException {
        int fromEnd = range.keyOffset() + range.keyLength();
        String remark = range.valueLength() == 0 ? "no upper bound" : "";
        splitter.field(range.keyOffset() - start, "from length", FieldType.VARINT);
        splitter.field(range.keyLength(), "from", FieldType.TEXT);
        splitter.field(range.valueOffset() - fromEnd, "to length", FieldType.VARINT, remark);
        splitter.field(range.valueLength(), "to", FieldType.TEXT);
    }

    /** Emits the TTL header of the value, if it has one, and returns the header's length. */
    private int splitHeader(OperationCursor operations) throws IOException {
        int offset = operations.valueOffset();
        if (!ExpiringValue.is(operations.bytes(), offset, operations.valueLength())) {
            return 0;
        }
        splitter.field(ExpiringValue.MARK_BYTES, "mark", FieldType.BYTES, "a value that expires");
        splitter.field(Long.BYTES, "deadline", FieldType.U64, ExpiringValue.deadlineText(operations.bytes(), offset));
        return ExpiringValue.HEADER_BYTES;
    }

    private Validity splitTornTail(ReadResult.TornTail tail) throws IOException {
        long offset = tail.offset();
        Validity torn = Validity.lost(tail.why());
        String words = "record " + (records + 1) + " torn at " + String.format(Locale.ROOT, "0x%X", offset) + ": "
                + tail.why() + "; recovery keeps the " + records + " before it";
        splitter.part(words);
        boolean sound = reader.isSoundHeader(offset);
        splitter.mark(offset, sound ? OK : torn);
        splitter.fields(RECORD_HEADER, size - offset);
        if (sound) {
            readHeader(offset);
            splitter.mark(splitter.position(), torn);
            splitter.field(Math.min(payloadLength(), size - splitter.position()), "payload", FieldType.BYTES);
        }
        splitter.bytesTo(offset + tail.bytes(), "bytes", Validity.lost("recovery drops them"));
        splitRoom();
        return Validity.lost(words);
    }

    /** Emits a corrupt record and all bytes up to the position where the reader can resume. */
    private void splitDamagedRecord(CorruptionException damage) throws IOException {
        records++;
        damaged++;
        splitter.part("record " + records + ": damaged");
        if (reader.isSoundHeader(reader.position())) {
            splitDamagedPayload(damage);
        } else {
            splitDamagedHeader(damage);
        }
        if (damaged == MAX_DAMAGED) {
            reader.skipTo(Math.max(splitter.position(), reader.recordsEnd()), reader.nextSequence());
            splitter.bytesTo(reader.position(), "bytes", Validity.damaged("too many damaged records before them"));
        }
    }

    /**
     * Splits a record with a corrupt payload into fields. The header is valid, so the start of the next record is
     * known.
     */
    private void splitDamagedPayload(CorruptionException damage) throws IOException {
        long offset = reader.position();
        readHeader(offset);
        splitter.mark(offset, OK);
        splitter.damage(damage.offset() == offset ? atPayloadChecksum(damage) : damage);
        splitter.fields(RECORD_HEADER, LogFormat.RECORD_HEADER_BYTES);
        long length = Math.min(payloadLength(), size - splitter.position());
        if (length > MAX_DAMAGED_BYTES) {
            splitter.field(length, "payload", FieldType.BYTES);
        } else {
            byte[] payload = new byte[(int) length];
            file.read(splitter.position(), payload, 0, payload.length);
            splitOperations(new OperationCursor().reset(payload, 0, payload.length));
        }
        long sequence = LittleEndian.getLong(header, LogFormat.SEQUENCE_OFFSET);
        reader.skipTo(splitter.position(), sequence + LittleEndian.getInt(header, LogFormat.COUNT_OFFSET));
    }

    /**
     * Splits a record with a corrupt header into fields. Its length is unknown, so the next record starts at the next
     * valid header.
     */
    private void splitDamagedHeader(CorruptionException damage) throws IOException {
        long offset = reader.position();
        splitter.damage(damage);
        long end = Math.max(reader.recordsEnd(), Math.min(offset + LogFormat.RECORD_HEADER_BYTES, size));
        if (reader.skipToSoundHeader(offset + 1)) {
            end = reader.position();
        } else {
            reader.skipTo(end, reader.nextSequence());
        }
        splitter.fields(RECORD_HEADER, end - offset);
        splitter.bytesTo(end, "bytes", Validity.damaged("no length to go by"));
    }

    private CorruptionException atPayloadChecksum(CorruptionException damage) {
        long offset = damage.offset() + LogFormat.PAYLOAD_CHECKSUM_OFFSET;
        return new CorruptionException(path, offset, damage.expected(), damage.found());
    }

    private void readHeader(long offset) throws IOException {
        file.read(offset, header, 0, header.length);
    }

    /** Returns the payload length in the last header read, or 0 if it is out of range. */
    private int payloadLength() {
        int length = LittleEndian.getInt(header, LogFormat.PAYLOAD_LENGTH_OFFSET);
        return length < 0 || length > Limits.MAX_BATCH_BYTES ? 0 : length;
    }

    private void splitRoom() throws IOException {
        if (splitter.position() < size) {
            splitter.part("room");
            splitter.field(size - splitter.position(), "room", FieldType.ZEROS);
        }
    }

    private static String records(long count) {
        return count + (count == 1 ? " record" : " records");
    }
}
