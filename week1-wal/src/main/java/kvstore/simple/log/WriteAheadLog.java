package kvstore.simple.log;

import static java.util.Objects.requireNonNull;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.io.AppendFile;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.watch.StorePicture.LogPart;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code wal.log}: a {@link FileHeader}, and then a {@link RecordHeader} and a {@link Payload} for each batch.
 *
 * <p>A store calls {@link #replay} and {@link #rewrite} before its first {@link #append}. It never continues the old
 * file, whose tail may be torn, or readable but not yet durable.
 */
@SuppressWarnings("ByteBufferBackingArray") // the buffers of Bytes wrap whole arrays
public final class WriteAheadLog implements Closeable {
    private final DataDirectory directory;
    private final Path path;
    private @Nullable AppendFile file;
    private long logNumber;

    /** The sequence number of the next operation. Each put and each delete takes one. */
    private long nextSequence;

    /** The sequence number of the last durable operation, or 0. */
    private long syncedTo;

    public WriteAheadLog(DataDirectory directory) {
        this.directory = directory;
        this.path = directory.file(FileNames.LOG);
    }

    /** Appends a batch as one record, without an fsync. An empty batch is a record too. */
    public void append(List<KeyValue> batch) throws IOException {
        // exercise week1/simple-append
        byte[] payload = Payload.encode(batch);
        RecordHeader header =
                new RecordHeader(Bytes.checksum(payload), payload.length, batch.size(), nextSequence, syncedTo);
        ByteBuffer record = Bytes.allocate(RecordHeader.BYTES + payload.length);
        record.put(header.encode(logNumber, file().size())).put(payload);
        Bytes.append(file(), record.array());
        nextSequence += batch.size();
        // exercise ends
    }

    /** Makes all appended records durable, and updates {@link #syncedTo}. */
    public void sync() throws IOException {
        // exercise week1/simple-append
        file().force();
        syncedTo = nextSequence - 1;
        // exercise ends
    }

    /** Durably appends a mark: an empty record whose {@code synced_to} proves that all earlier records were durable. */
    public void mark() throws IOException {
        // exercise week1/simple-append
        sync();
        append(List.of());
        sync();
        // exercise ends
    }

    /** Passes every operation of the existing log to {@code apply}, oldest first. */
    public void replay(Consumer<KeyValue> apply) throws IOException {
        logNumber = LogReplay.replay(directory.disk(), path, apply);
    }

    /** Atomically replaces the log with one that has only these entries and a mark, and opens it for appending. */
    public void rewrite(EntryIterator entries) throws IOException {
        // exercise week1/simple-rewrite
        close();
        directory.publish(FileNames.LOG, temporary -> {
            begin(temporary);
            for (KeyValue entry = entries.next(); entry != null; entry = entries.next()) {
                append(List.of(entry));
            }
            mark();
        });
        file = directory.disk().openLog(path, directory.disk().size(path));
        // exercise ends
    }

    /** Writes the header of the next log to an empty file, which receives all further appends. */
    void begin(AppendFile empty) throws IOException {
        file = empty;
        logNumber++;
        nextSequence = 1;
        syncedTo = 0;
        Bytes.append(empty, new FileHeader(logNumber, nextSequence).encode());
    }

    private AppendFile file() {
        return requireNonNull(file, "the log is not open for appending; call rewrite first");
    }

    /** Describes the log for statistics. The durable length is known only while all operations are durable. */
    public LogPart describe() {
        long bytes = file().size();
        long last = nextSequence - 1;
        return new LogPart(logNumber, bytes, syncedTo == last ? bytes : FileHeader.BYTES, last, syncedTo);
    }

    /** Closes the file, if one is open, without an fsync. */
    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
