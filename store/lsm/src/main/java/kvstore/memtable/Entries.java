package kvstore.memtable;

/**
 * The layout of a memtable's entries in an {@link IntArena}. An entry is a key with its {@link Versions}:
 *
 * <pre>
 *  0      the key's length in bytes
 * +1 ...  the key (see KeyWords)
 * then    the link to the newest version
 * then    the first version
 * </pre>
 *
 * <p>The first version follows the key, so that a get of a key that was written once finds both in one cache miss.
 */
final class Entries {
    /** Stands for no entry, and for an open bound. */
    static final int NONE = 0;

    private static final int KEY = 1;

    private final IntArena arena;
    private final Versions versions;

    Entries(IntArena arena) {
        this.arena = arena;
        this.versions = new Versions(arena);
    }

    Versions versions() {
        return versions;
    }

    /** Allocates an entry with its first version. */
    int create(long sequence, byte[] key, int keyOffset, int keyLength, int value) {
        int link = KEY + KeyWords.count(keyLength);
        int entry = arena.allocate(link + 1 + Versions.SIZE);
        int[] chunk = arena.chunk(entry);
        int at = IntArena.index(chunk, entry);
        chunk[at] = keyLength;
        KeyWords.pack(key, keyOffset, keyLength, chunk, at + KEY);
        chunk[at + link] = entry + link + 1;
        Versions.write(chunk, at + link + 1, sequence, value);
        return entry;
    }

    void addVersion(int entry, long sequence, int value) {
        versions.insert(entry + KEY + KeyWords.count(keyLength(entry)), sequence, value);
    }

    /** Returns the entry's newest version at or below the sequence number, or 0. */
    int newest(int entry, long sequence) {
        return versions.atOrBelow(newest(entry), sequence);
    }

    /** Returns the entry's newest version. */
    int newest(int entry) {
        int[] chunk = arena.chunk(entry);
        int at = IntArena.index(chunk, entry);
        return IntArena.getAcquire(chunk, at + KEY + KeyWords.count(chunk[at]));
    }

    int keyLength(int entry) {
        return arena.get(entry);
    }

    /** Compares a key with an entry's key, with the sign convention of a comparator. {@link #NONE} is the greatest. */
    int compare(byte[] key, int offset, int length, int entry) {
        if (entry == NONE) {
            return -1;
        }
        int[] chunk = arena.chunk(entry);
        int at = IntArena.index(chunk, entry);
        return KeyWords.compare(key, offset, length, chunk, at + KEY, chunk[at]);
    }

    /** Returns the length of the prefix that two entries' keys have in common. */
    int commonBytes(int one, int other) {
        int[] left = arena.chunk(one);
        int[] right = arena.chunk(other);
        int leftAt = IntArena.index(left, one);
        int rightAt = IntArena.index(right, other);
        return KeyWords.commonBytes(left, leftAt + KEY, right, rightAt + KEY, Math.min(left[leftAt], right[rightAt]));
    }

    /** Returns four bytes of an entry's key from an offset on, padded with zeros. */
    int slice(int entry, int offset) {
        int[] chunk = arena.chunk(entry);
        int at = IntArena.index(chunk, entry);
        return KeyWords.slice(chunk, at + KEY, chunk[at], offset);
    }

    /** Copies the key into the buffer, or into a new one if it is too small, and returns the buffer used. */
    byte[] unpackKey(int entry, byte[] buffer) {
        int[] chunk = arena.chunk(entry);
        int at = IntArena.index(chunk, entry);
        int words = KeyWords.count(chunk[at]);
        byte[] bytes = buffer.length >= 4 * words ? buffer : new byte[4 * words];
        KeyWords.unpack(chunk, at + KEY, words, bytes);
        return bytes;
    }
}
