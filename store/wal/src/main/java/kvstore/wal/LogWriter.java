package kvstore.wal;

import java.io.Closeable;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.base.FlightRecording;
import kvstore.codec.Crc32c;
import kvstore.codec.LittleEndian;
import kvstore.codec.OperationCursor;
import kvstore.codec.Operations;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.explain.Action;
import kvstore.explain.Figure;
import kvstore.explain.Outcome;
import kvstore.explain.Place;
import kvstore.explain.Trace;
import kvstore.io.AppendFile;
import kvstore.io.ReadFile;
import kvstore.watch.StorePicture;
import org.jspecify.annotations.Nullable;

/**
 * Appends records to a log. Records are buffered until {@link #write}, so that a commit group costs one system call.
 *
 * <p><b>Durability.</b> Records survive {@code kill -9} after {@link #write}, and a power failure after {@link #force}.
 *
 * <p><b>Threads.</b> One thread at a time may append. Other threads may concurrently call {@link #force} and query the
 * log's progress.
 *
 * <p><b>Errors.</b> After an {@link IOException} the state of the log's tail is unknown, and the owner may only close
 * the writer (see {@link FailureLatch}).
 *
 * @see kvstore.simple.log.WriteAheadLog the simple version, to read first
 */
public final class LogWriter implements Closeable {
    private static final int BUFFER_BYTES = 64 << 10;

    private final AppendFile file;
    private final long number;
    private final LogFormat.HeaderChecksum headerChecksum;
    private final Crc32c payloadChecksum = new Crc32c();
    private final byte[] buffer;
    private final Object forcing = new Object();

    private int buffered;
    private long nextSequence;
    private boolean endsInMark;
    private boolean closed;
    private boolean forceFailed;
    private long groupStart;
    private volatile long forcedBytes;

    /**
     * Updated for every group, like {@link #writtenBytes}. Both use release stores to avoid the fence of a volatile
     * write.
     */
    private final AtomicLong writtenTo;

    private final AtomicLong writtenBytes;
    private volatile long syncedTo;

    private LogWriter(AppendFile file, long number, long nextSequence, long syncedTo) {
        this.file = file;
        this.buffer = new byte[file == NullAppendFile.NO_FILE ? 0 : BUFFER_BYTES];
        this.number = number;
        this.headerChecksum = new LogFormat.HeaderChecksum(number);
        this.nextSequence = nextSequence;
        this.writtenTo = new AtomicLong(nextSequence - 1);
        this.syncedTo = syncedTo;
        this.writtenBytes = new AtomicLong(file.size());
        this.forcedBytes = file.size();
        this.groupStart = file.size();
    }

    /** Starts a log in an empty file. The caller publishes the file. */
    public static LogWriter begin(AppendFile file, long number, long firstSequence, long syncedTo) throws IOException {
        return begin(file, number, firstSequence, syncedTo, LogFormat.VERSION);
    }

    /**
     * Starts a log with the given format version in an empty file.
     *
     * @param version 1, or 2 to make programs that would misinterpret the log's operations reject it
     */
    public static LogWriter begin(AppendFile file, long number, long firstSequence, long syncedTo, int version)
            throws IOException {
        byte[] header = new LogFormat.FileHeader(version, number, firstSequence, syncedTo).encode();
        file.append(header, 0, header.length);
        return new LogWriter(file, number, firstSequence, syncedTo);
    }

    /**
     * Returns a placeholder for use when operations are not logged. It has a log number but no file, and rejects
     * appends.
     *
     * @param firstSequence all earlier operations are durable without a log
     */
    public static LogWriter none(long number, long firstSequence) {
        LogWriter none = new LogWriter(NullAppendFile.NO_FILE, number, firstSequence, firstSequence - 1);
        none.endsInMark = true;
        return none;
    }

    /** Durably creates and opens an empty log, replacing any file of that name. */
    public static LogWriter create(DataDirectory directory, String name, long number, long firstSequence, long syncedTo)
            throws IOException {
        byte[] header = new LogFormat.FileHeader(number, firstSequence, syncedTo).encode();
        directory.publish(name, file -> file.append(header, 0, header.length));
        return new LogWriter(
                directory.disk().openLog(directory.file(name), header.length), number, firstSequence, syncedTo);
    }

