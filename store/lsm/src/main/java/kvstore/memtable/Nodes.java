package kvstore.memtable;

import java.util.Arrays;

/**
 * The layout of skip list nodes in an {@link IntArena}. A node's address points between its tower and its key, so both
 * can be located without knowing the height or the key length:
 *
 * <pre>
 * -1 - level  the tower: the next node at each level, or 0
 *  0          key length in bytes, times 32, plus the tower's height
 * +1 ...      the key (see KeyWords)
 * then        the link to the newest version
 * then        the version that came with the node
 * </pre>
 *
 * <p>The key is stored inline, so a search step costs one cache miss, compared with two or three in a map of byte
 * arrays. The first version follows the key for the same reason.
 *
 * <p>The head consists only of a tower, and sorts before every key.
 */
final class Nodes {
    /**
     * Sufficient for about two million keys with the probabilities of {@link #randomHeight}. Beyond that, searches slow
     * gradually.
     */
    static final int MAX_HEIGHT = 20;

    private static final int KEY = 1;

    /** Offset from a node's address to its value address, for a 16-byte key. */
    private static final int TYPICAL_WORDS = 9;

    private static final int HEIGHT_BITS = 5;

    private final IntArena arena;
    private final int head;

    Nodes(IntArena arena) {
        this.arena = arena;
        this.head = arena.allocate(MAX_HEIGHT) + MAX_HEIGHT;
    }

    /**
     * Derives a tower height from random bits. A tower reaches level 1 with probability 1/4, and each further level
     * with probability 1/2. Per quadrupling of the key count, a search visits about three nodes with p = 1/2 and almost
     * four with p = 1/4, and each may be a cache miss. But links cost memory, so the first step, which affects the most
     * nodes, uses the lower probability: three in four towers end at level 0. A node then averages 1.5 links instead of
     * 2.
     */
    static int randomHeight(long randomBits) {
        return (randomBits & 3) == 0 ? Math.min(Long.numberOfTrailingZeros(randomBits), MAX_HEIGHT) : 1;
    }

    int head() {
        return head;
    }

    /** Allocates an unlinked node with the key and space for its first version. */
    int create(int height, byte[] key, int keyOffset, int keyLength) {
        int words = KeyWords.count(keyLength);
        int node = arena.allocate(height + KEY + words + 1 + Versions.SIZE) + height;
        int[] chunk = arena.chunk(node);
        int at = IntArena.index(chunk, node);
        chunk[at] = (keyLength << HEIGHT_BITS) | height;
        KeyWords.pack(key, keyOffset, keyLength, chunk, at + KEY);
        chunk[at + KEY + words] = firstVersion(node);
        return node;
    }

    /** Returns the address of the node's inline version. */
    int firstVersion(int node) {
        return versions(node) + 1;
    }

    int next(int node, int level) {
        return arena.getAcquire(node - 1 - level);
    }

    /** Like {@link #next(int, int)}, for a node whose chunk and index are already resolved. */
    static int next(int[] chunk, int at, int level) {
        return IntArena.getAcquire(chunk, at - 1 - level);
    }

    /** Prefetches a node by reading from both of its ends, assuming a 16-byte key. */
    int fetch(int node) {
        int[] chunk = arena.chunk(node);
        int at = IntArena.index(chunk, node);
        return chunk[at - 1] + chunk[Math.min(at + TYPICAL_WORDS, chunk.length - 1)];
    }

    /** Uses a plain write, because no other thread reads this link until the node is linked at that level. */
    void setNext(int node, int level, int next) {
        int[] chunk = arena.chunk(node);
        chunk[IntArena.index(chunk, node) - 1 - level] = next;
    }

    boolean compareAndSetNext(int node, int level, int expected, int next) {
        return arena.compareAndSet(node - 1 - level, expected, next);
    }

    /** Returns the address of the link to the node's newest version. */
    int versions(int node) {
        return node + KEY + KeyWords.count(keyLength(node));
    }

    int keyLength(int node) {
        return arena.get(node) >>> HEIGHT_BITS;
    }

    int height(int node) {
        return arena.get(node) & ((1 << HEIGHT_BITS) - 1);
    }

    /** Compares a key with a node's key, with the sign convention of a comparator. */
    int compare(byte[] key, int offset, int length, int node) {
        int[] chunk = arena.chunk(node);
        return compare(key, offset, length, chunk, IntArena.index(chunk, node));
    }

    /** Compares the keys of two nodes. */
    int compare(int one, int other) {
        int[] left = arena.chunk(one);
        int[] right = arena.chunk(other);
        int leftAt = IntArena.index(left, one);
        int rightAt = IntArena.index(right, other);
        return KeyWords.compare(
                left, leftAt + KEY, left[leftAt] >>> HEIGHT_BITS, right, rightAt + KEY, right[rightAt] >>> HEIGHT_BITS);
    }

    /** Compares a key with the key of a node whose chunk and index are already resolved. */
    static int compare(byte[] key, int offset, int length, int[] chunk, int at) {
        return KeyWords.compare(key, offset, length, chunk, at + KEY, chunk[at] >>> HEIGHT_BITS);
    }

    /** Returns the common prefix of two nodes' keys in whole words, including any zero padding. */
    int[] commonWords(int one, int other) {
        int[] left = keyWords(one);
        int[] right = keyWords(other);
        int mismatch = Arrays.mismatch(left, right);
        return Arrays.copyOf(left, mismatch < 0 ? left.length : mismatch);
    }

    /** Returns eight bytes of a node's key, starting at the given word and padded with zeros, as an unsigned number. */
    long prefix(int node, int fromWord) {
        int[] chunk = arena.chunk(node);
        int at = IntArena.index(chunk, node);
        int words = KeyWords.count(chunk[at] >>> HEIGHT_BITS);
        int key = at + KEY + fromWord;
        long upper = fromWord < words ? chunk[key] : 0;
        long lower = fromWord + 1 < words ? chunk[key + 1] : 0;
        return upper << Integer.SIZE | (lower & 0xFFFFFFFFL);
    }

    private int[] keyWords(int node) {
        int[] chunk = arena.chunk(node);
        int key = IntArena.index(chunk, node) + KEY;
        return Arrays.copyOfRange(chunk, key, key + KeyWords.count(keyLength(node)));
    }

    /** Copies the key into the buffer, or into a new one if it is too small, and returns the buffer used. */
    byte[] unpackKey(int node, byte[] buffer) {
        int[] chunk = arena.chunk(node);
        int at = IntArena.index(chunk, node);
        int words = KeyWords.count(chunk[at] >>> HEIGHT_BITS);
        byte[] bytes = buffer.length >= 4 * words ? buffer : new byte[4 * words];
        KeyWords.unpack(chunk, at + KEY, words, bytes);
        return bytes;
    }
}
