package kvstore.memtable;

import org.jspecify.annotations.Nullable;

/**
 * Iterates over the entries of a {@link KeyTree}, in either direction. It copies one leaf at a time, and finds the next
 * by searching for the fence between them, so concurrent inserts and splits cannot disturb it.
 *
 * <p>Adjacent entries are scattered in memory. The iterator prefetches several at once, so that their cache misses
 * overlap. It starts with none, because many scans read a single entry.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class EntryIterator {
    private static final int FIRST_AHEAD = 8;

    /** More entries would be evicted before they are used. */
    private static final int MAX_AHEAD = 32;

    /** A memtable with a smaller index fits in the processor's cache, and needs no prefetching. */
    private static final int MIN_INDEX_BYTES = 64 << 10;

    private static final byte[] NO_KEY = {};
    private static final int[] NO_ADDRESSES = {};

    private final KeyTree tree;
    private final Entries entries;
    private final ByteArena values;
    private final int step;
    private final int[] slots = new int[Page.SLOTS];

    /** The position of the next entry in {@link #slots}, and the number of entries from there to the leaf's end. */
    private int index;

    private int remaining;

    /** The fence at which this leaf ends in the order of iteration. */
    private int fence;

    /** The number of entries until the next prefetch. */
    private int prefetched;

    private int ahead = FIRST_AHEAD;
    private int[] addresses = NO_ADDRESSES;

    /** Sink for the prefetched data, so that the compiler cannot eliminate the reads. */
    @SuppressWarnings("UnusedVariable")
    private int fetched;

    /** @param start the inclusive lower bound, or the exclusive upper bound if descending; {@code null} for none */
    EntryIterator(KeyTree tree, Entries entries, ByteArena values, byte @Nullable [] start, boolean descending) {
        this.tree = tree;
        this.entries = entries;
        this.values = values;
        this.step = descending ? -1 : 1;
        this.prefetched = tree.grownBytes() < MIN_INDEX_BYTES ? Integer.MAX_VALUE : 1;
        enter(start, start == null ? 0 : start.length);
    }

    /** Returns the next entry, or {@link Entries#NONE} at the end. */
    int next() {
        while (remaining == 0) {
            if (fence == Entries.NONE) {
                return Entries.NONE;
            }
            enter(entries.unpackKey(fence, NO_KEY), entries.keyLength(fence));
        }
        if (prefetched == 0) {
            prefetch();
        }
        int entry = slots[index];
        do {
            index += step;
            remaining--;
        } while (remaining > 0 && slots[index] == entry); // copied twice, beside an insert
        prefetched--;
        return entry;
    }

    private void enter(byte @Nullable [] bound, int length) {
        boolean descending = step < 0;
        Page leaf = bound == null
                ? tree.outerLeaf(descending)
                : descending ? tree.leafBefore(bound, length) : tree.leafOf(bound, 0, length);
        int smaller = bound == null ? 0 : leaf.lowerBound(bound, length);
        int size = leaf.copyEntries(slots);
        while (bound != null && smaller < size && entries.compare(bound, 0, length, slots[smaller]) > 0) {
            smaller++; // an insert has moved the entries
        }
        smaller = bound == null && descending ? size : smaller;
        index = descending ? smaller - 1 : smaller;
        remaining = descending ? smaller : size - smaller;
        fence = descending ? leaf.low : leaf.high;
    }

    /** Each loop follows one reference of every entry. The shorter a loop is, the more of its misses overlap. */
    private void prefetch() {
        int count = Math.min(ahead, remaining);
        prefetched = count;
        ahead = Math.min(2 * ahead, MAX_AHEAD);
        addresses = addresses.length == 0 ? new int[MAX_AHEAD] : addresses;
        for (int i = 0; i < count; i++) {
            addresses[i] = entries.newest(slots[index + i * step]);
        }
        for (int i = 0; i < count; i++) {
            addresses[i] = entries.versions().value(addresses[i]);
        }
        int sum = 0;
        for (int i = 0; i < count; i++) {
            sum += addresses[i] == Versions.TOMBSTONE ? 0 : values.fetch(addresses[i]);
        }
        fetched = sum;
    }
}