    /**
     * Opens a fully durable log for appending: one that was closed cleanly, or has just been written and fsynced.
     *
     * @param end the offset at which its records end
     */
    public static LogWriter resume(DataDirectory directory, String name, long number, long nextSequence, long end)
            throws IOException {
        AppendFile file = directory.disk().openLog(directory.file(name), end);
        LogWriter writer = new LogWriter(file, number, nextSequence, nextSequence - 1);
        writer.endsInMark = true;
        return writer;
    }

    /**
     * Replaces a log that was not closed cleanly with an fsynced copy of its intact prefix plus a mark, and opens the
     * copy for appending. The records keep their offsets, so their checksums remain valid.
     */
    public static LogWriter salvage(
            DataDirectory directory, String name, long number, long soundBytes, long nextSequence) throws IOException {
        directory.publish(name, copy -> {
            try (ReadFile log = directory.disk().openRead(directory.file(name))) {
                byte[] piece = new byte[BUFFER_BYTES];
                for (long at = 0; at < soundBytes; at += piece.length) {
                    int length = (int) Math.min(piece.length, soundBytes - at);
                    log.read(at, piece, 0, length);
                    copy.append(piece, 0, length);
                }
            }
            new LogWriter(copy, number, nextSequence, FirstLog.SEQUENCE - 1).mark();
        });
        return resume(directory, name, number, nextSequence, directory.disk().size(directory.file(name)));
    }

    /**
     * Appends a batch and assigns the next sequence numbers to its operations.
     *
     * @return the sequence number of its first operation
     */
    public long append(Operations operations) throws IOException {
        return append(operations.array(), 0, operations.byteSize(), operations.count());
    }

    /** Appends a batch that was read from another log. */
    public void append(ReadResult.Batch batch) throws IOException {
        OperationCursor operations = batch.operations();
        append(operations.bytes(), operations.offset(), operations.remaining(), batch.count());
    }

    private long append(byte[] payload, int offset, int length, int count) throws IOException {
        long sequence = nextSequence;
        if (buffered + LogFormat.RECORD_HEADER_BYTES + length <= BUFFER_BYTES) {
            putHeader(payload, offset, length, count);
            System.arraycopy(payload, offset, buffer, buffered, length);
            buffered += length;
        } else {
            write();
            putHeader(payload, offset, length, count);
            write();
            file.append(payload, offset, length);
        }
        nextSequence += count;
        endsInMark = false;
        return sequence;
    }

    /** Writes the buffered records to the operating system, without an fsync. */
    public void write() throws IOException {
        if (buffered > 0) {
            int length = buffered;
            buffered = 0;
            file.append(buffer, 0, length);
        }
        writtenBytes.setRelease(file.size()); // first, so a reader that sees an operation also sees its bytes
        writtenTo.setRelease(nextSequence - 1);
    }

    /** Calls {@link #write()} at the end of a commit group, and traces the bytes appended since the previous group. */
    public void write(@Nullable Trace trace) throws IOException {
        write();
        if (trace != null) {
            trace.at(Place.Kind.LOG, FileNames.LOG);
            trace.note(Action.APPEND)
                    .count(Figure.LOG_OFFSET, groupStart)
                    .count(Figure.LOG_BYTES, file.size() - groupStart)
                    .as(Outcome.DONE, "");
        }
        groupStart = file.size();
    }

    /** Returns the length that concurrent readers may read. A record beyond it may be partially written. */
    public long writtenBytes() {
        return writtenBytes.get();
    }

    /**
     * Blocks until everything written before the call is on stable storage. A closed log is not fsynced: its owner
     * closes it only when its records are durable, in this file or its replacement, or after a failure. The caller must
     * therefore check for a failure afterwards (see {@link FailureLatch#check}).
     */
    public void force() throws IOException {
        force(null);
    }

