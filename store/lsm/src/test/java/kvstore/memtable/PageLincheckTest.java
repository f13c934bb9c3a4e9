package kvstore.memtable;

import java.util.concurrent.atomic.AtomicReference;
import kvstore.repeat.LongTest;
import org.jetbrains.lincheck.Lincheck;
import org.junit.jupiter.api.Test;

/** Interleaves a reader with two inserts into a small leaf. */
@LongTest
class PageLincheckTest {
    private static final int INTERLEAVINGS = 500;

    /** Lincheck switches threads only at objects that it knows to be shared, and it does not look into lambdas. */
    private static final AtomicReference<KeyTree> SHARED = new AtomicReference<>();

    /** Returns whether the reader saw what it should, given the entries of the keys 4, 5 and 6. */
    private interface Read {
        boolean isRight(KeyTree tree, Entries entries, int[] existing);
    }

    @Test
    void aGetFindsAKeyThatInsertsAreMoving() {
        besideInserts((tree, _, existing) -> tree.find(new byte[] {5}) == existing[1]);
    }

    @Test
    void anAscendingIteratorStartsAtItsBoundAndRepeatsNoEntry() {
        besideInserts((tree, entries, existing) -> {
            EntryIterator iterator = new EntryIterator(tree, entries, new ByteArena(), new byte[] {5}, false);
            return iterator.next() == existing[1] && iterator.next() == existing[2] && iterator.next() == Entries.NONE;
        });
    }

    @Test
    void aDescendingIteratorStartsBelowItsBoundAndMissesNoEntry() {
        besideInserts((tree, entries, existing) -> {
            EntryIterator iterator = new EntryIterator(tree, entries, new ByteArena(), new byte[] {6}, true);
            return iterator.next() == existing[1] && iterator.next() == existing[0];
        });
    }

    private static void besideInserts(Read read) {
        Lincheck.runConcurrentTest(INTERLEAVINGS, () -> {
            Entries entries = new Entries(new IntArena());
            KeyTree tree = new KeyTree(entries);
            int[] existing = {insert(tree, 4), insert(tree, 5), insert(tree, 6)};
            SHARED.set(tree);
            boolean[] isRight = new boolean[1];
            Thread reader = new Thread(() -> isRight[0] = read.isRight(tree, entries, existing));
            reader.start(); // so that a single thread switch pauses an insert at any step
            insert(tree, 2);
            insert(tree, 1);
            try {
                reader.join();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
            if (!isRight[0]) {
                throw new AssertionError("the reader saw wrong entries");
            }
        });
    }

    private static int insert(KeyTree tree, int key) {
        byte[] bytes = {(byte) key};
        tree.insert(key, bytes, 0, 1, Versions.TOMBSTONE);
        return tree.find(bytes);
    }
}
