package kvstore.compress;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.zip.DataFormatException;

/**
 * The LZ4 block format in plain Java. lz4-java has such an implementation too, but jlink rejects that library, because
 * it has no module descriptor.
 *
 * <p><b>Format.</b> A block is a list of sequences: a token, literal bytes, and a match, which copies earlier output from
 * a 16-bit distance. The token's high four bits count the literals, and its low four bits the match's bytes beyond
 * {@value #MIN_MATCH}. A count of 15 continues in further bytes. The last sequence has no match.
 */
final class JavaLz4 {
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private static final int MIN_MATCH = 4;
    private static final int MAX_DISTANCE = 0xFFFF;
    private static final int LONG_COUNT = 15;
    private static final int HASH_BITS = 12;

    // Other decoders rely on these margins between the last match and the end of the block.
    private static final int MATCH_START_MARGIN = 12;
    private static final int MATCH_END_MARGIN = 5;

    private JavaLz4() {}

    /** Compresses greedily, with a hash table of the last position of each four bytes. Returns the compressed length. */
    static int compress(byte[] source, int offset, int length, byte[] target, int targetOffset) {
        int[] seen = new int[1 << HASH_BITS];
        int end = offset + length;
        int literals = offset;
        int out = targetOffset;
        int at = offset + 1;
        while (at < end - MATCH_START_MARGIN) {
            int word = (int) INTS.get(source, at);
            int slot = (word * 0x9E3779B1) >>> (Integer.SIZE - HASH_BITS);
            int match = offset + seen[slot];
            seen[slot] = at - offset;
            if (at - match > MAX_DISTANCE || (int) INTS.get(source, match) != word) {
                at += 1 + ((at - literals) >>> 6); // speeds up in data that does not compress
                continue;
            }
            while (at > literals && match > offset && source[at - 1] == source[match - 1]) {
                at--;
                match--;
            }
            int limit = end - MATCH_END_MARGIN;
            int mismatch = Arrays.mismatch(source, at, limit, source, match, match + limit - at);
            int matched = mismatch < 0 ? limit - at : mismatch;
            out = putLiterals(source, literals, at - literals, matched - MIN_MATCH, target, out);
            target[out++] = (byte) (at - match);
            target[out++] = (byte) ((at - match) >>> 8);
            out = putLongCount(matched - MIN_MATCH, target, out);
            at += matched;
            literals = at;
        }
        return putLiterals(source, literals, end - literals, 0, target, out) - targetOffset;
    }

    private static int putLiterals(byte[] source, int from, int count, int matchCount, byte[] target, int at) {
        target[at] = (byte) (Math.min(count, LONG_COUNT) << 4 | Math.min(matchCount, LONG_COUNT));
        int start = putLongCount(count, target, at + 1);
        System.arraycopy(source, from, target, start, count);
        return start + count;
    }

    private static int putLongCount(int count, byte[] target, int at) {
        int out = at;
        for (int rest = count - LONG_COUNT; rest >= 0; rest -= 255) {
            target[out++] = (byte) Math.min(rest, 255);
        }
        return out;
    }

    /** Returns the decompressed length. Stays within both ranges, whatever the input. */
    static int decompress(byte[] source, int offset, int length, byte[] target, int targetOffset, int maxLength)
            throws DataFormatException {
        int end = offset + length;
        int targetEnd = targetOffset + maxLength;
        int in = offset;
        int out = targetOffset;
        while (true) {
            require(in < end);
            int token = source[in++] & 0xFF;
            long literals = (long) token >>> 4;
            for (int more = literals == LONG_COUNT ? 255 : 0; more == 255; literals += more) {
                require(in < end);
                more = source[in++] & 0xFF;
            }
            require(literals <= end - in && literals <= targetEnd - out);
            if (literals <= Long.BYTES && end - in >= Long.BYTES && targetEnd - out >= Long.BYTES) {
                LONGS.set(target, out, (long) LONGS.get(source, in)); // later output replaces the excess
            } else {
                System.arraycopy(source, in, target, out, (int) literals);
            }
            in += (int) literals;
            out += (int) literals;
            if (in == end) {
                return out - targetOffset;
            }
            require(end - in >= 2);
            int distance = (source[in] & 0xFF) | (source[in + 1] & 0xFF) << 8;
            in += 2;
            long count = token & LONG_COUNT;
            for (int more = count == LONG_COUNT ? 255 : 0; more == 255; count += more) {
                require(in < end);
                more = source[in++] & 0xFF;
            }
            require(distance > 0 && distance <= out - targetOffset && count + MIN_MATCH <= targetEnd - out);
            out = copyMatch(target, out - distance, out, (int) count + MIN_MATCH, targetEnd);
        }
    }

    private static int copyMatch(byte[] bytes, int from, int to, int count, int limit) {
        if (count <= 2 * Long.BYTES && to - from >= Long.BYTES && limit - to >= 2 * Long.BYTES) {
            LONGS.set(bytes, to, (long) LONGS.get(bytes, from));
            LONGS.set(bytes, to + Long.BYTES, (long) LONGS.get(bytes, from + Long.BYTES));
            return to + count;
        }
        // A match that overlaps its own output repeats a pattern, so each step may copy twice as much as the last.
        int at = to;
        while (at < to + count) {
            int step = Math.min(at - from, to + count - at);
            System.arraycopy(bytes, from, bytes, at, step);
            at += step;
        }
        return at;
    }

    private static void require(boolean valid) throws DataFormatException {
        if (!valid) {
            throw new DataFormatException("an LZ4 sequence reaches outside its block");
        }
    }
}
