package kvstore.raft.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.WriteBatch;
import kvstore.io.sim.SimulatedDisk;
import kvstore.raft.Command;
import kvstore.raft.Entry;
import kvstore.raft.Request;
import kvstore.raft.Rule;
import kvstore.repeat.TestData;
import kvstore.simple.map.SimpleMapEngine;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class StateMachineTest {
    private final KeyValueStore store = open();
    private final Set<Rule> decided = EnumSet.noneOf(Rule.class);
    private final StateMachine machine = new StateMachine(store, decided::add);

    private static KeyValueStore open() {
        try {
            return new SimpleMapEngine()
                    .open(
                            Path.of("/state"),
                            StoreOptions.defaults()
                                    .withDisk(new SimulatedDisk())
                                    .withDurability(Durability.NONE));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static Entry put(long index, String client, long number, String key, String value) {
        byte[] change = StateMachine.change(new WriteBatch().put(key.getBytes(UTF_8), value.getBytes(UTF_8)));
        return new Entry(index, 1, new Command(new Request(client, number), change), null);
    }

    @Test
    @DisplayName("rule 21: a retried request changes nothing, and gets its first response")
    void repeatedRequestGetsItsFirstAnswer() throws IOException {
        machine.apply(put(1, "c1", 1, "x", "1"));
        machine.apply(put(2, "c2", 1, "x", "2"));

        machine.apply(put(3, "c1", 1, "x", "1"));

        assertThat(store.get("x".getBytes(UTF_8))).isEqualTo("2".getBytes(UTF_8));
        assertThat(machine.answer(new Request("c1", 1))).isEqualTo(1);
        assertThat(decided).containsExactly(Rule.REPEATED_REQUEST);
    }

    @Test
    @DisplayName("rule 24: a snapshot contains the state and the clients' responses")
    void snapshotHasTheAnswers() throws IOException {
        machine.apply(put(7, "c1", 1, "x", "1"));
        StateMachine other = new StateMachine(open(), rule -> {});

        other.restore(machine.snapshot());

        assertThat(other.snapshot()).isEqualTo(machine.snapshot());
        assertThat(other.answer(new Request("c1", 1))).isEqualTo(7);
    }

    @Test
    @DisplayName("rule 25: a snapshot replaces the state")
    void snapshotReplacesTheState() throws IOException {
        byte[] empty = machine.snapshot();
        machine.apply(put(1, "c1", 1, "x", "1"));

        machine.restore(empty);

        assertThat(store.get("x".getBytes(UTF_8))).isNull();
        assertThatThrownBy(() -> machine.answer(new Request("c1", 1)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("c1");
    }

    @Test
    void commandThatIsNoBatchIsRefused() {
        Entry entry = new Entry(1, 1, new Command(new Request("c1", 1), new byte[] {99}), null);

        assertThatThrownBy(() -> machine.apply(entry)).isInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @MethodSource("kvstore.repeat.TestData#largeOffsets")
    void snapshotRestoresBinaryEntriesAndLargeIndexes(long index) throws IOException {
        WriteBatch batch = new WriteBatch();
        TestData.entries().forEach(batch::put);
        machine.apply(new Entry(index, 1, new Command(new Request("c1", index), StateMachine.change(batch)), null));
        StateMachine other = new StateMachine(open(), rule -> {});

        other.restore(machine.snapshot());

        assertThat(other.snapshot()).isEqualTo(machine.snapshot());
    }
}
