package kvstore.memtable;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Deterministically interleaves two inserts at the same position: the first writer searches, the second inserts, and
 * the first continues with its stale splice.
 */
@Timeout(300)
class InsertTest {
    private static final int HEIGHT = 3;

    private final SkipList list = new SkipList(new IntArena(), 1);
    private final Nodes nodes = list.nodes();
    private final Splice splice = new Splice();

    @Test
    void nodeIsLinkedBetweenConcurrentInserts() {
        list.seek(splice, key(5), 0, 3);
        insertNow(4, HEIGHT);
        insertNow(6, HEIGHT);
        insertNow(7, HEIGHT);

        insertAtSplice(5);

        for (int level = 0; level < HEIGHT; level++) {
            assertThat(keys(level)).as("level %d", level).containsExactly(4, 5, 6, 7);
        }
    }

    @Test
    void concurrentlyInsertedKeyGetsNoSecondNode() {
        list.seek(splice, key(5), 0, 3);
        insertNow(4, HEIGHT);
        insertNow(5, HEIGHT);
        insertNow(6, HEIGHT);

        insertAtSplice(5);

        for (int level = 0; level < HEIGHT; level++) {
            assertThat(keys(level)).as("level %d", level).containsExactly(4, 5, 6);
        }
    }

    @Test
    void retrySkipsEverySmallerKey() {
        byte[] padded = {9, 0, 0, 5, 9};
        list.seek(splice, padded, 1, 3);
        for (int number : new int[] {2, 3, 4, 6}) {
            insertNow(number, HEIGHT);
        }

        list.insertNode(splice, HEIGHT, 100, padded, 1, 3, Versions.TOMBSTONE);

        for (int level = 0; level < HEIGHT; level++) {
            assertThat(keys(level)).as("level %d", level).containsExactly(2, 3, 4, 5, 6);
        }
    }

    @Test
    void versionOfADuplicateKeyIsAddedToTheExistingNode() {
        list.seek(splice, key(5), 0, 3);
        insertNow(5, HEIGHT);

        insertAtSplice(5);

        Versions versions = list.versions();
        int newest = versions.older(nodes.versions(nodes.next(nodes.head(), 0)));
        assertThat(versions.sequence(newest))
                .as("sequence number of the newest version")
                .isEqualTo(100);
    }

    /**
     * Otherwise a node could stay linked on an upper level but not on the one below: the lowest level decides the race.
     */
    @Test
    void levelsAreLinkedBottomUp() {
        list.seek(splice, key(5), 0, 3);
        insertNow(5, 1);

        insertAtSplice(5);

        assertThat(keys(0)).containsExactly(5);
        assertThat(keys(1)).isEmpty();
    }

    @Test
    void spliceEndsUpAfterTheNewNode() {
        list.seek(splice, key(5), 0, 3);

        insertAtSplice(5);

        int node = nodes.next(nodes.head(), 0);
        for (int level = 0; level < HEIGHT; level++) {
            assertThat(splice.before[level]).as("before, level %d", level).isEqualTo(node);
        }
    }

    @Test
    void visibleNodeIsLinkedToItsSuccessors() throws Exception {
        int inserts = 200_000;
        insertNow(inserts, 1);
        int last = nodes.next(nodes.head(), 0);
        ExecutorService threads = Executors.newSingleThreadExecutor();
        try {
            Future<Integer> reader = threads.submit(() -> {
                int first;
                int ends = 0;
                do {
                    first = nodes.next(nodes.head(), 0);
                    if (first != last && nodes.next(first, 0) == 0) {
                        ends++;
                    }
                } while (nodes.compare(key(0), 0, 3, first) != 0
                        && !Thread.currentThread().isInterrupted());
                return ends;
            });
            for (int i = inserts - 1; i >= 0; i--) {
                insertNow(i, 1);
            }

            assertThat(reader.get())
                    .as("nodes after which the list seemed to end")
                    .isZero();
        } finally {
            threads.shutdownNow();
        }
    }

    private void insertNow(int number, int height) {
        Splice own = new Splice();
        list.seek(own, key(number), 0, 3);
        list.insertNode(own, height, number, key(number), 0, 3, Versions.TOMBSTONE);
    }

    private void insertAtSplice(int number) {
        list.insertNode(splice, HEIGHT, 100, key(number), 0, 3, Versions.TOMBSTONE);
    }

    private List<Integer> keys(int level) {
        List<Integer> keys = new ArrayList<>();
        for (int node = nodes.next(nodes.head(), level); node != 0; node = nodes.next(node, level)) {
            byte[] key = nodes.unpackKey(node, new byte[0]);
            keys.add(((key[0] & 0xFF) << 16) | ((key[1] & 0xFF) << 8) | (key[2] & 0xFF));
        }
        return keys;
    }

    private static byte[] key(int number) {
        return new byte[] {(byte) (number >>> 16), (byte) (number >>> 8), (byte) number};
    }
}
