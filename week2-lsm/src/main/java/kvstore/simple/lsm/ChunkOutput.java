package kvstore.simple.lsm;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import kvstore.io.AppendFile;
import kvstore.simple.Bytes;

/**
 * Writes a file whose contents have one checksum for each chunk of 4 KiB, so that a reader can verify a small part.
 *
 * <pre>
 * contents   any bytes; the last chunk may be shorter, but is never empty
 * checksums  [checksum u32] for each chunk
 * tail       [4096 u32][checksum u32 of the checksums, the 4096 and the footer][footer, 16 bytes]
 * </pre>
 */
@SuppressWarnings("ByteBufferBackingArray") // the buffers of Bytes wrap whole arrays
final class ChunkOutput {
    static final int CHUNK_BYTES = 4096;
    static final int FOOTER_BYTES = 16;

    private final AppendFile file;

    /** The contents that are not in the file yet. */
    private final ByteBuffer chunk = Bytes.allocate(CHUNK_BYTES);

    private final List<Integer> checksums = new ArrayList<>();

    ChunkOutput(AppendFile file) {
        this.file = file;
    }

    /** Returns the offset at which the next {@link #write} starts. */
    long position() {
        return file.size() + chunk.position();
    }

    /** Adds contents of any length. */
    void write(byte[] bytes) throws IOException {
        // exercise week2/simple-chunk-write
        int done = 0;
        while (done < bytes.length) {
            int length = Math.min(chunk.remaining(), bytes.length - done);
            chunk.put(bytes, done, length);
            done += length;
            if (!chunk.hasRemaining()) {
                writeChunk();
            }
        }
        // exercise ends
    }

    /** Appends the buffered bytes to the file, records their checksum, and clears the buffer. */
    private void writeChunk() throws IOException {
        // exercise week2/simple-chunk-write
        byte[] bytes = Arrays.copyOf(chunk.array(), chunk.position());
        Bytes.append(file, bytes);
        checksums.add(Bytes.checksum(bytes));
        chunk.clear();
        // exercise ends
    }

    /** Writes the last chunk, the checksums and the tail. The caller fsyncs and closes the file. */
    void finish(byte[] footer) throws IOException {
        // exercise week2/simple-chunk-write
        if (chunk.position() > 0) {
            writeChunk();
        }
        ByteBuffer block = Bytes.allocate((checksums.size() + 1) * Integer.BYTES);
        checksums.forEach(block::putInt);
        Bytes.append(file, block.putInt(CHUNK_BYTES).array());
        ByteBuffer end = Bytes.allocate(Integer.BYTES + FOOTER_BYTES);
        end.putInt(Bytes.checksum(block.array(), footer)).put(footer);
        Bytes.append(file, end.array());
        // exercise ends
    }
}
