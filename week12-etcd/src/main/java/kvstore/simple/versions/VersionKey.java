package kvstore.simple.versions;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;

/**
 * An order-preserving encoding of a client's key and a revision as one key of the engine. The engine then sorts the
 * versions by key, and the versions of each key from the newest to the oldest. No other class depends on the bytes.
 */
final class VersionKey {
    private VersionKey() {}

    /** Encodes any key, including the empty one, and a revision from 0 to {@link Long#MAX_VALUE}. */
    static byte[] encode(byte[] key, long revision) {
        // exercise week12/simple-version-key
        // The key ends with 00 00, and each 00 in it becomes 00 FF. So its end sorts before any continuation.
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (byte b : key) {
            out.write(b);
            if (b == 0) {
                out.write(0xFF);
            }
        }
        out.writeBytes(new byte[] {0, 0});
        out.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(~revision).array()); // inverted: newest first
        return out.toByteArray();
        // exercise ends
    }

    /** Returns the key that was passed to {@link #encode}. */
    static byte[] keyOf(byte[] encoded) {
        // exercise week12/simple-version-key
        ByteArrayOutputStream key = new ByteArrayOutputStream();
        int end = encoded.length - Long.BYTES - 2;
        for (int i = 0; i < end; i += encoded[i] == 0 ? 2 : 1) {
            key.write(encoded[i]);
        }
        return key.toByteArray();
        // exercise ends
    }

    /** Returns the revision that was passed to {@link #encode}. */
    static long revisionOf(byte[] encoded) {
        // exercise week12/simple-version-key
        return ~ByteBuffer.wrap(encoded).getLong(encoded.length - Long.BYTES);
        // exercise ends
    }
}
