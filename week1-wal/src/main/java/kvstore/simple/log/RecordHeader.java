package kvstore.simple.log;

import java.nio.ByteBuffer;
import java.util.Arrays;
import kvstore.simple.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The 32 bytes before each payload.
 *
 * <pre>
 * [header checksum u32][payload checksum u32][payload length u32][count u32][sequence u64][synced_to u64]
 * </pre>
 *
 * @param count the number of operations in the payload
 * @param sequence the sequence number of the first operation
 * @param syncedTo the sequence number of the last operation that was durable when this record was written
 */
@SuppressWarnings("ByteBufferBackingArray") // the buffers of Bytes wrap whole arrays
record RecordHeader(int payloadChecksum, int payloadLength, int count, long sequence, long syncedTo) {
    static final int BYTES = 32;

    /** Returns the header of a record that starts at {@code offset} in the given log. */
    byte[] encode(long logNumber, long offset) {
        // exercise week1/simple-header
        ByteBuffer out = Bytes.allocate(BYTES).position(Integer.BYTES);
        out.putInt(payloadChecksum).putInt(payloadLength).putInt(count);
        out.putLong(sequence).putLong(syncedTo);
        return out.putInt(0, checksum(out.array(), logNumber, offset)).array();
        // exercise ends
    }

    /** Decodes 32 bytes that were read at {@code offset}. Returns {@code null} if the header checksum is wrong. */
    static @Nullable RecordHeader decode(byte[] header, long logNumber, long offset) {
        // exercise week1/simple-header
        ByteBuffer in = Bytes.wrap(header);
        if (in.getInt() != checksum(header, logNumber, offset)) {
            return null;
        }
        return new RecordHeader(in.getInt(), in.getInt(), in.getInt(), in.getLong(), in.getLong());
        // exercise ends
    }

    /**
     * Returns the checksum of bytes 4 to 31, followed by the log number and the offset as u64. A record from another
     * log or another offset is therefore invalid.
     */
    private static int checksum(byte[] header, long logNumber, long offset) {
        // exercise week1/simple-header
        ByteBuffer place = Bytes.allocate(2 * Long.BYTES).putLong(logNumber).putLong(offset);
        return Bytes.checksum(Arrays.copyOfRange(header, Integer.BYTES, BYTES), place.array());
        // exercise ends
    }
}
