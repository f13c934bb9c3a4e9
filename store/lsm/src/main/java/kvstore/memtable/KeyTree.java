package kvstore.memtable;

import java.util.List;

/**
 * The index of a memtable: a B+ tree of {@link Page}s for one writer and lock-free readers. Half a million keys need
 * four levels, of which three stay in the processor's cache. A skip list would take a cache miss at most of its steps.
 *
 * <p>Invariants:
 *
 * <ol>
 *   <li>The keys of a page ascend strictly, and lie between its fences. Adjacent pages share a fence, which is the first
 *       key of the right one.
 *   <li>An entry is never removed: a deletion is another version.
 *   <li>A split builds new pages, and publishes them by replacing one child or the root. A replaced page keeps every
 *       key that it had.
 *   <li>An entry, version or page is written before the reference to it, which has release semantics.
 * </ol>
 *
 * <p>So a reader may continue in a page that has been replaced. That page lacks only keys that were inserted after the
 * read began, and its entries still get their new versions.
 *
 * @see kvstore.simple.lsm.MemTable a skip list, to read first
 */
final class KeyTree {
    private final Entries entries;
    private volatile Page root;
    private volatile int splits;

    /** The leaf with the greatest keys. Confined to the writer. */
    private Page lastLeaf;

    KeyTree(Entries entries) {
        this.entries = entries;
        this.root = Page.emptyRoot(entries);
        this.lastLeaf = root;
    }

    Page root() {
        return root;
    }

    /** Returns the heap usage beyond that of an empty tree. */
    long grownBytes() {
        return (long) splits * Page.BYTES;
    }

    /** Returns the number of pages that a search visits. */
    int height() {
        int height = 1;
        for (Page page = root; !page.isLeaf(); page = page.child(0)) {
            height++;
        }
        return height;
    }

    /** Returns the entry of a key, or {@link Entries#NONE}. */
    int find(byte[] key) {
        return leafOf(key, 0, key.length).find(key);
    }

    /** Returns the leaf in which a key belongs. */
    Page leafOf(byte[] key, int offset, int length) {
        Page page = root;
        while (!page.isLeaf()) {
            page = page.child(childOf(page, key, offset, length));
        }
        return page;
    }

    private static int childOf(Page page, byte[] key, int offset, int length) {
        int index = page.search(key, offset, length);
        return index < 0 ? ~index : index + 1;
    }

    /** Returns the leaf of the greatest key below a bound, or the first leaf if there is no such key. */
    Page leafBefore(byte[] bound, int length) {
        Page page = root;
        while (!page.isLeaf()) {
            page = page.child(page.lowerBound(bound, length));
        }
        return page;
    }

    /** Returns the first or the last leaf. */
    Page outerLeaf(boolean last) {
        Page page = root;
        while (!page.isLeaf()) {
            page = page.child(last ? page.size() : 0);
        }
        return page;
    }

    /** Adds a version of a key. */
    void insert(long sequence, byte[] key, int offset, int length, int value) {
        Page leaf = lastLeaf;
        int index = ~leaf.size(); // ascending keys need no search
        if (leaf.size() > 0 && entries.compare(key, offset, length, leaf.entry(leaf.size() - 1)) <= 0) {
            leaf = leafOf(key, offset, length);
            index = leaf.search(key, offset, length);
        }
        if (index >= 0) {
            entries.addVersion(leaf.entry(index), sequence, value);
        } else if (leaf.isFull()) {
            splitLeafOf(key, offset, length);
            insert(sequence, key, offset, length, value);
        } else {
            leaf.insert(~index, entries.create(sequence, key, offset, length, value));
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // there is one writer
    private void splitLeafOf(byte[] key, int offset, int length) {
        List<Page> parts = split(root, key, offset, length);
        if (!parts.isEmpty()) {
            root = parts.size() == 1 ? parts.getFirst() : Page.root(parts);
        }
        lastLeaf = outerLeaf(true);
        splits++;
    }

    /** Splits the key's leaf below a page. Returns the one or two pages that must replace that page, if any. */
    private static List<Page> split(Page page, byte[] key, int offset, int length) {
        if (page.isLeaf()) {
            // Ascending keys would leave every leaf half empty.
            boolean appends = page.high == Entries.NONE && page.search(key, offset, length) == ~page.size();
            return page.splitAt(appends ? page.size() - 1 : page.size() / 2);
        }
        int child = childOf(page, key, offset, length);
        List<Page> parts = split(page.child(child), key, offset, length);
        if (parts.size() == 2) {
            Page grown = page.withHalves(child, parts);
            return grown.isFull() ? grown.splitAt(grown.size() / 2) : List.of(grown);
        }
        parts.forEach(copy -> page.setChild(child, copy));
        return List.of();
    }
}
