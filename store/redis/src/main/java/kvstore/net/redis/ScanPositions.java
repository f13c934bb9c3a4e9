package kvstore.net.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Maps {@code SCAN} cursors to resume keys. A Redis cursor is a number, and any connection may continue the scan. The
 * cursor is a hash of the key, so another server, or this one after a restart, can find the key by scanning. An LRU
 * cache of recent cursors avoids that scan. Thread-safe.
 */
final class ScanPositions {
    private static final int MAX = 10_000;
    private static final int MAX_BYTES = 16 << 20;

    private static final long HASH_BEGIN = 0xCBF29CE484222325L;
    private static final long HASH_FACTOR = 0x100000001B3L;

    /** Some clients store a cursor as a double, which has this many bits of precision. */
    private static final int BITS = 53;

    private final Map<Long, ByteString> keys = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;

    static long parse(ByteString cursor) {
        try {
            return Long.parseUnsignedLong(cursor.toString(ISO_8859_1));
        } catch (NumberFormatException e) {
            throw new CommandException("ERR invalid cursor");
        }
    }

    /**
     * Returns the cursor for a key: its folded FNV-1a hash, never 0. It must be the same on all servers and in future
     * versions.
     */
    static long number(byte[] key) {
        long hash = HASH_BEGIN;
        for (byte b : key) {
            hash = (hash ^ (b & 0xFF)) * HASH_FACTOR;
        }
        return Math.max(1, (hash ^ hash >>> BITS) & ((1L << BITS) - 1));
    }

    /** Returns and caches the cursor for a scan that resumes at this key. */
    synchronized long at(byte[] key) {
        long number = number(key);
        ByteString next = ByteString.copyFrom(key);
        ByteString other = keys.get(number);
        if (other != null && ByteString.unsignedLexicographicalComparator().compare(other, next) < 0) {
            next = other; // Hash collision: keep the smaller key, so a scan may repeat keys but never skips any.
        }
        keys.put(number, next);
        bytes += next.size() - (other == null ? 0 : other.size());
        var oldest = keys.entrySet().iterator();
        while (keys.size() > MAX || bytes > MAX_BYTES) {
            bytes -= oldest.next().getValue().size();
            oldest.remove();
        }
        return number;
    }

    /** Returns the resume key of a cursor, or {@code null} if it is not cached. */
    synchronized @Nullable ByteString key(long position) {
        return keys.get(position);
    }
}
