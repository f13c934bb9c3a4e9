package kvstore.memtable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Checks the invariants of a memtable's {@link KeyTree}. There must be no concurrent writes. Lincheck fails on AssertJ. */
final class TreeCheck {
    private final Entries entries;
    private final KeyTree tree;

    private TreeCheck(Memtable memtable) {
        this.entries = memtable.entries();
        this.tree = memtable.tree();
    }

    static void run(Memtable memtable) {
        new TreeCheck(memtable).check(memtable.tree().root(), Entries.NONE, Entries.NONE, 1);
    }

    private void check(Page page, int low, int high, int depth) {
        require(page.low == low && page.high == high, "adjacent pages share a fence");
        require(page.isLeaf() == (depth == tree.height()), "all leaves have the same depth");
        List<Integer> bounds = new ArrayList<>(List.of(low));
        for (int i = 0; i < page.size(); i++) {
            byte[] key = key(page.entry(i));
            require(page.search(key, 0, key.length) == i, "a search finds each key of a page");
            require(
                    entries.compare(key, 0, key.length, i + 1 < page.size() ? page.entry(i + 1) : high) < 0,
                    "keys ascend");
            bounds.add(page.entry(i));
            if (page.isLeaf()) {
                checkVersions(page.entry(i));
            }
        }
        bounds.add(high);
        if (page.isLeaf()) {
            require(low == Entries.NONE || page.entry(0) == low, "a leaf starts with its low fence");
            return;
        }
        for (int i = 0; i <= page.size(); i++) {
            check(page.child(i), bounds.get(i), bounds.get(i + 1), depth + 1);
        }
    }

    private void checkVersions(int entry) {
        Versions versions = entries.versions();
        int version = entries.newest(entry);
        for (int older = versions.older(version); older != 0; older = versions.older(version)) {
            require(versions.sequence(older) < versions.sequence(version), "sequence numbers descend");
            version = older;
        }
    }

    private byte[] key(int entry) {
        return Arrays.copyOf(entries.unpackKey(entry, new byte[0]), entries.keyLength(entry));
    }

    private static void require(boolean holds, String invariant) {
        if (!holds) {
            throw new AssertionError("an invariant is broken: " + invariant);
        }
    }
}
