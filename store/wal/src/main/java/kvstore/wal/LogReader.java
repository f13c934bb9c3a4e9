package kvstore.wal;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import kvstore.CorruptionException;
import kvstore.Limits;
import kvstore.UnsupportedFormatException;
import kvstore.codec.Crc32c;
import kvstore.codec.LittleEndian;
import kvstore.codec.OperationCursor;
import kvstore.codec.Operations;
import kvstore.io.Disk;
import kvstore.io.ReadFile;

/**
 * Reads the records of a log sequentially.
 *
 * <p><b>Torn tail or corruption?</b> A crash may leave data that was not fsynced in any state: a partial record, zeros,
 * or a hole followed by valid records. A failing disk may alter data that was fsynced. Both appear as a checksum
 * mismatch, and only later records can distinguish them. Each record carries {@code synced_to}, the last operation that
 * was durable when the record was written. If the record that should start with operation <i>s</i> is invalid, the
 * reader searches the rest of the log for a valid header with {@code synced_to} &ge; <i>s</i> (the caller searches
 * later logs). If there is one, the record was once durable and is now corrupt, and the reader throws {@link
 * CorruptionException}. Otherwise the log never recorded it as durable, and it is a torn tail.
 *
 * <p><b>Errors.</b> A {@link CorruptionException} includes the file and offset. Every length is validated against the
 * remaining file size before it is used.
 *
 * <p><b>End of the log.</b> A log that was not closed has preallocated, zero-filled space after its last record. The
 * log ends where only zeros remain.
 *
 * <p><b>Threads.</b> Not thread-safe. The log may be written concurrently; the reader covers the data present at {@link
 * #open}.
 */
public final class LogReader implements Closeable {
    private final Path path;
    private final LogFormat.FileHeader header;
    private final LogFormat.HeaderChecksum headerChecksum;
    private final Crc32c payloadChecksum = new Crc32c();
    private final OperationCursor operations = new OperationCursor();
    private final ReadResult.Batch batch = new ReadResult.Batch(operations);
    private final LogWindow window;
    private final long size;

    /**
     * From this offset on the file contains only zeros: unused preallocated space, or the trailing zeros of a record.
     */
    private final long contentEnd;

    private long position = LogFormat.FILE_HEADER_BYTES;
    private long nextSequence;
    private long syncedTo;
    private boolean allowsRanges;

    private LogReader(Path path, LogFormat.FileHeader header, ReadFile file, long size) throws IOException {
        this.path = path;
        this.header = header;
        this.headerChecksum = new LogFormat.HeaderChecksum(header.number());
        this.window = new LogWindow(file, size);
        this.size = size;
        this.contentEnd = contentEnd(file, size);
        this.nextSequence = header.firstSequence();
        this.syncedTo = header.syncedTo();
    }

    /**
     * Opens a log and validates its header. A log is created atomically with its header (see {@link
     * kvstore.directory.DataDirectory#publish}), so an invalid header is corruption, not a torn write.
     */
    public static LogReader open(Disk disk, Path path) throws IOException {
        return open(disk, path, Long.MAX_VALUE);
    }

    /**
     * Opens a log that is still being written.
     *
     * @param writtenBytes the length reported by the log's writer; later bytes are ignored
     */
    public static LogReader open(Disk disk, Path path, long writtenBytes) throws IOException {
        ReadFile file = disk.openRead(path);
        try {
            long size = Math.min(file.size(), writtenBytes);
            return new LogReader(path, readHeader(path, file, size), file, size);
        } catch (IOException | RuntimeException | Error e) {
            file.close();
            throw e;
        }
    }

    /** Creates a reader for inspecting an open file, which the caller must close. */
    static LogReader over(Path path, ReadFile file, long size) throws IOException {
        return new LogReader(path, readHeader(path, file, size), file, size).allowingRanges(true);
    }

    /**
     * Like {@link #over}, without validating the file header. Records are valid only if the header's log number is
     * intact.
     */
    static LogReader overUnchecked(Path path, ReadFile file, long size) throws IOException {
        byte[] header = new byte[LogFormat.FILE_HEADER_BYTES];
        file.read(0, header, 0, header.length);
        return new LogReader(path, LogFormat.FileHeader.decode(header), file, size).allowingRanges(true);
    }

    /** Returns whether the file starts with the magic number of a log. */
    public static boolean recognises(Disk disk, Path path) throws IOException {
        try (ReadFile file = disk.openRead(path)) {
            byte[] magic = new byte[Integer.BYTES];
            if (file.size() < magic.length) {
                return false;
            }
            file.read(0, magic, 0, magic.length);
            return LittleEndian.getInt(magic, 0) == LogFormat.MAGIC;
        }
    }

