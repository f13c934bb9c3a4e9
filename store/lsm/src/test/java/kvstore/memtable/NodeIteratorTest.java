package kvstore.memtable;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NodeIteratorTest {
    private static final int NODES = 1_000;

    private final SkipList list = new SkipList(new IntArena(), 7);
    private final Nodes nodes = list.nodes();
    private final ByteArena values = new ByteArena();

    @BeforeEach
    void fill() {
        for (int i = 0; i < NODES; i++) {
            insert(i * 337 % NODES, "");
        }
    }

    @Test
    void visitsEveryNodeInOrder() {
        assertThat(walk(list.iterateFrom(null, values, list.lane()))).isEqualTo(linked(null));
    }

    @Test
    void beginsAtAnyKey() {
        for (int i = 0; i <= NODES; i += 9) {
            byte[] from = key(i, "");

            assertThat(walk(list.iterateFrom(from, values, list.lane())))
                    .as("from %d", i)
                    .isEqualTo(linked(from));
        }
    }

    @Test
    void beginsBetweenTwoKeys() {
        byte[] from = key(500, "~");

        assertThat(walk(list.iterateFrom(from, values, list.lane()))).isEqualTo(linked(from));
    }

    @Test
    void isExhaustedAfterTheLastKey() {
        assertThat(list.iterateFrom(key(NODES, ""), values, list.lane()).next()).isZero();
    }

    @Test
    void findsKeysNewerThanTheLane() {
        ExpressLane old = ExpressLane.EMPTY.renewed(nodes);
        for (int i = 0; i < 200; i++) {
            insert(500, "." + (char) ('A' + i % 60) + i);
        }

        NodeIterator iterator = new NodeIterator(list, values, old, -1, nodes.next(nodes.head(), 0));

        assertThat(walk(iterator)).isEqualTo(linked(null)).hasSize(NODES + 200);
    }

    @Test
    void iteratesOverASmallListWithoutALane() {
        SkipList small = new SkipList(new IntArena(), 7);
        small.insert(1, key(1, ""), 0, 6, Versions.TOMBSTONE);
        small.insert(2, key(2, ""), 0, 6, Versions.TOMBSTONE);

        assertThat(walk(small.iterateFrom(null, values, small.lane()))).hasSize(2);
    }

    private void insert(int i, String more) {
        byte[] key = key(i, more);
        list.insert(i, key, 0, key.length, values.add(key, 0, key.length));
    }

    private static byte[] key(int i, String more) {
        return String.format("k%05d%s", i, more).getBytes(UTF_8);
    }

    private static List<Integer> walk(NodeIterator iterator) {
        List<Integer> shown = new ArrayList<>();
        for (int node = iterator.next(); node != 0; node = iterator.next()) {
            shown.add(node);
        }
        assertThat(iterator.next()).as("it stays at its end").isZero();
        return shown;
    }

    /** Collects the nodes at or after {@code from} by following the level 0 links. */
    private List<Integer> linked(byte @Nullable [] from) {
        List<Integer> found = new ArrayList<>();
        for (int node = nodes.next(nodes.head(), 0); node != 0; node = nodes.next(node, 0)) {
            if (from == null || nodes.compare(from, 0, from.length, node) <= 0) {
                found.add(node);
            }
        }
        return found;
    }
}
