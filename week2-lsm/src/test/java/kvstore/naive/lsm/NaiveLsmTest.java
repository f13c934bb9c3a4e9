package kvstore.naive.lsm;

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

class NaiveLsmTest {
    private static final Path DIRECTORY = Path.of("/naive");

    private final SimulatedDisk disk = new SimulatedDisk();

    @Test
    void fullMemtableBecomesASortedTable() throws IOException {
        storeWith("bob", "7", "alice", "100");

        assertThat(disk.list(DIRECTORY)).as("files after puts of two keys").containsExactly("table-0.txt");
        assertThat(textOf("table-0.txt")).as("table-0.txt").isEqualTo("alice=100\\nbob=7\\n");
    }

    @Test
    void overwriteDoesNotFillTheMemtable() throws IOException {
        storeWith("alice", "100", "alice", "50");

        assertThat(disk.list(DIRECTORY)).as("files after two puts of one key").isEmpty();
    }

    @Test
    void flushEmptiesTheMemtable() throws IOException {
        storeWith("alice", "100", "bob", "7", "carol", "8", "dave", "9");

        assertThat(disk.list(DIRECTORY))
                .as("files after puts of four keys")
                .containsExactly("table-0.txt", "table-1.txt");
        assertThat(textOf("table-1.txt")).as("table-1.txt").isEqualTo("carol=8\\ndave=9\\n");
    }

    @Test
    void failedFlushKeepsTheMemtable() throws IOException {
        NaiveLsm store = storeWith("alice", "100");
        disk.inject(Fault.at(1).on(OperationKind.CREATE));
        assertThatThrownBy(() -> store.put("bob", "7")).isInstanceOf(IOException.class);

        store.put("bob", "7");

        assertThat(disk.list(DIRECTORY)).as("files after the put is repeated").containsExactly("table-0.txt");
        assertThat(textOf("table-0.txt")).as("table-0.txt").isEqualTo("alice=100\\nbob=7\\n");
    }

    @Test
    void memtableHidesTables() throws IOException {
        NaiveLsm store = storeWith("alice", "100", "bob", "7", "alice", "50");

        assertThat(store.get("alice")).as("alice, in the memtable and table 0").isEqualTo("50");
    }

    @Test
    void newerTableHidesOlderTables() throws IOException {
        NaiveLsm store = storeWith("alice", "100", "bob", "7", "alice", "50", "carol", "8");

        assertThat(store.get("alice")).as("alice, in tables 0 and 1").isEqualTo("50");
        assertThat(store.get("bob")).as("bob, in table 0 only").isEqualTo("7");
    }

    @Test
    void getMatchesWholeKeysOnly() throws IOException {
        NaiveLsm store = storeWith("alice", "100", "bob", "7");

        assertThat(store.get("ali")).as("ali, a prefix of alice").isNull();
        assertThat(store.get("ice")).as("ice, a suffix of alice").isNull();
    }

    @Test
    void reopenedStoreReadsEmptyValuesAndValuesWithEqualsSigns() throws IOException {
        storeWith("empty", "", "sum", "1+1=2");

        NaiveLsm reopened = storeWith();

        assertThat(reopened.get("empty")).as("an empty value").isEmpty();
        assertThat(reopened.get("sum")).as("a value that contains '='").isEqualTo("1+1=2");
    }

    @Test
    void tablesKeepSpacesSeparatorsAndNonAsciiText() throws IOException {
        Map<String, String> entries = TestData.textEntries("=\r\n", "\r\n");
        NaiveLsm store = storeWith();
        for (Map.Entry<String, String> entry : entries.entrySet()) {
            store.put(entry.getKey(), entry.getValue());
        }
        store.put("last", "flushes any remaining entry");

        for (Map.Entry<String, String> entry : entries.entrySet()) {
            assertThat(store.get(entry.getKey()))
                    .as("the key '%s'", entry.getKey())
                    .isEqualTo(entry.getValue());
        }
    }

    /** Opens a store whose memtable holds two keys, and puts the pairs in order. */
    private NaiveLsm storeWith(String... keysAndValues) throws IOException {
        disk.createDirectories(DIRECTORY);
        NaiveLsm store = new NaiveLsm(disk, DIRECTORY, 2);
        for (int i = 0; i < keysAndValues.length; i += 2) {
            store.put(keysAndValues[i], keysAndValues[i + 1]);
        }
        return store;
    }

    /** Returns a table's text with visible newlines. */
    private String textOf(String name) throws IOException {
        return new String(disk.bytesOf(DIRECTORY.resolve(name)), UTF_8).replace("\n", "\\n");
    }
}
