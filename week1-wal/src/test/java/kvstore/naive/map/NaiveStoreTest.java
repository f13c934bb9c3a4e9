package kvstore.naive.map;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import kvstore.io.sim.Fault;
import kvstore.io.sim.OperationKind;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.TestData;
import org.junit.jupiter.api.Test;

class NaiveStoreTest {
    private static final Path LOG = Path.of("/naive.log");

    private final SimulatedDisk disk = new SimulatedDisk();

    @Test
    void getReturnsTheLatestValue() throws IOException {
        try (NaiveStore store = new NaiveStore(disk, LOG)) {
            store.put("alice", "100");
            store.put("alice", "50");

            assertThat(store.get("alice")).as("alice, put twice").isEqualTo("50");
            assertThat(store.get("bob")).as("bob, never put").isNull();
        }
    }

    @Test
    void deleteRemovesTheKey() throws IOException {
        try (NaiveStore store = new NaiveStore(disk, LOG)) {
            store.put("alice", "100");
            store.delete("alice");

            assertThat(store.get("alice")).as("alice, deleted").isNull();
        }
    }

    @Test
    void eachWriteAppendsOneLineWithOneCall() throws IOException {
        try (NaiveStore store = new NaiveStore(disk, LOG)) {
            int before = disk.operationCount();

            store.put("zoë", "100");
            store.delete("zoë");

            assertThat(new String(disk.bytesOf(LOG), UTF_8).replace("\n", "\\n"))
                    .as("the log after a put and a delete")
                    .isEqualTo("zoë=100\\nzoë\\n");
            assertThat(disk.operationCount() - before)
                    .as("disk operations: one append per write, and no fsync")
                    .isEqualTo(2);
        }
    }

    @Test
    void syncMakesEarlierWritesDurable() throws IOException {
        try (NaiveStore store = new NaiveStore(disk, LOG)) {
            store.put("alice", "100");

            store.sync();

            assertThat(disk.history().pendingAfter(disk.operationCount()))
                    .as("disk operations that a power cut could still undo")
                    .isEmpty();
        }
    }

    @Test
    void failedAppendLeavesTheMapUnchanged() throws IOException {
        try (NaiveStore store = new NaiveStore(disk, LOG)) {
            store.put("alice", "100");
            disk.inject(Fault.at(1).on(OperationKind.APPEND).fromThenOn());

            assertThatThrownBy(() -> store.put("alice", "50")).isInstanceOf(IOException.class);
            assertThat(store.get("alice")).as("alice, after a failed put").isEqualTo("100");
            assertThatThrownBy(() -> store.delete("alice")).isInstanceOf(IOException.class);
            assertThat(store.get("alice")).as("alice, after a failed delete").isEqualTo("100");
        }
    }

    @Test
    void replayRestoresTheLatestValues() throws IOException {
        try (NaiveStore store = new NaiveStore(disk, LOG)) {
            store.put("alice", "100");
            store.put("zoë", "7");
            store.put("alice", "50");
        }

        try (NaiveStore store = new NaiveStore(disk, LOG)) {
            assertThat(store.get("alice")).as("alice, put twice").isEqualTo("50");
            assertThat(store.get("zoë")).as("zoë, put once").isEqualTo("7");
        }
    }

    @Test
    void replayAppliesDeletes() throws IOException {
        try (NaiveStore store = new NaiveStore(disk, LOG)) {
            store.put("alice", "100");
            store.delete("alice");
        }

        try (NaiveStore store = new NaiveStore(disk, LOG)) {
            assertThat(store.get("alice")).as("alice, deleted").isNull();
        }
    }

    @Test
    void replayKeepsEmptyValuesAndValuesWithEqualsSigns() throws IOException {
        try (NaiveStore store = new NaiveStore(disk, LOG)) {
            store.put("empty", "");
            store.put("sum", "1+1=2");
        }

        try (NaiveStore store = new NaiveStore(disk, LOG)) {
            assertThat(store.get("empty")).as("an empty value").isEmpty();
            assertThat(store.get("sum")).as("a value that contains '='").isEqualTo("1+1=2");
        }
    }

    @Test
    void emptyLogOpensAsAnEmptyStore() throws IOException {
        new NaiveStore(disk, LOG).close();

        try (NaiveStore store = new NaiveStore(disk, LOG)) {
            assertThat(store.get("alice")).as("alice, never put").isNull();
        }
    }

    @Test
    void replayKeepsSpacesSeparatorsAndNonAsciiText() throws IOException {
        Map<String, String> entries = TestData.textEntries("=\r\n", "\r\n");
        try (NaiveStore store = new NaiveStore(disk, LOG)) {
            for (Map.Entry<String, String> entry : entries.entrySet()) {
                store.put(entry.getKey(), entry.getValue());
            }
        }

        try (NaiveStore store = new NaiveStore(disk, LOG)) {
            entries.forEach((key, value) ->
                    assertThat(store.get(key)).as("the key '%s'", key).isEqualTo(value));
        }
    }
}