    private static LogFormat.FileHeader readHeader(Path path, ReadFile file, long size) throws IOException {
        if (size < LogFormat.FILE_HEADER_BYTES) {
            throw new CorruptionException(
                    path, 0, "a log's header of " + LogFormat.FILE_HEADER_BYTES + " bytes", size + " bytes");
        }
        byte[] bytes = new byte[LogFormat.FILE_HEADER_BYTES];
        file.read(0, bytes, 0, bytes.length);
        int magic = LittleEndian.getInt(bytes, LogFormat.MAGIC_OFFSET);
        if (magic != LogFormat.MAGIC) {
            throw new CorruptionException(
                    path, 0, "magic number " + hex(LogFormat.MAGIC) + " (\"KVWL\")", "magic number " + hex(magic));
        }
        int stored = LittleEndian.getInt(bytes, LogFormat.FILE_CHECKSUM_OFFSET);
        int actual = new Crc32c().of(bytes, 0, LogFormat.FILE_CHECKSUM_OFFSET);
        if (stored != actual) {
            throw new CorruptionException(
                    path, LogFormat.FILE_CHECKSUM_OFFSET, "header checksum " + hex(actual), hex(stored));
        }
        int version = LittleEndian.getInt(bytes, LogFormat.VERSION_OFFSET);
        if (version < LogFormat.VERSION || version > LogFormat.NEWEST_VERSION) {
            throw new UnsupportedFormatException(
                    path, "log format", Integer.toUnsignedLong(version), LogFormat.NEWEST_VERSION);
        }
        return LogFormat.FileHeader.decode(bytes);
    }

    private static long contentEnd(ReadFile file, long size) throws IOException {
        byte[] piece = new byte[(int) Math.min(size, 16 << 10)];
        Crc32c checksum = new Crc32c();
        int ofZeros = checksum.of(new byte[piece.length], 0, piece.length);
        for (long end = size; end > 0; ) {
            int length = (int) Math.min(piece.length, end);
            end -= length;
            file.read(end, piece, 0, length);
            if (length == piece.length && checksum.of(piece, 0, length) == ofZeros) {
                continue; // skips megabytes of preallocated zeros, which the loop below scans slowly before JIT
            }
            for (int i = length - 1; i >= 0; i--) {
                if (piece[i] != 0) {
                    return end + i + 1;
                }
            }
        }
        return 0;
    }

    /** Returns the number of record bytes from the offset on, including partial records. */
    long bytesAfter(long offset) {
        return Math.max(0, recordsEnd() - offset);
    }

    /**
     * Returns the start of the preallocated space, or the file size. A few trailing zeros may belong to a partial
     * record.
     */
    long recordsEnd() {
        boolean room = size - contentEnd >= LogFormat.RECORD_HEADER_BYTES;
        return room ? contentEnd : size;
    }

    /**
     * Sets whether the log may contain range deletions. By default they are corruption, because only one engine writes
     * them, and only after it has upgraded its directory's format.
     *
     * @return this reader
     */
    public LogReader allowingRanges(boolean allowed) {
        allowsRanges = allowed;
        return this;
    }

    /** Positions the reader at the record with the given offset and first sequence number. */
    public void skipTo(long offset, long sequence) {
        position = offset;
        nextSequence = sequence;
    }

