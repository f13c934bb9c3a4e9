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
 * <p>The word that points to a version, in a node or in the next newer version, is its <em>link</em>. All other fields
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

    /** Initializes a newly allocated, unlinked version. */
    void write(int version, long sequence, int value) {
        int[] chunk = arena.chunk(version);
        int at = IntArena.index(chunk, version);
        chunk[at + SEQUENCE] = (int) (sequence >>> 32);
        chunk[at + SEQUENCE + 1] = (int) sequence;
        chunk[at + VALUE] = value;
    }

    /** Inserts a version, in sequence number order, into the list that starts at the given link. */
    void insert(int firstLink, int version) {
        long sequence = sequence(version);
        int link = firstLink;
        while (true) {
            int older = arena.getAcquire(link);
            if (older != 0 && sequence(older) > sequence) {
                link = older;
                continue;
            }
            setOlder(version, older);
            if (arena.compareAndSet(link, older, version)) {
                return;
            }
        }
    }

    /** Returns the newest version at or below the sequence number, or 0. */
    int newest(int firstLink, long sequence) {
        int version = arena.getAcquire(firstLink);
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

    /** Uses a plain write, because no other thread reads the version until it is linked. */
    private void setOlder(int version, int older) {
        int[] chunk = arena.chunk(version);
        chunk[IntArena.index(chunk, version)] = older;
    }
}
