package kvstore.cluster.state;

import static kvstore.cluster.state.TestStore.bytes;
import static kvstore.cluster.state.TestStore.change;
import static kvstore.cluster.state.TestStore.put;
import static kvstore.cluster.state.TestStore.write;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kvstore.StoreOptions;
import kvstore.cluster.v1.LogEntry;
import kvstore.cluster.v1.Progress;
import kvstore.io.sim.SimulatedDisk;
import kvstore.net.v1.Write;
import org.junit.jupiter.api.Test;

/** The clock and the progress record of the state machine. Uses only unconditional writes without a client session. */
class DeterministicApplyTest {
    private static final Path DIRECTORY = Path.of("/store");

    private final SimulatedDisk disk = new SimulatedDisk();

    @Test
    void clockComesFromTheLogEntry() throws IOException {
        try (GroupStore store = open(disk)) {
            store.apply(1, 1, entry(500));
            store.apply(1, 2, entry(700));

            assertThat(store.progress().getClockMillis())
                    .as("the clock after entries stamped 500 and 700; replicas must read no other clock")
                    .isEqualTo(700);
        }
    }

    @Test
    void clockNeverGoesBack() throws IOException {
        try (GroupStore store = open(disk)) {
            store.apply(1, 1, entry(500));
            store.apply(2, 2, entry(300));

            assertThat(store.progress().getClockMillis())
                    .as("the clock after entries stamped 500 and 300; going back would revive expired keys")
                    .isEqualTo(500);
        }
    }

    @Test
    void progressHasTheTermAndIndexOfTheLastEntry() throws IOException {
        try (GroupStore store = open(disk)) {
            store.apply(1, 1, entry(0));
            store.apply(3, 7, entry(0));

            assertThat(store.progress().getTerm()).as("the applied term").isEqualTo(3);
            assertThat(store.progress().getIndex())
                    .as("the applied index; Raft's own entries leave gaps")
                    .isEqualTo(7);
        }
    }

    @Test
    void revisionCountsWritesRatherThanEntries() throws IOException {
        try (GroupStore store = open(disk)) {
            store.apply(1, 1, entry(0, put("a", "1"), put("b", "1"), write(change("c", "1"), change("d", "1"))));
            store.apply(1, 2, entry(0));

            assertThat(store.progress().getRevision())
                    .as("the revision after three writes in two entries")
                    .isEqualTo(3);
        }
    }

    @Test
    void progressSurvivesARestartEvenIfTheLastEntryHasNoWrites() throws IOException {
        Progress before;
        try (GroupStore store = open(disk)) {
            store.apply(
                    1, 1, entry(100, put("a", "1")).toBuilder().setNewClients(2).build());
            store.apply(2, 2, entry(200));
            before = store.progress();
        }

        try (GroupStore restarted = open(disk)) {
            assertThat(restarted.progress())
                    .as("the progress that a restarted node finds under the key PROGRESS")
                    .isEqualTo(before);
            assertThat(restarted.progress().getClients())
                    .as("the allocated client IDs; an ID must not be allocated twice")
                    .isEqualTo(2);
        }
    }

    /** A flush can separate two batches. The value sizes vary, so that flushes begin at different points. */
    @Test
    void changesAndProgressSurviveAKillTogether() throws IOException {
        int entries = 300;
        try (GroupStore store = open(disk)) {
            for (int index = 1; index <= entries; index++) {
                store.apply(1, index, entry(0, put("k" + index, "v".repeat(index * 7 % 50))));
            }
        }

        for (int operation = 0; operation <= disk.operationCount(); operation++) {
            try (GroupStore restarted = open(disk.history().killedAfter(operation))) {
                long applied = restarted.progress().getIndex();
                for (long index = Math.max(1, applied); index <= applied + 1; index++) {
                    assertThat(restarted.get(bytes("k" + index)).hasValue())
                            .as(
                                    "whether a killed node with applied index %d has the key of entry %d;"
                                            + " changes and progress belong in one batch",
                                    applied, index)
                            .isEqualTo(index <= applied);
                }
            }
        }
    }

    private static GroupStore open(SimulatedDisk disk) throws IOException {
        return GroupStore.open(
                DIRECTORY,
                StoreOptions.defaults()
                        .withMemtableBytes(StoreOptions.MIN_MEMTABLE_BYTES)
                        .withDisk(disk));
    }

    private static LogEntry entry(long clockMillis, Write... writes) {
        return LogEntry.newBuilder()
                .setClockMillis(clockMillis)
                .addAllWrites(List.of(writes))
                .build();
    }
}
