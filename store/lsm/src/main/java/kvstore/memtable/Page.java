package kvstore.memtable;

import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import kvstore.sorted.KeyPrefix;
import org.jspecify.annotations.Nullable;

/**
 * A node of a {@link KeyTree}: a sorted array of entries, for the keys between two <em>fences</em>. A leaf has the entry
 * of each key. An inner page has the low fence of each child but the first.
 *
 * <p>Beside each entry's address, a page keeps a <em>slice</em>: the four bytes of its key after the prefix that all keys
 * of the page share. A search reads an entry, which is a cache miss, only if the slices are equal.
 *
 * <p><b>Threads.</b> Only leaves get inserts after they are published. An insert moves the greater entries up, one at a
 * time, starting with the last. So at every instant the entries are sorted and complete, with at most one of them twice
 * (D. Hwang et al., "Endurable Transient Inconsistency in Byte-Addressable Persistent B+-Tree", FAST 2018). The slices
 * move afterwards. No position ever gets a greater key or slice, so a search beside an insert can end too early, but never
 * too late, and the reader continues upwards. It does not wait, even if the writer pauses halfway.
 *
 * <p>The array is accessed with plain operations and fences, because a {@link VarHandle} for its elements is several times
 * slower until the optimizing compiler has run.
 */
final class Page {
    /** The last slot stays empty, which ends every search. */
    static final int SLOTS = 64;

    /** The heap usage of a leaf. Inner pages are few, and not counted. */
    static final int BYTES = 2 * SLOTS * Integer.BYTES + 64;

    private static final int GROUP = 8;
    private static final byte[] NO_BYTES = {};

    /** The entry of the first key, or {@link Entries#NONE} for the first page of a level. */
    final int low;

    /** The entry of the next page's first key, or {@link Entries#NONE} for the last page of a level. */
    final int high;

    private final Entries entries;

    /** The slices, and then the entries. An empty slot has the greatest slice, and {@link Entries#NONE}. */
    private final int[] slots = new int[2 * SLOTS];

    private final Page @Nullable [] children;

    // Set before the page is published.
    private int commonBytes;

    /** The common prefix, if the fences do not imply that a search key has it. */
    private byte[] prefix = NO_BYTES;

    private int size;

    private Page(Entries entries, int low, int high, Page @Nullable [] children) {
        this.entries = entries;
        this.low = low;
        this.high = high;
        this.children = children;
        Arrays.fill(slots, 0, SLOTS, Integer.MAX_VALUE);
    }

    static Page emptyRoot(Entries entries) {
        return new Page(entries, Entries.NONE, Entries.NONE, null);
    }

    /** Returns a new root above the two halves of the old one. */
    static Page root(List<Page> halves) {
        Page right = halves.getLast();
        Page root = new Page(right.entries, Entries.NONE, Entries.NONE, halves.toArray(Page[]::new));
        root.insert(0, right.low);
        return root.withBestSlices();
    }

    boolean isLeaf() {
        return children == null;
    }

    int size() {
        return acquired(size);
    }

    boolean isFull() {
        return size == SLOTS - 1;
    }

    int entry(int index) {
        return acquired(slots[SLOTS + index]);
    }

    Page child(int index) {
        Page child = Objects.requireNonNull(children)[index];
        VarHandle.acquireFence();
        return child;
    }

    /** Returns the entry of a key within the fences, or {@link Entries#NONE}. */
    int find(byte[] key) {
        for (int index = lowerBound(key, key.length); ; index++) {
            int entry = entry(index);
            int order = entries.compare(key, 0, key.length, entry);
            if (order <= 0) {
                return order == 0 ? entry : Entries.NONE;
            }
        }
    }

    /** Returns an index before which all keys are smaller. Without a concurrent insert, it is the highest such index. */
    int lowerBound(byte[] key, int length) {
        int index = search(key, 0, length);
        return index < 0 ? ~index : index;
    }