    /** Like {@link #force()}, and traces whether an fsync was needed. */
    public void force(@Nullable Trace trace) throws IOException {
        boolean due;
        synchronized (forcing) {
            long target = writtenTo.get();
            due = target > syncedTo && (!closed || forceFailed); // closed after a failed fsync: not durable
            if (due) {
                forceFile(target);
                syncedTo = target;
            }
        }
        if (trace != null) {
            trace.at(Place.Kind.LOG, FileNames.LOG);
            trace.note(Action.FORCE)
                    .count(Figure.FORCES, due ? 1 : 0)
                    .as(due ? Outcome.DONE : Outcome.SKIPPED, due ? "" : "the fsync of another thread included it");
        }
    }

    /**
     * Never retries a failed fsync, even for threads that were already waiting, because the retry could falsely
     * succeed.
     */
    private void forceFile(long target) throws IOException {
        if (forceFailed) {
            throw new IOException("fsync is not retried: an earlier fsync of log " + number + " failed");
        }
        @Nullable LogForceEvent event = FlightRecording.hasBegun() ? LogForceEvent.begun() : null;
        long bytes = writtenBytes.get();
        forceFailed = true; // stays set if force() throws anything
        file.force();
        forceFailed = false;
        if (event != null) {
            event.ended(number, target - syncedTo, bytes - forcedBytes);
        }
        forcedBytes = bytes;
    }

    /** Writes and fsyncs all records, then appends and fsyncs a mark. A log that ends in a mark needs no recovery. */
    public void mark() throws IOException {
        if (!endsInMark) {
            write();
            force();
            putHeader(buffer, 0, 0, 0);
            write();
            synchronized (forcing) {
                forceFile(writtenTo.get());
            }
            endsInMark = true;
        }
    }

    /**
     * Like {@link #mark}, without its two fsyncs, for a file that is being {@linkplain DataDirectory#publish published}:
     * that file is durable as a whole before it has a name. The writer must not be used afterwards.
     */
    public void markBeforePublishing() throws IOException {
        write();
        syncedTo = writtenTo.get();
        putHeader(buffer, 0, 0, 0);
        write();
    }

    /** Returns the sequence number that the next operation will be assigned. */
    public long nextSequence() {
        return nextSequence;
    }

    /** Returns the sequence number of the last operation known to be durable. */
    public long syncedTo() {
        return syncedTo;
    }

    public long number() {
        return number;
    }

    /** Returns {@code false} for the placeholder created by {@link #none}. */
    public boolean hasFile() {
        return file != NullAppendFile.NO_FILE;
    }

    /** Returns the log's current write and fsync positions. May be called from any thread. */
    public StorePicture.LogPart picture() {
        long forced = forcedBytes; // read first, so that it never exceeds the written length
        long forcedTo = syncedTo;
        return new StorePicture.LogPart(number, writtenBytes.get(), forced, writtenTo.get(), forcedTo);
    }

    /** Returns the size of the log in bytes, including buffered records. */
    public long size() {
        return file.size() + buffered;
    }

    /** Closes the file. Records that are still buffered are lost. */
    @Override
    public void close() throws IOException {
        synchronized (forcing) {
            closed = true;
            file.close();
        }
    }

    /** Appends the header of a record with this payload and {@code count} operations to the buffer. */
    private void putHeader(byte[] payload, int offset, int length, int count) {
        int at = buffered;
        LittleEndian.putInt(
                buffer, at + LogFormat.PAYLOAD_CHECKSUM_OFFSET, payloadChecksum.of(payload, offset, length));
        LittleEndian.putInt(buffer, at + LogFormat.PAYLOAD_LENGTH_OFFSET, length);
        LittleEndian.putInt(buffer, at + LogFormat.COUNT_OFFSET, count);
        LittleEndian.putLong(buffer, at + LogFormat.SEQUENCE_OFFSET, nextSequence);
        LittleEndian.putLong(buffer, at + LogFormat.SYNCED_TO_OFFSET, syncedTo);
        LittleEndian.putInt(
                buffer, at + LogFormat.HEADER_CHECKSUM_OFFSET, headerChecksum.of(buffer, at, file.size() + buffered));
        buffered += LogFormat.RECORD_HEADER_BYTES;
    }
}