    /**
     * Returns the next batch or mark, a torn tail, or the end of the log. The reader does not advance past the last
     * two.
     */
    public ReadResult next() throws IOException {
        long left = size - position;
        if (position >= contentEnd) {
            return new ReadResult.EndOfLog();
        }
        if (left < LogFormat.RECORD_HEADER_BYTES) {
            return tornOrDamaged(left + " of " + LogFormat.RECORD_HEADER_BYTES + " header bytes");
        }
        int at = window.at(position, LogFormat.RECORD_HEADER_BYTES);
        byte[] bytes = window.bytes();
        int storedHeader = LittleEndian.getInt(bytes, at + LogFormat.HEADER_CHECKSUM_OFFSET);
        int actualHeader = headerChecksum.of(bytes, at, position);
        if (storedHeader != actualHeader) {
            return continuesAfterMark()
                    ? acceptDamagedMark()
                    : tornOrDamaged("header checksum " + hex(storedHeader) + " instead of " + hex(actualHeader));
        }
        int length = LittleEndian.getInt(bytes, at + LogFormat.PAYLOAD_LENGTH_OFFSET);
        int count = LittleEndian.getInt(bytes, at + LogFormat.COUNT_OFFSET);
        long sequence = LittleEndian.getLong(bytes, at + LogFormat.SEQUENCE_OFFSET);
        long recordSyncedTo = LittleEndian.getLong(bytes, at + LogFormat.SYNCED_TO_OFFSET);
        checkHeader(length, count, sequence, recordSyncedTo);
        if (length > left - LogFormat.RECORD_HEADER_BYTES) {
            return tornOrDamaged((left - LogFormat.RECORD_HEADER_BYTES) + " of " + length + " payload bytes");
        }
        int storedPayload = LittleEndian.getInt(bytes, at + LogFormat.PAYLOAD_CHECKSUM_OFFSET);
        int payload = window.at(position + LogFormat.RECORD_HEADER_BYTES, length);
        int actualPayload = payloadChecksum.of(window.bytes(), payload, length);
        if (storedPayload != actualPayload) {
            return tornOrDamaged("payload checksum " + hex(actualPayload) + " instead of " + hex(storedPayload));
        }
        return accept(sequence, count, length, payload, recordSyncedTo);
    }

    private ReadResult accept(long sequence, int count, int length, int payload, long recordSyncedTo)
            throws CorruptionException {
        boolean hasRanges = checkOperations(window.bytes(), payload, length, count);
        long offset = position;
        position += LogFormat.RECORD_HEADER_BYTES + length;
        nextSequence += count;
        syncedTo = Math.max(syncedTo, recordSyncedTo);
        if (count == 0) {
            return new ReadResult.Mark(offset, true);
        }
        operations.reset(window.bytes(), payload, length);
        return batch.at(offset, sequence, count, hasRanges);
    }

    /**
     * Validates the fields of a header whose checksum matches. Such a header was written in full, so invalid fields are
     * corruption.
     */
    private void checkHeader(int length, int count, long sequence, long recordSyncedTo) throws CorruptionException {
        if (length < 0 || length > Limits.MAX_BATCH_BYTES || count < 0 || (count == 0) != (length == 0)) {
            throw new CorruptionException(
                    path,
                    position + LogFormat.PAYLOAD_LENGTH_OFFSET,
                    "a payload length up to " + Limits.MAX_BATCH_BYTES + " and a count that fits it",
                    "length " + Integer.toUnsignedString(length) + ", count " + Integer.toUnsignedString(count));
        }
        if (sequence != nextSequence) {
            throw new CorruptionException(
                    path,
                    position + LogFormat.SEQUENCE_OFFSET,
                    "sequence number " + nextSequence,
                    "sequence number " + sequence);
        }
        if (recordSyncedTo >= sequence) {
            throw new CorruptionException(
                    path,
                    position + LogFormat.SYNCED_TO_OFFSET,
                    "synced_to below " + sequence,
                    "synced_to " + recordSyncedTo);
        }
    }

    /**
     * Returns whether the invalid record at the current position is a lost mark: a valid header follows one mark length
     * later and starts with the expected sequence number, so no operation is missing. This can happen if the fsync
     * after a mark fails, the next process still reads the mark and appends after it, and a power failure then loses
     * the mark.
     */
    private boolean continuesAfterMark() throws IOException {
        long after = position + LogFormat.RECORD_HEADER_BYTES;
        if (!isSoundHeader(after)) {
            return false;
        }
        int at = window.at(after, LogFormat.RECORD_HEADER_BYTES);
        return LittleEndian.getLong(window.bytes(), at + LogFormat.SEQUENCE_OFFSET) == nextSequence;
    }

    private ReadResult acceptDamagedMark() {
        long offset = position;
        position += LogFormat.RECORD_HEADER_BYTES;
        return new ReadResult.Mark(offset, false);
    }

    /** Validates a payload, and returns whether it has a range deletion. */
    private boolean checkOperations(byte[] bytes, int payload, int length, int count) throws CorruptionException {
        operations.reset(bytes, payload, length);
        int found = 0;
        boolean hasRanges = false;
        for (int start = payload; operations.next(); start = operations.offset()) {
            found++;
            if (operations.kind() == Operations.Kind.DELETE_RANGE) {
                checkRange(position + LogFormat.RECORD_HEADER_BYTES + (start - payload));
                hasRanges = true;
            }
        }
        if (operations.malformed() || found != count) {
            long offset = position + LogFormat.RECORD_HEADER_BYTES + (operations.offset() - payload);
            throw new CorruptionException(
                    path, offset, count + " operations", found + (operations.malformed() ? " and other bytes" : ""));
        }
        return hasRanges;
    }

