package kvstore.memtable;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Packs keys into big-endian ints ("words"), four bytes each, padding the last with zeros.
 *
 * <p>Unsigned comparison of the words then compares four key bytes at a time. Padding makes two keys look equal only if
 * one is the other plus trailing zeros ("a" and "a\0"), in which case the longer key is greater.
 */
final class KeyWords {
    private static final VarHandle BIG_ENDIAN = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    private KeyWords() {}

    /** Returns the number of words needed for a key of this length. */
    static int count(int keyLength) {
        return (keyLength + 3) >>> 2;
    }

    static void pack(byte[] key, int offset, int length, int[] words, int at) {
        int whole = length >>> 2;
        for (int i = 0; i < whole; i++) {
            words[at + i] = (int) BIG_ENDIAN.get(key, offset + 4 * i);
        }
        if ((length & 3) != 0) {
            words[at + whole] = tail(key, offset, length);
        }
    }

    /** The inverse of {@link #pack}. The byte array must have space for all words, including their padding. */
    static void unpack(int[] words, int at, int count, byte[] bytes) {
        for (int i = 0; i < count; i++) {
            BIG_ENDIAN.set(bytes, 4 * i, words[at + i]);
        }
    }

    /** Compares an unpacked key with a packed key, with the sign convention of a comparator. */
    static int compare(byte[] key, int offset, int length, int[] words, int at, int wordsLength) {
        int whole = length >>> 2;
        int count = count(wordsLength);
        int common = Math.min(whole, count);
        for (int i = 0; i < common; i++) {
            int left = (int) BIG_ENDIAN.get(key, offset + 4 * i);
            int right = words[at + i];
            if (left != right) {
                return Integer.compareUnsigned(left, right);
            }
        }
        if (whole < count && (length & 3) != 0) {
            int left = tail(key, offset, length);
            int right = words[at + whole];
            if (left != right) {
                return Integer.compareUnsigned(left, right);
            }
        }
        return length - wordsLength;
    }

    /** Returns the length of the common prefix of two packed keys, of which the shorter has this many bytes. */
    static int commonBytes(int[] left, int leftAt, int[] right, int rightAt, int length) {
        int count = count(length);
        int word = Arrays.mismatch(left, leftAt, leftAt + count, right, rightAt, rightAt + count);
        if (word < 0) {
            return length;
        }
        int equalBits = Integer.numberOfLeadingZeros(left[leftAt + word] ^ right[rightAt + word]);
        return Math.min(length, 4 * word + equalBits / Byte.SIZE);
    }

    /** Returns four bytes of a packed key from an offset on, padded with zeros. */
    static int slice(int[] words, int at, int length, int offset) {
        int first = offset >>> 2;
        int count = count(length);
        long upper = first < count ? words[at + first] : 0;
        long lower = first + 1 < count ? Integer.toUnsignedLong(words[at + first + 1]) : 0;
        return (int) ((upper << Integer.SIZE | lower) >>> (Integer.SIZE - Byte.SIZE * (offset & 3)));
    }

    /** Packs the last one to three bytes of a key whose length is not a multiple of four. */
    private static int tail(byte[] key, int offset, int length) {
        int bytes = length & 3;
        if (length > 4) {
            // Read the last four bytes at once, and shift out those of the previous word.
            return (int) BIG_ENDIAN.get(key, offset + length - 4) << (32 - 8 * bytes);
        }
        int word = 0;
        for (int i = 0; i < bytes; i++) {
            word |= (key[offset + i] & 0xFF) << (24 - 8 * i);
        }
        return word;
    }
}
