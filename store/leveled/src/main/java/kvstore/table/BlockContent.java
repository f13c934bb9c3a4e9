package kvstore.table;

import java.nio.file.Path;
import kvstore.CorruptionException;
import kvstore.Limits;
import kvstore.codec.LittleEndian;

/** Accessors for the layout of an uncompressed block, which may start at any offset in an array. */
final class BlockContent {
    private static final int LINE_BYTES = 64;
    private static final int FETCHED_BYTES = 6 * LINE_BYTES;
    private static final long UNLIKELY = 0x6B76_5F6E_6576_6572L;

    private BlockContent() {}

    /**
     * Software prefetch: reads eight bytes from each cache line that typically holds the restart heads and keys. The
     * values are irrelevant. The reads make the CPU load these lines in parallel, instead of one at a time during the
     * search. For a block that is not in the CPU caches, this cuts search time by a third.
     */
    static void fetch(byte[] bytes, int start, int end) {
        if (end - start < FETCHED_BYTES) {
            return;
        }
        long beginnings = LittleEndian.getLong(bytes, start + LINE_BYTES)
                ^ LittleEndian.getLong(bytes, start + 2 * LINE_BYTES)
                ^ LittleEndian.getLong(bytes, start + 3 * LINE_BYTES)
                ^ LittleEndian.getLong(bytes, start + 4 * LINE_BYTES)
                ^ LittleEndian.getLong(bytes, start + 5 * LINE_BYTES);
        if (beginnings == UNLIKELY) {
            Thread.onSpinWait(); // harmless; keeps the JIT from eliminating the loads
        }
    }

    static int entries(byte[] bytes, int start) {
        return LittleEndian.getInt(bytes, start + TableFormat.BLOCK_ENTRIES);
    }

    static int restarts(byte[] bytes, int start) {
        return LittleEndian.getInt(bytes, start + TableFormat.BLOCK_RESTARTS);
    }

    /** Returns the length of the prefix shared by all keys in the block. */
    static int common(byte[] bytes, int start) {
        return LittleEndian.getInt(bytes, start + TableFormat.BLOCK_COMMON);
    }

    /** Returns the offset of the key section. */
    static int keysStart(int start, int restarts) {
        return start + TableFormat.BLOCK_HEADS + restarts * TableFormat.RESTART_BYTES;
    }

    /** Returns the offset at which the keys end and the values start. */
    static int keysEnd(byte[] bytes, int start, int restarts) {
        return keysStart(start, restarts) + LittleEndian.getInt(bytes, start + TableFormat.BLOCK_KEYS_BYTES);
    }

    /** Returns the offset of a restart point's entry, relative to the key section. */
    static int keyStart(byte[] bytes, int start, int restarts, int restart) {
        return LittleEndian.getInt(bytes, startsAt(start, restarts, restart));
    }

    /** Returns the offset of a restart point's value, relative to the value section. */
    static int valueStart(byte[] bytes, int start, int restarts, int restart) {
        return LittleEndian.getInt(bytes, startsAt(start, restarts, restart) + Integer.BYTES);
    }

    private static int startsAt(int start, int restarts, int restart) {
        return start + TableFormat.BLOCK_HEADS + restarts * TableFormat.HEAD_BYTES + restart * TableFormat.START_BYTES;
    }

    /**
     * Validates what a search relies on: that all sections lie within the block. Individual entries are validated when
     * they are decoded.
     *
     * @param offset the file offset of the block
     */
    static void check(Path path, long offset, byte[] bytes, int start, int end) throws CorruptionException {
        int length = end - start;
        if (length < TableFormat.MIN_CONTENT_BYTES) {
            throw new CorruptionException(
                    path,
                    offset,
                    "a content of at least " + TableFormat.MIN_CONTENT_BYTES + " bytes",
                    length + " bytes");
        }
        int entries = entries(bytes, start);
        int restarts = restarts(bytes, start);
        int keysBytes = LittleEndian.getInt(bytes, start + TableFormat.BLOCK_KEYS_BYTES);
        long room = (long) length - TableFormat.BLOCK_HEADS;
        boolean fits = restarts > 0
                && restarts <= room / TableFormat.RESTART_BYTES
                && keysBytes >= 0
                && keysBytes <= room - (long) restarts * TableFormat.RESTART_BYTES
                && entries >= restarts
                && entries <= keysBytes / TableFormat.MIN_KEY_ENTRY_BYTES;
        if (!fits) {
            throw new CorruptionException(
                    path,
                    offset,
                    "entries, restarts and keys that have room in " + length + " bytes",
                    Integer.toUnsignedString(entries) + " entries, " + Integer.toUnsignedString(restarts)
                            + " restarts, " + Integer.toUnsignedString(keysBytes) + " bytes of keys");
        }
        checkStarts(path, offset, bytes, start, end);
    }

    private static void checkStarts(Path path, long offset, byte[] bytes, int start, int end)
            throws CorruptionException {
        int restarts = restarts(bytes, start);
        int keysBytes = keysEnd(bytes, start, restarts) - keysStart(start, restarts);
        int valuesBytes = end - keysStart(start, restarts) - keysBytes;
        int key = 0;
        int value = 0;
        for (int i = 0; i < restarts; i++) {
            int nextKey = keyStart(bytes, start, restarts, i);
            int nextValue = valueStart(bytes, start, restarts, i);
            boolean right = i == 0
                    ? nextKey == 0 && nextValue == 0
                    : nextKey > key && nextKey < keysBytes && nextValue >= value && nextValue <= valuesBytes;
            if (!right) {
                throw new CorruptionException(
                        path,
                        offset + startsAt(start, restarts, i) - start,
                        "the place of a restart after the one before",
                        "key " + Integer.toUnsignedString(nextKey) + ", value " + Integer.toUnsignedString(nextValue));
            }
            key = nextKey;
            value = nextValue;
        }
        int common = common(bytes, start);
        if (common < 0 || common > Limits.MAX_KEY_BYTES) {
            throw new CorruptionException(
                    path,
                    offset + TableFormat.BLOCK_COMMON,
                    "at most " + Limits.MAX_KEY_BYTES + " bytes that keys have in common",
                    Integer.toUnsignedString(common));
        }
    }
}
