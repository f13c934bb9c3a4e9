package kvstore.simple;

import java.util.Arrays;
import kvstore.codec.Printable;
import org.jspecify.annotations.Nullable;

/**
 * A put or a delete of one key. The arrays are shared, so they must not be modified.
 *
 * @param value {@code null} for a delete, which is called a tombstone; an empty array is an ordinary value
 */
@SuppressWarnings("ArrayRecordComponent") // equals and hashCode compare the contents
public record KeyValue(byte[] key, byte @Nullable [] value) {
    private static final int MAX_SHOWN_BYTES = 24;

    public boolean isTombstone() {
        return value == null;
    }

    /** Returns the length of the key plus that of the value. */
    public int size() {
        return key.length + (value == null ? 0 : value.length);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KeyValue that && Arrays.equals(key, that.key) && Arrays.equals(value, that.value);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(key) + Arrays.hashCode(value);
    }

    @Override
    public String toString() {
        return shown(key) + (value == null ? " deleted" : "=" + shown(value));
    }

    /** Abbreviates long arrays, so that a failed test can print both the expected and the actual entry. */
    private static String shown(byte[] bytes) {
        if (bytes.length <= MAX_SHOWN_BYTES) {
            return Printable.of(bytes);
        }
        String checksum = Integer.toHexString(Bytes.checksum(bytes));
        return Printable.of(bytes, 0, MAX_SHOWN_BYTES) + "... (" + bytes.length + " bytes, checksum " + checksum + ")";
    }
}
