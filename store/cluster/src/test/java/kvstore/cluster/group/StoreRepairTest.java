package kvstore.cluster.group;

import static kvstore.cluster.contacts.TimingOption.CATCH_UP_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import kvstore.StoreOptions;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.node.FailingDisk;
import kvstore.cluster.state.BitFlips;
import kvstore.cluster.state.StateDirectories;
import kvstore.cluster.v1.LogEntry;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.ReplicaHealth;
import kvstore.consensus.CommittedLog;
import kvstore.consensus.NotAppliedException;
import kvstore.io.Closing;
import kvstore.io.Disk;
import kvstore.io.RealDisk;
import kvstore.repeat.LongTest;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Repairs one state machine from another, with a list in place of the Raft log. */
class StoreRepairTest {
    private static final StoreOptions OPTIONS =
            StoreOptions.defaults().withoutCompaction().withBlockCacheBytes(0);
    private static final ClusterTiming TIMING = ClusterTiming.DEFAULT.with(CATCH_UP_TIMEOUT, Duration.ofMillis(1));

    private final List<LogEntry> log = new ArrayList<>();
    private final FailingDisk disk = new FailingDisk();

    @TempDir
    private Path directory;

    private StoreMachine source;
    private StoreMachine damaged;
    private Path table;

    @BeforeEach
    void corruptOneValue() throws IOException {
        source = open("source", RealDisk.instance());
        damaged = open("damaged", disk.disk());
        commit(BitFlips.put("a"), source, damaged);
        commit(BitFlips.put("b"), source, damaged);
        damaged.flush();
        assertThat(damaged.durable().index()).isEqualTo(1);
        table = BitFlips.flipValueOf("b", directory.resolve("damaged"));
    }

    @AfterEach
    void close() throws IOException {
        source.close();
        damaged.close();
    }

    @Test
    void entriesAppliedDuringTheTransferAreReplayed() throws IOException {
        repair((from, target, cancelled) -> {
            source.store().copyTo(target);
            commit(BitFlips.put("c"), source, damaged);
            damaged.flush();
            assertThat(damaged.durable().index()).as("the log is retained").isEqualTo(1);
        });

        assertSameAsSource("a", "b", "c");
        assertThat(table).doesNotExist();
        assertThat(damaged.durable().index())
                .as("the replayed entry is not flushed yet")
                .isEqualTo(1);
    }

    @Test
    void corruptExpiryIndexStallsTheReplicaUntilItIsRepaired() throws IOException {
        LogEntry.Builder expiring = BitFlips.put("c").toBuilder().setClockMillis(1);
        expiring.getWritesBuilder(0).getChangesBuilder(0).setTtlMillis(10);
        commit(expiring.build(), source, damaged);
        damaged.flush();
        Path newest = BitFlips.tablesIn(directory.resolve("damaged")).stream()
                .filter(other -> !other.equals(table))
                .findFirst()
                .orElseThrow();
        BitFlips.flip(newest, 0); // the index comes before the keys

        LogEntry later = LogEntry.newBuilder().setClockMillis(100).build();
        assertThatThrownBy(() -> commit(later, source, damaged)).isInstanceOf(NotAppliedException.class);
        repair();

        assertSameAsSource("a", "b", "c");
    }

    @Test
    void conditionOnACorruptValueStallsTheReplicaAndHasTheSameResultAfterTheRepair() throws IOException {
        LogEntry.Builder conditional = BitFlips.put("c").toBuilder();
        conditional
                .getWritesBuilder(0)
                .addConditionsBuilder()
                .setKey(ByteString.copyFromUtf8("b"))
                .setAbsent(true);

        repair((from, target, cancelled) -> {
            source.store().copyTo(target);
            for (LogEntry entry : List.of(conditional.build(), BitFlips.put("d"))) {
                assertThatThrownBy(() -> commit(entry, source, damaged)).isInstanceOf(NotAppliedException.class);
            }
            assertThat(damaged.health()).isEqualTo(ReplicaHealth.STALLED);
            assertThat(damaged.reach(2)).isCompletedExceptionally();
        });

        assertSameAsSource("b", "c", "d");
        assertThat(damaged.reach(3)).isCompleted();
    }

