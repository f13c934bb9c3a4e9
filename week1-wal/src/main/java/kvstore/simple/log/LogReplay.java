package kvstore.simple.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import kvstore.CorruptionException;
import kvstore.io.Disk;
import kvstore.io.ReadFile;
import kvstore.simple.Bytes;
import kvstore.simple.KeyValue;
import org.jspecify.annotations.Nullable;

/** Reads a log up to its first bad record, and decides whether that record is a torn tail or corruption. */
public final class LogReplay {
    private final ReadFile file;
    private final Path path;
    private final long fileSize;
    private final long logNumber;

    /** The offset of the next record. */
    private long offset = FileHeader.BYTES;

    /** The sequence number that the next record must have. */
    private long nextSequence;

    LogReplay(ReadFile file, Path path) throws IOException {
        FileHeader header = FileHeader.read(file, path);
        this.file = file;
        this.path = path;
        this.fileSize = file.size();
        this.logNumber = header.logNumber();
        this.nextSequence = header.firstSequence();
    }

    /** Passes every operation to {@code apply}, oldest first, and returns the log's number. */
    public static long replay(Disk disk, Path path, Consumer<KeyValue> apply) throws IOException {
        try (ReadFile file = disk.openImmutable(path)) {
            LogReplay log = new LogReplay(file, path);
            log.applyAll(apply);
            file.checkReadable(); // a failed read must not pass for a torn tail
            return log.logNumber;
        }
    }

    /** Returns the header at an offset, or {@code null} if it is incomplete or its checksum is wrong. */
    private @Nullable RecordHeader headerAt(long at) throws IOException {
        // exercise week1/simple-read
        if (fileSize - at < RecordHeader.BYTES) {
            return null;
        }
        return RecordHeader.decode(Bytes.read(file, at, RecordHeader.BYTES), logNumber, at);
        // exercise ends
    }

    /**
     * Returns the batch at {@link #offset}, which is empty for a mark, and advances {@code offset} and {@link
     * #nextSequence}. Returns {@code null} without advancing if the record is incomplete or a checksum is wrong.
     */
    @Nullable
    List<KeyValue> nextBatch() throws IOException {
        // exercise week1/simple-read
        RecordHeader header = headerAt(offset);
        long start = offset + RecordHeader.BYTES;
        if (header == null || header.payloadLength() < 0 || header.payloadLength() > fileSize - start) {
            return null;
        }
        byte[] payload = Bytes.read(file, start, header.payloadLength());
        if (Bytes.checksum(payload) != header.payloadChecksum()) {
            return null;
        }
        List<KeyValue> batch = decode(header, payload);
        offset = start + payload.length;
        nextSequence += batch.size();
        return batch;
        // exercise ends
    }

    /**
     * Applies the operations of all records before the first bad one.
     *
     * @throws CorruptionException if a later header proves that the bad record was durable
     */
    private void applyAll(Consumer<KeyValue> apply) throws IOException {
        // exercise week1/simple-torn-tail
        for (List<KeyValue> batch = nextBatch(); batch != null; batch = nextBatch()) {
            batch.forEach(apply);
        }
        // The length of a bad record cannot be trusted, so the next header may be at any offset.
        for (long at = offset + 1; at < fileSize; at++) {
            RecordHeader later = headerAt(at);
            if (later != null && later.syncedTo() >= nextSequence) {
                throw corruption("a bad record that had been fsynced");
            }
        }
        // exercise ends
    }

    /** Decodes the record at {@link #offset}. Its checksums are valid, so a crash cannot explain invalid contents. */
    private List<KeyValue> decode(RecordHeader header, byte[] payload) throws CorruptionException {
        try {
            List<KeyValue> batch = Payload.decode(payload);
            if (header.sequence() != nextSequence || header.count() != batch.size()) {
                throw corruption("sequence " + header.sequence() + " and count " + header.count());
            }
            return batch;
        } catch (IllegalArgumentException e) {
            throw corruption(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the exception for the record at {@link #offset}. */
    private CorruptionException corruption(String found) {
        return new CorruptionException(path, offset, "an intact record with sequence " + nextSequence, found);
    }
}
