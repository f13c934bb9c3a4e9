package kvstore.simple.leveled;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import org.jspecify.annotations.Nullable;

/**
 * The unit of compression, reading and caching: neighbouring entries, each encoded as in week 2. A block in memory keeps
 * these bytes, and the offset of each entry. A search compares keys in place, and creates an object only for its result.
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

    /** The approximate heap size of a block and its two arrays, without their contents. */
    private static final int OVERHEAD_BYTES = 64;

    private final byte[] bytes;

    /** The offset of each entry's key, which follows its length. */
    private final int[] keyOffsets;

    /** @param bytes the result of {@link #encode}, whose checksum has been verified */
    Block(byte[] bytes) {
        this.bytes = bytes;
        IntStream.Builder offsets = IntStream.builder();
        for (int at = 0; at < bytes.length; ) {
            offsets.add(at + Integer.BYTES);
            at += Integer.BYTES + intAt(at);
            at += Integer.BYTES + Math.max(0, intAt(at));
        }
        keyOffsets = offsets.build().toArray();
    }

    /** An entry of the sparse index: the greatest key of a block, and the block's place. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Pointer(byte[] lastKey, Section section) {}

    static byte[] encode(List<KeyValue> entries) {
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
        return out.array();
    }

    /** Returns the key's entry, which may be a tombstone, or {@code null} if there is none. */
    @Nullable
    KeyValue get(byte[] key) {
        int position = positionOf(key);
        return position < keyOffsets.length && compareAt(position, key) == 0 ? entryAt(position) : null;
    }

    /** Iterates over the entries whose key is at least {@code from}, including tombstones. */
    EntryIterator scan(byte[] from) {
        return new EntryIterator() {
            private int position = positionOf(from);

            @Override
            public @Nullable KeyValue next() {
                return position < keyOffsets.length ? entryAt(position++) : null;
            }
        };
    }

    /** Returns the position of the first entry whose key is at least {@code key}, by binary search. */
    private int positionOf(byte[] key) {
        int low = 0;
        int high = keyOffsets.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (compareAt(middle, key) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private int compareAt(int position, byte[] key) {
        int start = keyOffsets[position];
        return Arrays.compareUnsigned(bytes, start, start + intAt(start - Integer.BYTES), key, 0, key.length);
    }

    private KeyValue entryAt(int position) {
        int keyStart = keyOffsets[position];
        int keyEnd = keyStart + intAt(keyStart - Integer.BYTES);
        int valueStart = keyEnd + Integer.BYTES;
        int length = intAt(keyEnd);
        return new KeyValue(
                Arrays.copyOfRange(bytes, keyStart, keyEnd),
                length == TOMBSTONE ? null : Arrays.copyOfRange(bytes, valueStart, valueStart + length));
    }

    /** Reads a little-endian integer. A {@link ByteBuffer} would be one more object for each comparison. */
    private int intAt(int offset) {
        return (bytes[offset] & 0xFF)
                | (bytes[offset + 1] & 0xFF) << 8
                | (bytes[offset + 2] & 0xFF) << 16
                | bytes[offset + 3] << 24;
    }

    /** Returns the approximate heap size of this block. */
    long heapBytes() {
        return OVERHEAD_BYTES + bytes.length + (long) Integer.BYTES * keyOffsets.length;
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
