package kvstore.simple.lsm;

import static kvstore.simple.check.Fixtures.bytes;
import static kvstore.simple.check.Fixtures.drain;
import static kvstore.simple.check.Fixtures.put;
import static kvstore.simple.check.Fixtures.tombstone;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.adapter.ReadView;
import org.junit.jupiter.api.Test;

class SimpleViewTest {
    @Test
    void newestOfTheThreePlacesWinsEvenIfItIsATombstone() throws IOException {
        SteppedTree tree = new SteppedTree(new SimulatedDisk());
        tree.write(put("a", "table"), put("b", "table"), put("c", "table"), put("d", "table"));
        tree.store.flush();
        tree.write(put("a", "frozen"), tombstone("b"), put("a", "active"), tombstone("c"));

        assertThat(tree.store.get(bytes("a"))).asString().isEqualTo("active");
        assertThat(tree.store.get(bytes("b")))
                .as("deleted in the frozen memtable")
                .isNull();
        assertThat(tree.store.get(bytes("c")))
                .as("deleted in the active memtable")
                .isNull();
        assertThat(tree.store.get(bytes("d"))).asString().isEqualTo("table");
        assertThat(tree.store.get(bytes("e"))).isNull();
    }

    @Test
    void getDoesNotWaitForTheFlush() throws IOException {
        SteppedTree tree = new SteppedTree(new SimulatedDisk());
        tree.write(put("a", "1"), put("b", "2"), put("c", "3"));

        assertThat(tree.store.get(bytes("a")))
                .as("a key of the frozen memtable")
                .isEqualTo(bytes("1"));
        assertThat(tree.store.isBusy()).as("the flush is still pending").isTrue();
    }

    @Test
    void keyThatMovesDuringAGetIsFound() throws IOException {
        SteppedTree tree = new SteppedTree(new SimulatedDisk());
        tree.write(put("a", "1"), put("b", "2"), put("c", "3"));
        tree.duringGet = tree::runBackgroundWork;

        assertThat(tree.store.get(bytes("a")))
                .as("a key that moves to a table just after the tables were searched")
                .isEqualTo(bytes("1"));
    }

    @Test
    void openScanIgnoresLaterWritesAndFlushes() throws IOException {
        SteppedTree tree = new SteppedTree(new SimulatedDisk());
        tree.write(put("a", "1"), put("c", "2"), put("e", "3"));
        try (ReadView view = tree.store.view(_ -> true)) {
            EntryIterator earlier = view.scan(Bytes.EMPTY);
            tree.write(put("e", "new"), put("b", "new"), tombstone("c"), put("f", "new"));
            tree.store.flush();

            assertThat(drain(earlier)).containsExactly(put("a", "1"), put("c", "2"), put("e", "3"));
            assertThat(drain(view.scan(bytes("b")))).containsExactly(put("c", "2"), put("e", "3"));
            assertThat(tree.store.get(bytes("e"))).isEqualTo(bytes("new"));
        }
    }
}
