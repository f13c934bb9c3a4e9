package kvstore.simple.lsm;

import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.check.Fixtures.flipped;
import static kvstore.simple.check.Fixtures.put;
import static kvstore.simple.check.Fixtures.tombstone;
import static kvstore.simple.check.Fixtures.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kvstore.CorruptionException;
import kvstore.directory.FileNames;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.Fault;
import kvstore.io.sim.OperationKind;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.KeyValue;
import kvstore.simple.log.LogReplay;
import org.junit.jupiter.api.Test;

/** Reads only through scans, which are given, because {@code get} is the next exercise. */
class SimpleFreezeTest {
    private static final KeyValue A = put("a", "1");
    private static final KeyValue B = put("b", "2");
    private static final KeyValue C = put("c", "3");
    private static final KeyValue D = put("d", "4");
    private static final KeyValue E = put("e", "5");

    private final SimulatedDisk disk = new SimulatedDisk();

    @Test
    void writeFreezesAFullMemtableWithoutWritingItsTable() throws IOException {
        SteppedTree tree = new SteppedTree(disk);
        tree.write(A, B, C);

        assertThat(dataFiles()).containsExactly("wal.log", "wal_2.log");
        assertThat(operationsIn("wal_2.log")).as("the sealed log").containsExactly(A, B);
        assertThat(operationsIn("wal.log")).as("the new log").containsExactly(C);
        assertThat(tree.entries()).containsExactly(A, B, C);
    }

    @Test
    void flushReplacesTheFrozenMemtableAndItsLogWithATable() throws IOException {
        SteppedTree tree = new SteppedTree(disk);
        tree.write(A, B, C);
        tree.runBackgroundWork();

        assertThat(dataFiles()).containsExactly("sstable_0.db", "wal.log");
        assertThat(tree.store.describe().memtables())
                .as("memtables in the view")
                .hasSize(1);
        assertThat(tree.entries()).containsExactly(A, B, C);
    }

    @Test
    void everyKeyIsInSomePlaceThroughoutAFlush() throws IOException {
        SteppedTree tree = new SteppedTree(disk);
        List<List<KeyValue>> seen = new ArrayList<>();
        tree.duringFlush = () -> seen.add(tree.entries());
        tree.write(A, B, C);
        tree.runBackgroundWork();

        assertThat(seen)
                .as("what a reader sees just before and just after tables.add")
                .containsExactly(List.of(A, B, C), List.of(A, B, C));
    }

    @Test
    void writerWaitsWhenTheFlushFallsBehind() throws IOException {
        SteppedTree tree = new SteppedTree(disk);
        tree.write(A, B, C, D, E);

        assertThat(tree.entries()).as("after two freezes").containsExactly(A, B, C, D, E);
        assertThat(dataFiles()).containsExactly("sstable_0.db", "wal.log", "wal_3.log");
    }

    @Test
    void failedFlushStopsTheWritesAndLosesNothing() throws IOException {
        SteppedTree tree = new SteppedTree(disk);
        tree.write(A, B, C);
        disk.inject(Fault.at(1).on(OperationKind.APPEND));
        tree.runBackgroundWork();

        assertThatThrownBy(() -> tree.write(D)).hasMessageContaining("the flush failed");
        assertThat(tree.entries()).as("after the failure").containsExactly(A, B, C);
        assertThat(new SteppedTree(killed()).entries()).as("after a restart").containsExactly(A, B, C);
    }

    @Test
    void recoveryReplaysTheSealedLogFirstAndThenDeletesIt() throws IOException {
        new SteppedTree(disk).write(A, B, tombstone("a"), put("b", "new"));
        SimulatedDisk restarted = killed();

        assertThat(new SteppedTree(restarted).entries()).containsExactly(put("b", "new"));
        assertThat(restarted.list(DATA)).doesNotContain("wal_2.log");
    }

    @Test
    void corruptEndOfASealedLogIsNoTornTail() throws IOException {
        new SteppedTree(disk).write(A, put("b", "#"), C);
        SimulatedDisk restarted = killed();
        byte[] log = restarted.bytesOf(DATA.resolve("wal_2.log"));
        for (int at = 1; at < log.length - 1; at++) {
            if (log[at - 1] == 1 && log[at] == '#') { // the length of b's value, and that value
                write(restarted, "wal_2.log", flipped(log, at));
            }
        }

        assertThatThrownBy(() -> new SteppedTree(restarted)).isInstanceOf(CorruptionException.class);
    }

    /** The flushes begin late, at once, and never. Then the process is killed, and recovers. */
    @Test
    void powerCutAtAnyOperationLeavesAPrefixWithAllDurableWrites() throws IOException {
        SteppedTree tree = new SteppedTree(disk);
        List<Integer> durableAt = new ArrayList<>(List.of(disk.operationCount()));
        for (int write = 1; write <= 8; write++) {
            boolean sync = write % 4 == 0;
            tree.store.write(List.of(put("key" + write, ""), put("last", String.valueOf(write))), sync);
            while (sync && durableAt.size() <= write) {
                durableAt.add(disk.operationCount());
            }
            if (write == 2 || write == 5) {
                tree.runBackgroundWork();
            }
        }
        SimulatedDisk restarted = killed();
        assertThat(new SteppedTree(restarted).entries()).isEqualTo(after(8));

        for (int cut = durableAt.getFirst(); cut <= restarted.operationCount(); cut++) {
            int done = cut;
            long durable = durableAt.stream().filter(at -> at <= done).count() - 1;
            for (CrashState crash : restarted.history().statesAfter(cut, 2)) {
                List<KeyValue> found = new SteppedTree(crash.disk()).entries();

                assertThat(found)
                        .as("the first %d writes or more, after this power cut: %s", durable, crash.describe())
                        .isEqualTo(after(Math.max((int) durable, found.size() - 1)));
            }
        }
    }

    private static List<KeyValue> after(int writes) {
        List<KeyValue> entries = new ArrayList<>();
        for (int write = 1; write <= writes; write++) {
            entries.add(put("key" + write, ""));
        }
        if (writes > 0) {
            entries.add(put("last", String.valueOf(writes)));
        }
        return entries;
    }

    private SimulatedDisk killed() {
        return disk.history().killedAfter(disk.operationCount());
    }

    private List<String> dataFiles() throws IOException {
        return disk.list(DATA).stream().filter(FileNames::isData).toList();
    }

    private List<KeyValue> operationsIn(String log) throws IOException {
        List<KeyValue> entries = new ArrayList<>();
        LogReplay.replay(disk, DATA.resolve(log), entries::add);
        return entries;
    }
}
