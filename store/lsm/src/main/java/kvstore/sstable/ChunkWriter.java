package kvstore.sstable;

import java.io.IOException;
import java.util.Arrays;
import kvstore.codec.Crc32c;
import kvstore.codec.LittleEndian;
import kvstore.io.AppendFile;

/**
 * A buffered writer that computes the checksum of each chunk. The buffer holds whole chunks and is written only when
 * full, so a chunk never spans two writes.
 */
final class ChunkWriter {
    private static final int FIRST_BUFFER_BYTES = 16 * SsTableFormat.CHUNK_BYTES;

    /** The size of a huge page; see {@link AppendFile#LARGE_PIECE_BYTES}. */
    private static final int BUFFER_BYTES = AppendFile.LARGE_PIECE_BYTES;

    private final AppendFile file;
    private final Crc32c crc = new Crc32c();
    private byte[] buffer = new byte[FIRST_BUFFER_BYTES];
    private int filled;

    /** The fill level at which the buffer is written. */
    private int limit = FIRST_BUFFER_BYTES;

    private int[] checksums = new int[64];
    private int chunks;

    ChunkWriter(AppendFile file) {
        this.file = file;
    }

    /** Returns the file offset of the next byte. */
    long position() {
        return file.size() + filled;
    }

    void write(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            int part = Math.min(length - done, limit - filled);
            System.arraycopy(bytes, offset + done, buffer, filled, part);
            filled += part;
            done += part;
            if (filled == limit) {
                flush();
                beginLargePiece();
            }
        }
    }

    /**
     * Switches to the large buffer if memory allows, and aligns the end of each later write to a multiple of its size.
     */
    private void beginLargePiece() {
        if (buffer.length < BUFFER_BYTES) {
            try {
                buffer = new byte[BUFFER_BYTES];
            } catch (OutOfMemoryError e) {
                return; // the small buffer works too
            }
        }
        limit = BUFFER_BYTES - (int) (file.size() % BUFFER_BYTES);
    }

    /** Writes the buffered bytes, the checksum block and the footer. */
    void finish(Footer footer) throws IOException {
        flush();
        int end = chunks * SsTableFormat.CHECKSUM_BYTES;
        byte[] block = new byte[end + SsTableFormat.TAIL_BYTES];
        for (int i = 0; i < chunks; i++) {
            LittleEndian.putInt(block, i * SsTableFormat.CHECKSUM_BYTES, checksums[i]);
        }
        LittleEndian.putInt(block, end + SsTableFormat.TAIL_CHUNK_SIZE, SsTableFormat.CHUNK_BYTES);
        footer.encode(block, end + SsTableFormat.TAIL_FOOTER);
        int checksum = crc.of(
                block,
                0,
                end + SsTableFormat.TAIL_CHECKSUM,
                block,
                end + SsTableFormat.TAIL_FOOTER,
                SsTableFormat.FOOTER_BYTES);
        LittleEndian.putInt(block, end + SsTableFormat.TAIL_CHECKSUM, checksum);
        file.append(block, 0, block.length);
    }

    private void flush() throws IOException {
        for (int at = 0; at < filled; at += SsTableFormat.CHUNK_BYTES) {
            if (chunks == checksums.length) {
                checksums = Arrays.copyOf(checksums, 2 * chunks);
            }
            checksums[chunks++] = crc.of(buffer, at, Math.min(SsTableFormat.CHUNK_BYTES, filled - at));
        }
        if (filled > 0) {
            file.append(buffer, 0, filled);
        }
        filled = 0;
    }
}
