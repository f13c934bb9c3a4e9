package kvstore.sorted;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Encodes eight bytes of a key as a {@code long} whose unsigned order matches the byte order. Missing bytes count as
 * zeros. Keys with different prefixes are ordered like their prefixes; keys with equal prefixes may still differ.
 */
public final class KeyPrefix {
    private static final VarHandle BIG_ENDIAN =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private KeyPrefix() {}

    /**
     * Returns the prefix of up to eight bytes, starting at the offset.
     *
     * @param length the number of bytes available; zero or negative means none, and bytes beyond eight are ignored
     */
    public static long of(byte[] key, int offset, int length) {
        if (length >= Long.BYTES) {
            return (long) BIG_ENDIAN.get(key, offset);
        }
        if (length > 0 && offset + length >= Long.BYTES) { // the word that ends with these bytes
            return (long) BIG_ENDIAN.get(key, offset + length - Long.BYTES) << (Byte.SIZE * (Long.BYTES - length));
        }
        long number = 0;
        for (int i = 0; i < length; i++) {
            number |= (key[offset + i] & 0xFFL) << (56 - 8 * i);
        }
        return number;
    }
}
