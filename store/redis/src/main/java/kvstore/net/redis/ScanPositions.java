package kvstore.net.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Maps {@code SCAN} cursors to resume keys. A Redis cursor is a number, and any connection may continue the scan. The
 * cursor is a hash of the key, so another server, or this one after a restart, can find the key by scanning. A cache of
 * recent cursors avoids that scan.
 *
 * <p>Each page uses one cursor and creates another. Used cursors are evicted first, so only the number of unfinished
 * scans counts, not their length. They are kept until then, because a client may retry a page. Thread-safe.
 */
final class ScanPositions {
    private static final int MAX = 10_000;
    private static final int MAX_BYTES = 16 << 20;

    private static final long HASH_BEGIN = 0xCBF29CE484222325L;
    private static final long HASH_FACTOR = 0x100000001B3L;

    /** Some clients store a cursor as a double, which has this many bits of precision. */
    private static final int BITS = 53;

    private final SequencedMap<Long, Position> open = new LinkedHashMap<>();
    private final SequencedMap<Long, Position> used = new LinkedHashMap<>();
    private long bytes;

    /** @param scans how many scans have received the cursor and not used it yet; they share the cursor of a key */
    private record Position(ByteString key, int scans) {}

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
        Position other = remove(number);
        if (other != null && ByteString.unsignedLexicographicalComparator().compare(other.key, next) < 0) {
            next = other.key; // Hash collision: keep the smaller key, so a scan may repeat keys but never skips any.
        }
        put(number, new Position(next, other == null ? 1 : other.scans + 1));
        while (open.size() + used.size() > MAX || bytes > MAX_BYTES) {
            bytes -= (used.isEmpty() ? open : used)
                    .pollFirstEntry()
                    .getValue()
                    .key
                    .size();
        }
        return number;
    }

    /** Returns the resume key of a cursor, or {@code null} if it is not cached. */
    synchronized @Nullable ByteString key(long number) {
        Position position = open.getOrDefault(number, used.get(number));
        return position == null ? null : position.key;
    }

    /** Records that a scan has received the page at a cursor. */
    synchronized void passed(long number) {
        Position position = remove(number);
        if (position != null) {
            put(number, new Position(position.key, Math.max(0, position.scans - 1)));
        }
    }

    private @Nullable Position remove(long number) {
        Position position = (open.containsKey(number) ? open : used).remove(number);
        bytes -= position == null ? 0 : position.key.size();
        return position;
    }

    private void put(long number, Position position) {
        (position.scans > 0 ? open : used).put(number, position);
        bytes += position.key.size();
    }
}
