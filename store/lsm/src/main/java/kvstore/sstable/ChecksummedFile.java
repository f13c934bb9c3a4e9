package kvstore.sstable;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import kvstore.CorruptionException;
import kvstore.codec.Crc32c;
import kvstore.io.Closing;
import kvstore.io.Disk;
import kvstore.io.ReadFile;

/**
 * Reads a table file in whole chunks, and verifies each chunk's checksum before its data is used.
 *
 * <p><b>Threads.</b> Thread-safe, if each thread passes its own {@link Crc32c}.
 */
final class ChecksummedFile implements Closeable {
    private final Path path;
    private final ReadFile file;
    private final ChecksumBlock checksums;

    private ChecksummedFile(Path path, ReadFile file, ChecksumBlock checksums) {
        this.path = path;
        this.file = file;
        this.checksums = checksums;
    }

    /** Opens a file for a single pass over all or part of it. */
    static ChecksummedFile open(Disk disk, Path path) throws IOException {
        ReadFile file = disk.openRead(path);
        try {
            return new ChecksummedFile(path, file, new ChecksumBlock(path, file));
        } catch (IOException | RuntimeException | Error e) {
            Closing.after(e, file);
            throw e;
        }
    }

    /** Opens the same file again for frequent reads. This instance must still be closed separately. */
    ChecksummedFile reopenImmutable(Disk disk) throws IOException {
        return new ChecksummedFile(path, disk.openImmutable(path), checksums);
    }

    Path path() {
        return path;
    }

    long sizeBytes() {
        return checksums.fileBytes();
    }

    int lastChecksum() {
        return checksums.lastChecksum();
    }

    Footer footer() {
        return checksums.footer();
    }

    /** Returns the end offset of the index block. All earlier bytes are covered by chunk checksums. */
    long checkedBytes() {
        return checksums.checkedBytes();
    }

    /** Rounds an offset up to a chunk boundary, or to the end of the last chunk. */
    long chunksEnd(long offset) {
        return Math.min(SsTableFormat.chunkEnd(offset), checkedBytes());
    }

    /**
     * Reads whole chunks and verifies their checksums.
     *
     * @param from the offset of a chunk boundary
     * @param length a multiple of the chunk size, or the distance to the end of the last chunk
     */
    void read(long from, byte[] bytes, int offset, int length, Crc32c crc) throws IOException {
        readUnchecked(from, bytes, offset, length);
        check(from, bytes, offset, length, crc);
    }

    /** Reads without verifying. The bytes must pass {@link #check} before they are used. */
    void readUnchecked(long from, byte[] bytes, int offset, int length) throws IOException {
        file.read(from, bytes, offset, length);
    }

    /** Verifies chunks that have already been read. The arguments are as for {@link #read}. */
    void check(long from, byte[] bytes, int offset, int length, Crc32c crc) throws IOException {
        assert from % SsTableFormat.CHUNK_BYTES == 0 && from + length == chunksEnd(from + length);
        int chunk = (int) (from / SsTableFormat.CHUNK_BYTES);
        for (int done = 0; done < length; done += SsTableFormat.CHUNK_BYTES) {
            int computed = crc.of(bytes, offset + done, Math.min(SsTableFormat.CHUNK_BYTES, length - done));
            if (computed != checksums.checksum(chunk)) {
                file.checkReadable();
                throw damagedChunk(chunk, computed);
            }
            chunk++;
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    private CorruptionException damagedChunk(int chunk, int computed) {
        long start = (long) chunk * SsTableFormat.CHUNK_BYTES;
        return new CorruptionException(
                path,
                start,
                "bytes up to offset " + chunksEnd(start + 1) + " with checksum "
                        + Crc32c.toString(checksums.checksum(chunk)),
                "checksum " + Crc32c.toString(computed));
    }
}
