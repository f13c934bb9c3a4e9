package kvstore.simple.leveled;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import kvstore.simple.Bytes;
import kvstore.simple.KeyValue;

/**
 * The unit of compression and of reading: neighbouring entries in one zlib stream. Each is encoded as in week 2.
 *
 * <pre>
 * [key length u32][key][value length u32][value]      a tombstone has length -1 and no value
 * </pre>
 */
@SuppressWarnings("ByteBufferBackingArray") // the buffers of Bytes wrap whole arrays
final class Block {
    /** The total {@link KeyValue#size} at which a block ends. */
    static final int BYTES = 4096;

    private static final int TOMBSTONE = -1;

    private Block() {}

    /** An entry of the sparse index: the greatest key of a block, and the block's place. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Pointer(byte[] lastKey, Section section) {}

    /** Returns the compressed entries. */
    static byte[] encode(List<KeyValue> entries) throws IOException {
        ByteBuffer out = Bytes.allocate(entries.stream()
                .mapToInt(entry -> 2 * Integer.BYTES + entry.size())
                .sum());
        for (KeyValue entry : entries) {
            out.putInt(entry.key().length).put(entry.key());
            if (entry.value() == null) {
                out.putInt(TOMBSTONE);
            } else {
                out.putInt(entry.value().length).put(entry.value());
            }
        }
        return compress(out.array());
    }

    /** The inverse of {@link #encode}, for bytes whose checksum has been verified. */
    static List<KeyValue> decode(byte[] block) throws IOException {
        List<KeyValue> entries = new ArrayList<>();
        ByteBuffer in = Bytes.wrap(decompress(block));
        while (in.hasRemaining()) {
            byte[] key = Bytes.take(in, in.getInt());
            int length = in.getInt();
            entries.add(new KeyValue(key, length == TOMBSTONE ? null : Bytes.take(in, length)));
        }
        return entries;
    }

    /** Returns one complete zlib stream. It is longer than {@code bytes} if they have no repetitions. */
    static byte[] compress(byte[] bytes) throws IOException {
        // exercise week3/simple-deflate
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (Deflater deflater = new Deflater(Deflater.BEST_SPEED);
                OutputStream out = new DeflaterOutputStream(compressed, deflater, BYTES)) {
            out.write(bytes);
        }
        return compressed.toByteArray();
        // exercise ends
    }

    /** The inverse of {@link #compress}. Throws an {@link IOException} if the stream is incomplete. */
    static byte[] decompress(byte[] compressed) throws IOException {
        // exercise week3/simple-deflate
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(compressed))) {
            return in.readAllBytes();
        }
        // exercise ends
    }
}