    @Test
    void corruptSnapshotIsRejectedAndTheOldFilesStay() throws IOException {
        commit(BitFlips.put("c"), source, damaged);
        source.flush();
        BitFlips.flipValueOf("c", directory.resolve("source"));

        assertThatThrownBy(this::repair).hasMessageContaining("sent a corrupt snapshot");

        assertThat(BitFlips.tablesIn(directory.resolve("damaged"))).containsExactly(table);
        damaged.flush();
        assertThat(damaged.durable().index())
                .as("the log can be compacted again")
                .isEqualTo(2);
    }

    @Test
    void snapshotFromWhichTheLogMayNotContinueIsRejected() throws IOException {
        commit(BitFlips.put("c"), damaged);
        damaged.flush();
        assertThat(damaged.durable().index()).isEqualTo(2);

        assertThatThrownBy(this::repair).hasMessageContaining("must include entry 2");
    }

    @Test
    void failedReplayLeavesNoSecondStore() throws IOException {
        StateSource losesTheLog = (from, target, cancelled) -> {
            source.store().copyTo(target);
            commit(BitFlips.put("c"), source, damaged);
            log.clear();
        };

        assertThatThrownBy(() -> repair(losesTheLog)).isInstanceOf(IndexOutOfBoundsException.class);

        assertThat(BitFlips.tablesIn(directory.resolve("damaged"))).containsExactly(table);
    }

    @Test
    void snapshotBeyondTheLocalLogIsNotKept() throws IOException {
        commit(BitFlips.put("c"), source);

        assertThatThrownBy(this::repair).hasMessageContaining("has not reached");
        assertThat(BitFlips.tablesIn(directory.resolve("damaged"))).containsExactly(table);
    }

    @Test
    @LongTest
    void crashAtAnyStepLeavesTheOldStoreOrTheRepairedOne() throws IOException {
        for (int steps = 0; ; steps++) {
            disk.allow(steps);
            Throwable crash = Assertions.catchThrowable(this::repair);
            Closing.after(new IOException("the process has ended"), damaged);
            disk.allow(Long.MAX_VALUE);
            damaged = open("damaged", disk.disk());

            assertSameAsSource(Files.exists(table) ? "a" : "b");
            if (crash == null) {
                assertThat(table).doesNotExist();
                return;
            }
        }
    }

    private StoreMachine open(String name, Disk on) throws IOException {
        StoreMachine machine = new StoreMachine(
                new StateDirectories(directory.resolve(name), on), OPTIONS.withDisk(on), (from, target, cancelled) -> {
                    throw new AssertionError("Raft sends no snapshot");
                });
        machine.open();
        return machine;
    }

    private void commit(LogEntry entry, StoreMachine... machines) throws IOException {
        int index = log.size();
        log.add(entry);
        for (StoreMachine machine : machines) {
            machine.apply(1, index, entry);
            machine.advance(index);
        }
    }

    private void repair() throws IOException {
        repair((from, target, cancelled) -> source.store().copyTo(target));
    }

    private void repair(StateSource transfer) throws IOException {
        CommittedLog entries = new CommittedLog() {
            @Override
            public void read(long index, CommittedLog.Reader reader) throws IOException {
                reader.take(1, index, log.get((int) index).toByteString().asReadOnlyByteBuffer());
            }

            @Override
            public boolean awaitsSnapshot() {
                return false;
            }

            @Override
            public void close() {}
        };
        new StoreRepair(damaged, entries, TIMING).run(transfer, Member.getDefaultInstance());
    }

    private void assertSameAsSource(String... keys) throws IOException {
        assertThat(damaged.store().progress()).isEqualTo(source.store().progress());
        for (String key : keys) {
            ByteString bytes = ByteString.copyFromUtf8(key);
            assertThat(damaged.store().get(bytes))
                    .as(key)
                    .isEqualTo(source.store().get(bytes));
        }
    }
}