    /**
     * Returns the index of a key within the fences, or the complement of its insertion point if it is absent. Beside an
     * insert, the result is only a {@link #lowerBound}.
     */
    int search(byte[] key, int offset, int length) {
        if (prefix.length > 0) {
            int end = offset + Math.min(length, prefix.length);
            int order = Arrays.compareUnsigned(key, offset, end, prefix, 0, prefix.length);
            if (order != 0) {
                return order < 0 ? ~0 : ~size;
            }
        }
        int slice = signed((int) (KeyPrefix.of(key, offset + commonBytes, length - commonBytes) >>> Integer.SIZE));
        int from = countBelow(slice);
        for (int to = slots[from] == slice ? countBelow(slice + 1L) : from; from < to; ) {
            int middle = (from + to) >>> 1;
            int order = entries.compare(key, offset, length, entry(middle));
            if (order == 0) {
                return middle;
            } else if (order > 0) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return ~from;
    }

    /**
     * Counts the smaller slices: first whole groups, and then within one. Unlike a binary search, this has no branch to
     * mispredict, and its cache misses overlap.
     */
    private int countBelow(long slice) {
        long groups = 0;
        for (int last = GROUP - 1; last < SLOTS - 1; last += GROUP) {
            groups += (slots[last] - slice) >>> 63;
        }
        int first = (int) groups * GROUP;
        long more = 0;
        for (int i = 0; i < GROUP - 1; i++) {
            more += (slots[first + i] - slice) >>> 63;
        }
        return acquired(first + (int) more);
    }

    /**
     * Copies the entries to an array of {@link #SLOTS}, and returns their number. Beside an insert, one of them may be
     * there twice in a row.
     */
    int copyEntries(int[] copy) {
        int count = size();
        do { // no position returns to an earlier value, so a copy that still matches shows one instant
            System.arraycopy(slots, SLOTS, copy, 0, SLOTS);
            VarHandle.acquireFence();
        } while (!Arrays.equals(copy, 0, SLOTS, slots, SLOTS, 2 * SLOTS));
        while (copy[count] != Entries.NONE) {
            count++;
        }
        return count;
    }

    /** Inserts an entry at the position of its key. The page must not be full. */
    void insert(int index, int entry) {
        int slice = sliceOf(entry);
        for (int i = SLOTS + size; i > SLOTS + index; i--) {
            VarHandle.releaseFence();
            slots[i] = slots[i - 1];
        }
        VarHandle.releaseFence();
        slots[SLOTS + index] = entry;
        VarHandle.releaseFence();
        System.arraycopy(slots, index, slots, index + 1, size - index);
        slots[index] = slice;
        size++;
    }

    /** Replaces a child by a page with the same fences. */
    void setChild(int index, Page child) {
        VarHandle.releaseFence();
        Objects.requireNonNull(children)[index] = child;
    }

    /** Returns a copy of this inner page, in which two halves replace a child. */
    Page withHalves(int index, List<Page> halves) {
        Page[] old = Objects.requireNonNull(children);
        Page[] more = Arrays.copyOf(old, old.length + 1);
        System.arraycopy(old, index + 1, more, index + 2, old.length - index - 1);
        more[index] = halves.getFirst();
        more[index + 1] = halves.getLast();
        Page copy = copy(0, size, low, high, more);
        copy.insert(index, halves.getLast().low);
        return copy.withBestSlices();
    }

    /** Returns two new pages. The entry at the index becomes the fence between them. */
    List<Page> splitAt(int index) {
        int fence = entry(index);
        Page left = copy(0, index, low, fence, children(0, index + 1));
        Page right = copy(isLeaf() ? index : index + 1, size, fence, high, children(index + 1, size + 1));
        return List.of(left.withBestSlices(), right.withBestSlices());
    }

    private Page @Nullable [] children(int from, int to) {
        return children == null ? null : Arrays.copyOfRange(children, from, to);
    }

    private Page copy(int from, int to, int lowFence, int highFence, Page @Nullable [] below) {
        Page copy = new Page(entries, lowFence, highFence, below);
        System.arraycopy(slots, from, copy.slots, 0, to - from);
        System.arraycopy(slots, SLOTS + from, copy.slots, SLOTS, to - from);
        copy.commonBytes = commonBytes;
        copy.size = to - from;
        return copy;
    }

    /** Completes a new page: finds its longest common prefix, and takes the slices after that. */
    private Page withBestSlices() {
        int before = commonBytes;
        if (low != Entries.NONE && high != Entries.NONE) {
            commonBytes = entries.commonBytes(low, high);
        } else if (!isLeaf()) { // it never gets another key, so its own keys can stand in for the fences
            commonBytes = entries.commonBytes(entry(0), entry(size - 1));
            prefix = Arrays.copyOf(entries.unpackKey(entry(0), NO_BYTES), commonBytes);
        }
        for (int i = 0; commonBytes != before && i < size; i++) {
            slots[i] = sliceOf(slots[SLOTS + i]);
        }
        return this;
    }

    private int sliceOf(int entry) {
        return signed(entries.slice(entry, commonBytes));
    }

    /** Maps unsigned order to signed order. */
    private static int signed(int unsigned) {
        return unsigned ^ Integer.MIN_VALUE;
    }

    /** Keeps later reads from moving before those that produced the value. */
    private static int acquired(int value) {
        VarHandle.acquireFence();
        return value;
    }
}
