package kvstore.memtable;

/**
 * The version list of a key: a linked list in the arena, newest first. Each version has this layout:
 *
 * <pre>
 * +0  the next older version, or 0
 * +1  sequence number, upper half
 * +2  sequence number, lower half
 * +3  the value's address in the arena of values, or 0 for a tombstone
 * </pre>
 *
 * <p>A sequence number takes two ints, rather than one int relative to the memtable's first sequence number. This costs
 * four bytes per version, about a fortieth of a 100-byte entry, and puts no limit on the range of sequence numbers in a
 * memtable.
 *
 * <p>The word that points to a version, in an entry or in the next newer version, is its <em>link</em>. All other fields
 * are written before the version is linked and never change. Sequence numbers decrease along the list. A read of the
 * latest state visits one version; a read of an older state also visits all newer versions.
 */
final class Versions {
    static final int SIZE = 4;
    static final int TOMBSTONE = 0;

    private static final int SEQUENCE = 1;
    private static final int VALUE = 3;

    private final IntArena arena;

    Versions(IntArena arena) {
        this.arena = arena;
    }

    /** Initializes a newly allocated version, whose chunk and index are already resolved. */
    static void write(int[] chunk, int at, long sequence, int value) {
        chunk[at + SEQUENCE] = (int) (sequence >>> 32);
        chunk[at + SEQUENCE + 1] = (int) sequence;
        chunk[at + VALUE] = value;
    }

    /** Inserts a version, in sequence number order, into the list that starts at the given link. */
    void insert(int firstLink, long sequence, int value) {
        int link = firstLink;
        int older = arena.get(link);
        while (older != 0 && sequence(older) > sequence) {
            link = older;
            older = arena.get(link);
        }
        int version = arena.allocate(SIZE);
        int[] chunk = arena.chunk(version);
        int at = IntArena.index(chunk, version);
        chunk[at] = older;
        write(chunk, at, sequence, value);
        arena.setRelease(link, version);
    }

    /** Returns the first version at or below the sequence number, from the given one on, or 0. */
    int atOrBelow(int newest, long sequence) {
        int version = newest;
        while (version != 0 && sequence(version) > sequence) {
            version = older(version);
        }
        return version;
    }

    int older(int version) {
        return arena.getAcquire(version);
    }

    long sequence(int version) {
        int[] chunk = arena.chunk(version);
        int at = IntArena.index(chunk, version);
        return (long) chunk[at + SEQUENCE] << 32 | (chunk[at + SEQUENCE + 1] & 0xFFFFFFFFL);
    }

    int value(int version) {
        return arena.get(version + VALUE);
    }
}
