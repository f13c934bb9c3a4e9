package kvstore.sstable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kvstore.codec.LittleEndian;

/**
 * Builds the encoded index block of a table in memory. The bytes are kept in a list of arrays, so the block grows
 * without copying and can exceed the maximum array size.
 */
final class IndexBlock {
    private static final int PIECE_BYTES = 256 << 10;

    private final List<byte[]> full = new ArrayList<>();
    private final byte[] number = new byte[Long.BYTES];
    private byte[] piece = new byte[PIECE_BYTES];
    private int filled;

    void add(byte[] key, int offset, int length, long dataOffset) {
        LittleEndian.putInt(number, 0, length);
        append(number, 0, SsTableFormat.LENGTH_BYTES);
        append(key, offset, length);
        LittleEndian.putLong(number, 0, dataOffset);
        append(number, 0, SsTableFormat.OFFSET_BYTES);
    }

    void writeTo(ChunkWriter out) throws IOException {
        for (byte[] bytes : full) {
            out.write(bytes, 0, bytes.length);
        }
        out.write(piece, 0, filled);
    }

    private void append(byte[] bytes, int offset, int length) {
        for (int done = 0; done < length; ) {
            if (filled == piece.length) {
                full.add(piece);
                piece = new byte[PIECE_BYTES];
                filled = 0;
            }
            int part = Math.min(length - done, piece.length - filled);
            System.arraycopy(bytes, offset + done, piece, filled, part);
            filled += part;
            done += part;
        }
    }
}
