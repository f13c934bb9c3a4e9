package kvstore.simple.log;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import kvstore.codec.Varint;
import kvstore.simple.Bytes;
import kvstore.simple.KeyValue;

/**
 * The payload of a log record: the operations of one batch, one after the other.
 *
 * <pre>
 * put     [1 u8][key length varint][key][value length varint][value]
 * delete  [2 u8][key length varint][key]
 * </pre>
 */
@SuppressWarnings("ByteBufferBackingArray") // the buffers of Bytes wrap whole arrays
final class Payload {
    private static final byte PUT = 1;
    private static final byte DELETE = 2;

    private Payload() {}

    static byte[] encode(List<KeyValue> batch) {
        // exercise week1/simple-payload
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (KeyValue entry : batch) {
            out.write(entry.isTombstone() ? DELETE : PUT);
            writeField(out, entry.key());
            if (entry.value() != null) {
                writeField(out, entry.value());
            }
        }
        return out.toByteArray();
        // exercise ends
    }

    /** @throws IllegalArgumentException if an operation is incomplete or of an unknown kind */
    static List<KeyValue> decode(byte[] payload) {
        // exercise week1/simple-payload
        List<KeyValue> batch = new ArrayList<>();
        ByteBuffer in = Bytes.wrap(payload);
        while (in.hasRemaining()) {
            byte kind = in.get();
            if (kind != PUT && kind != DELETE) {
                throw new IllegalArgumentException("an operation of kind " + kind);
            }
            byte[] key = readField(in);
            batch.add(new KeyValue(key, kind == PUT ? readField(in) : null));
        }
        return batch;
        // exercise ends
    }

    /** Writes the length of a key or a value as a varint, and then its bytes. */
    private static void writeField(ByteArrayOutputStream out, byte[] field) {
        byte[] length = new byte[Varint.MAX_BYTES];
        out.write(length, 0, Varint.put(length, 0, field.length));
        out.writeBytes(field);
    }

    /** The inverse of {@link #writeField}. Throws {@link IllegalArgumentException} if the field is incomplete. */
    private static byte[] readField(ByteBuffer in) {
        int length = Varint.get(in.array(), in.position(), in.limit());
        if (length < 0 || length > in.remaining() - Varint.size(length)) {
            throw new IllegalArgumentException("an incomplete operation");
        }
        in.position(in.position() + Varint.size(length));
        return Bytes.take(in, length);
    }
}
