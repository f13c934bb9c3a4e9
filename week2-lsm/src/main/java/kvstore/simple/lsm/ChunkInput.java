package kvstore.simple.lsm;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import kvstore.CorruptionException;
import kvstore.io.ReadFile;
import kvstore.simple.Bytes;

/** Reads a file that {@link ChunkOutput} wrote, and returns only bytes whose checksum is valid. */
final class ChunkInput {
    private static final int CHUNK_BYTES = ChunkOutput.CHUNK_BYTES;
    private static final int TAIL_BYTES = 2 * Integer.BYTES + ChunkOutput.FOOTER_BYTES;

    private final ReadFile file;
    private final Path path;
    private final long contentBytes;
    private final int[] checksums;
    private final byte[] footer;

    /** One field for the number and the bytes, so that concurrent readers never see the parts of two chunks. */
    private volatile Chunk cached = new Chunk(-1, Bytes.EMPTY);

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Chunk(int number, byte[] bytes) {}

    /** Reads and verifies the checksums and the footer. The file's size determines the number of chunks. */
    ChunkInput(ReadFile file, Path path) throws IOException {
        this.file = file;
        this.path = path;
        long beforeTail = file.size() - TAIL_BYTES;
        int perChunk = CHUNK_BYTES + Integer.BYTES;
        checksums = new int[(int) ((beforeTail + perChunk - 1) / perChunk)];
        int checksumBytes = checksums.length * Integer.BYTES;
        contentBytes = beforeTail - checksumBytes;
        if (contentBytes < 0) {
            throw corruption(0, "only " + file.size() + " bytes");
        }
        ByteBuffer in = Bytes.wrap(Bytes.read(file, contentBytes, checksumBytes + TAIL_BYTES));
        byte[] block = Bytes.take(in, checksumBytes + Integer.BYTES);
        int checksum = in.getInt();
        footer = Bytes.take(in, ChunkOutput.FOOTER_BYTES);
        if (checksum != Bytes.checksum(block, footer)) {
            throw corruption(contentBytes, "a wrong checksum of the tail");
        }
        Bytes.wrap(block).asIntBuffer().get(checksums);
    }

    ByteBuffer footer() {
        return Bytes.wrap(footer);
    }

    /** Returns a range of the contents, which may span chunks, as a little-endian buffer at position 0. */
    ByteBuffer read(long offset, int length) throws IOException {
        if (offset < 0 || length < 0 || length > contentBytes - offset) {
            throw corruption(offset, "a field of " + length + " bytes outside the contents");
        }
        // exercise week2/simple-chunk-read
        ByteBuffer out = Bytes.allocate(length);
        while (out.hasRemaining()) {
            long at = offset + out.position();
            byte[] chunk = chunk((int) (at / CHUNK_BYTES));
            int start = (int) (at % CHUNK_BYTES);
            out.put(chunk, start, Math.min(out.remaining(), chunk.length - start));
        }
        return out.flip();
        // exercise ends
    }

    /** Returns a verified chunk. The latest one is cached, because a scan reads many entries from it. */
    private byte[] chunk(int number) throws IOException {
        Chunk chunk = cached;
        if (chunk.number() != number) {
            chunk = new Chunk(number, loadChunk(number));
            cached = chunk;
        }
        return chunk.bytes();
    }

    /** Reads a chunk from the file. Throws {@link #corruption} if its checksum is wrong. */
    private byte[] loadChunk(int number) throws IOException {
        // exercise week2/simple-chunk-read
        long offset = (long) number * CHUNK_BYTES;
        byte[] chunk = Bytes.read(file, offset, (int) Math.min(CHUNK_BYTES, contentBytes - offset));
        if (Bytes.checksum(chunk) != checksums[number]) {
            throw corruption(offset, "a wrong checksum of chunk " + number);
        }
        return chunk;
        // exercise ends
    }

    CorruptionException corruption(long offset, String found) {
        return new CorruptionException(path, offset, "an intact table", found);
    }
}
