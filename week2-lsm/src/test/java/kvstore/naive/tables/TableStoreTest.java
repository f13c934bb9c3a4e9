package kvstore.naive.tables;

import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.check.Fixtures.bytes;
import static kvstore.simple.check.Fixtures.directory;
import static kvstore.simple.check.Fixtures.put;
import static kvstore.simple.check.Fixtures.tombstone;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.Bytes;
import kvstore.simple.KeyValue;
import kvstore.simple.lsm.SSTable;
import org.junit.jupiter.api.Test;

class TableStoreTest {
    private static final List<String> KEYS = List.of("apple", "fig", "kiwi", "plum");
    private static final List<List<KeyValue>> BATCHES = List.of(
            List.of(put("apple", "green"), put("fig", "young")),
            List.of(put("plum", "blue"), put("fig", "ripe")),
            List.of(tombstone("fig"), put("kiwi", "hard")),
            List.of(put("apple", "red")),
            List.of(put("kiwi", "soft"), tombstone("apple")),
            List.of(put("fig", "dried")),
            List.of(tombstone("plum")));

    /** Receives the tables of a failed run, for {@code kv inspect}. */
    private static final Path EVIDENCE = Path.of(System.getProperty("basedir", ""), "target", "crashed");

    private final SimulatedDisk disk = new SimulatedDisk();
    private final DataDirectory directory = directory(disk);

    @Test
    void powerCutKeepsEveryAcknowledgedBatch() throws IOException {
        NavigableMap<Integer, Integer> acknowledgedAt = new TreeMap<>(Map.of(disk.operationCount(), 0));
        try (TableStore store = new TableStore(directory)) {
            for (int i = 0; i < BATCHES.size(); i++) {
                store.write(BATCHES.get(i));
                acknowledgedAt.put(disk.operationCount(), i + 1);
            }
        }

        int acknowledged = 0;
        for (int cut = acknowledgedAt.firstKey(); cut <= disk.operationCount(); cut++) {
            acknowledged = acknowledgedAt.getOrDefault(cut, acknowledged);
            for (CrashState state : disk.history().statesAfter(cut, 2)) {
                checkRecovery(state.disk(), acknowledged);
            }
        }
    }

    @Test
    void mergeLeavesOneTableWithTheLiveValues() throws IOException {
        try (TableStore store = new TableStore(directory)) {
            for (List<KeyValue> batch : BATCHES) {
                store.write(batch);
            }
        }

        List<Long> numbers = SSTable.numbersIn(directory);
        assertThat(numbers).as("tables after a merge").hasSize(1);
        try (SSTable table = SSTable.open(directory, numbers.get(0))) {
            assertThat(table.scan(Bytes.EMPTY).toList()).isEqualTo(stateAfter(BATCHES.size()));
        }
    }

    /** The batch in flight may have survived too. */
    private static void checkRecovery(SimulatedDisk crashed, int acknowledged) throws IOException {
        List<KeyValue> found = new ArrayList<>();
        try (TableStore store = new TableStore(directory(crashed))) {
            for (String key : KEYS) {
                found.add(new KeyValue(bytes(key), store.get(bytes(key))));
            }
        }
        found.removeIf(KeyValue::isTombstone);
        int started = Math.min(acknowledged + 1, BATCHES.size());
        if (!found.equals(stateAfter(acknowledged)) && !found.equals(stateAfter(started))) {
            fail(String.join(
                    "\n",
                    "After a power cut, the store has a state that never existed.",
                    "acknowledged: " + BATCHES.subList(0, acknowledged),
                    "in flight:    " + BATCHES.subList(acknowledged, started),
                    "found:        " + found,
                    "tables:       " + saveTables(crashed)));
        }
    }

    private static List<KeyValue> stateAfter(int batches) {
        Map<byte[], KeyValue> latest = new TreeMap<>(Bytes::compare);
        BATCHES.stream().limit(batches).flatMap(List::stream).forEach(entry -> latest.put(entry.key(), entry));
        return latest.values().stream().filter(entry -> !entry.isTombstone()).toList();
    }

    private static Path saveTables(SimulatedDisk crashed) throws IOException {
        try (DirectoryStream<Path> earlier = Files.newDirectoryStream(Files.createDirectories(EVIDENCE), "*.db")) {
            for (Path file : earlier) {
                Files.delete(file);
            }
        }
        for (String name : crashed.list(DATA)) {
            if (FileNames.tableNumber(name).isPresent()) {
                Files.write(EVIDENCE.resolve(name), crashed.bytesOf(DATA.resolve(name)));
            }
        }
        return EVIDENCE.toAbsolutePath();
    }
}
