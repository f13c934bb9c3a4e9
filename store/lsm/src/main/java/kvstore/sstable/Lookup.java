package kvstore.sstable;

import java.io.IOException;
import java.util.Arrays;
import kvstore.base.LargeBuffers;
import kvstore.base.PerThread;
import kvstore.codec.Crc32c;
import kvstore.sorted.ReadCounts;
import kvstore.sorted.Tombstone;
import org.jspecify.annotations.Nullable;

/**
 * A point lookup in one run (see {@link SparseIndex}), with its scratch buffers. Each thread reuses one instance for
 * all tables, so a lookup allocates only the value that it returns.
 */
final class Lookup {
    /**
     * The maximum read size. All keys of a run and their length fields lie within this many bytes of the start of the
     * run's first chunk; only the value of the last entry can extend further.
     */
    private static final int MAX_BYTES = 128 << 10;

    private static final PerThread<Lookup> OF_THREAD = new PerThread<>(Lookup::new);

    private final Crc32c crc = new Crc32c();
    private final DataEntry entry = new DataEntry();
    private byte[] bytes = new byte[4 * SsTableFormat.CHUNK_BYTES];
    private long reads;
    private long bytesRead;

    private Lookup() {}

    static Lookup ofThread() {
        return OF_THREAD.get();
    }

    /**
     * Searches the run between two offsets, and returns the value, {@link Tombstone#MARK}, or {@code null} if the key
     * is absent.
     *
     * <p>Data beyond the run's first chunk is read only on demand. That is rare, because only the last entry extends
     * that far.
     */
    byte @Nullable [] find(ChecksummedFile file, long runStart, long runEnd, byte[] key) throws IOException {
        long from = SsTableFormat.chunkStart(runStart);
        int length = (int) Math.min(file.chunksEnd(runEnd) - from, MAX_BYTES);
        int there = Math.min(length, SsTableFormat.CHUNK_BYTES);
        reads = 0;
        bytesRead = 0;
        read(file, from, bytes, 0, there);
        for (long offset = runStart; offset < runEnd; ) {
            int at = (int) (offset - from);
            int size = entry.parse(bytes, at, there - at, runEnd - offset);
            if (size > there - at && there < length) {
                reserve(length, there);
                read(file, from + there, bytes, there, length - there);
                there = length;
                size = entry.parse(bytes, at, length - at, runEnd - offset);
            }
            if (size == DataEntry.MALFORMED) {
                throw entry.damage(file.path(), offset, runEnd - offset);
            }
            int order = entry.compareKey(bytes, key);
            if (order >= 0) {
                return order > 0 ? null : value(file, from + there, there);
            }
            offset += size;
        }
        return null;
    }

    /** Returns the I/O statistics of the last {@link #find}. */
    ReadCounts tally() {
        return new ReadCounts(reads, 0, bytesRead);
    }

    private void read(ChecksummedFile file, long from, byte[] target, int offset, int length) throws IOException {
        file.read(from, target, offset, length, crc);
        reads++;
        bytesRead += length;
    }

    private void reserve(int length, int kept) {
        if (length > bytes.length) {
            byte[] larger = new byte[Math.min(Math.max(length, 2 * bytes.length), MAX_BYTES)];
            System.arraycopy(bytes, 0, larger, 0, kept);
            bytes = larger;
        }
    }

    private byte[] value(ChecksummedFile file, long bytesEnd, int length) throws IOException {
        if (entry.isTombstone()) {
            return Tombstone.MARK;
        }
        int valueOffset = entry.valueOffset();
        if (entry.valueLength() <= length - valueOffset) {
            return Arrays.copyOfRange(bytes, valueOffset, valueOffset + entry.valueLength());
        }
        return LargeBuffers.lookUp(() -> longValue(file, bytesEnd, length));
    }

    /**
     * Reads a value that extends beyond the buffered bytes. Whole chunks are read directly into the result; only the
     * last, partially used chunk goes through the buffer.
     */
    private byte[] longValue(ChecksummedFile file, long bytesEnd, int length) throws IOException {
        byte[] value = LargeBuffers.allocate(entry.valueLength());
        int done = length - entry.valueOffset();
        System.arraycopy(bytes, entry.valueOffset(), value, 0, done);
        long at = bytesEnd;
        while (value.length - done >= SsTableFormat.CHUNK_BYTES) {
            int piece = (int) SsTableFormat.chunkStart(Math.min(value.length - done, MAX_BYTES));
            read(file, at, value, done, piece);
            at += piece;
            done += piece;
        }
        if (done < value.length) {
            read(file, at, bytes, 0, (int) (file.chunksEnd(at + 1) - at));
            System.arraycopy(bytes, 0, value, done, value.length - done);
        }
        return value;
    }
}