    private void checkRange(long offset) throws CorruptionException {
        if (!allowsRanges) {
            throw new CorruptionException(
                    path,
                    offset,
                    "a put or a delete, as the store's format has no range tombstones",
                    "a range deletion");
        }
        if (Math.max(operations.keyLength(), operations.valueLength()) > Limits.MAX_KEY_BYTES + 1
                || (operations.valueLength() > 0
                        && Arrays.compareUnsigned(operations.key(), operations.value()) >= 0)) {
            throw new CorruptionException(path, offset, "the bounds of a range of keys", "invalid bounds");
        }
    }

    /** Throws {@link #damaged} if a header proves that the bad record was durable; otherwise returns a torn tail. */
    private ReadResult tornOrDamaged(String what) throws IOException {
        if (highestSyncedToAfter(position) >= nextSequence) {
            throw damaged(what);
        }
        return new ReadResult.TornTail(position, bytesAfter(position), what);
    }

    /** Returns the exception for a next record that was once durable but is now missing or invalid. */
    CorruptionException damaged(String what) {
        return new CorruptionException(
                path, position, "the record of operation " + nextSequence + ", which was durable", what);
    }

    /**
     * Returns the highest {@code synced_to} seen so far or in any valid header in the rest of the log, without
     * advancing.
     */
    long highestSyncedToInRest() throws IOException {
        return Math.max(syncedTo, highestSyncedToAfter(position));
    }

    /**
     * Positions the reader at the first valid record header at or after the offset, skipping any bytes in between. Used
     * to inspect logs that recovery rejects.
     *
     * @return whether a valid header was found
     */
    boolean skipToSoundHeader(long from) throws IOException {
        for (long offset = from; offset < contentEnd && offset <= size - LogFormat.RECORD_HEADER_BYTES; offset++) {
            if (isSoundHeader(offset)) {
                int at = window.at(offset, LogFormat.RECORD_HEADER_BYTES);
                skipTo(offset, LittleEndian.getLong(window.bytes(), at + LogFormat.SEQUENCE_OFFSET));
                return true;
            }
        }
        return false;
    }

    /** Returns whether the bytes at the offset are a record header with a valid checksum. */
    boolean isSoundHeader(long offset) throws IOException {
        if (offset > size - LogFormat.RECORD_HEADER_BYTES) {
            return false;
        }
        int at = window.at(offset, LogFormat.RECORD_HEADER_BYTES);
        int stored = LittleEndian.getInt(window.bytes(), at + LogFormat.HEADER_CHECKSUM_OFFSET);
        return stored == headerChecksum.of(window.bytes(), at, offset);
    }

    /** Returns the offset at which the next record is expected. */
    public long position() {
        return position;
    }

    /** Returns the sequence number expected of the next operation. */
    public long nextSequence() {
        return nextSequence;
    }

    /** Returns the last operation that is durable according to the records read so far. */
    public long syncedTo() {
        return syncedTo;
    }

    int version() {
        return header.version();
    }

    public long number() {
        return header.number();
    }

    public long firstSequence() {
        return header.firstSequence();
    }

    public Path path() {
        return path;
    }

    @Override
    public void close() throws IOException {
        window.close();
    }

    /**
     * Returns the highest {@code synced_to} in a valid header at or after the offset, or -1 if there is none. Tries
     * every byte offset: the sequence fields rule out most candidates, and the checksum, which covers the log number
     * and the offset, decides the rest.
     */
    private long highestSyncedToAfter(long from) throws IOException {
        long highest = -1;
        for (long offset = from; offset < contentEnd && offset <= size - LogFormat.RECORD_HEADER_BYTES; offset++) {
            int at = window.at(offset, LogFormat.RECORD_HEADER_BYTES);
            byte[] bytes = window.bytes();
            long claimed = LittleEndian.getLong(bytes, at + LogFormat.SYNCED_TO_OFFSET);
            long sequence = LittleEndian.getLong(bytes, at + LogFormat.SEQUENCE_OFFSET);
            boolean possible = sequence >= nextSequence && claimed > highest && claimed < sequence;
            if (possible
                    && LittleEndian.getInt(bytes, at + LogFormat.HEADER_CHECKSUM_OFFSET)
                            == headerChecksum.of(bytes, at, offset)) {
                highest = claimed;
            }
        }
        return highest;
    }

    private static String hex(int value) {
        return Crc32c.toString(value);
    }
}
