package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import kvstore.StoreOptions;
import kvstore.cluster.group.StoreMachine;
import kvstore.cluster.state.Directories;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.StateDirectories;
import kvstore.cluster.v1.LogEntry;
import kvstore.cluster.v1.Member;
import kvstore.consensus.LogPosition;
import kvstore.consensus.Peer;
import kvstore.io.Disk;
import kvstore.io.ForwardingDisk;
import kvstore.io.RealDisk;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Write;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drives the state machine with the calls that Ratis would make. */
class RatisMachineTest {
    private static final StoreOptions OPTIONS = StoreOptions.defaults();

    @TempDir
    private Path directory;

    /** Directories that another thread is deleting. Each vanishes directly after it has been listed. */
    private final Set<Path> vanishing = ConcurrentHashMap.newKeySet();

    private final Disk disk = new ForwardingDisk(RealDisk.instance()) {
        @Override
        public List<String> list(Path listed) throws IOException {
            List<String> names = super.list(listed);
            if (vanishing.contains(listed)) {
                Directories.remove(RealDisk.instance(), listed);
            }
            return names;
        }

        @Override
        public void deleteDirectory(Path empty) throws IOException {
            RealDisk.instance().deleteDirectory(empty);
        }
    };

    private GroupStore leader;
    private StoreMachine data;
    private RatisMachine<LogEntry, GroupStore.Applied> machine;

    @BeforeEach
    @SuppressWarnings("NullAway") // the machine keeps nothing there
    void start() throws IOException {
        leader = GroupStore.open(directory.resolve("leader"), OPTIONS);
        data = new StoreMachine(new StateDirectories(directory.resolve("follower"), disk), OPTIONS, this::copy);
        machine =
                new RatisMachine<>(data, new RaftMetadata(directory), (member, stored) -> {}, (member, firstInLog) -> {
                    LogPosition snapshot = data.fetch(new Peer("leader", "", ""), 0);
                    data.keepFetched();
                    return snapshot;
                });
        machine.initialize(standIn(RaftServer.class), RaftGroupId.randomId(), null);
    }

    /** Returns a stub. The state machine only needs the server's name. */
    private static <T> T standIn(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> switch (method.getName()) {
                    case "getDivision" -> standIn(method.getReturnType());
                    default -> RaftPeerId.valueOf("n1");
                }));
    }

    @AfterEach
    void close() throws IOException {
        machine.close();
        leader.close();
    }

    private void copy(Member from, Path target, CompletableFuture<?> cancelled) throws IOException {
        Path copy = directory.resolve("copy-" + UUID.randomUUID());
        leader.copyTo(copy);
        try (Stream<Path> files = Files.list(copy)) {
            for (Path file : files.toList()) {
                Files.move(file, target.resolve(file.getFileName()));
            }
        }
    }

    @Test
    void laggingMemberCatchesUpFromASnapshotEveryTime() throws Exception {
        for (int round = 1; round <= 2; round++) {
            leader.apply(round, 10L * round, entry(TestGroup.put("k", "v" + round)));

            offer().join();
            machine.pause();
            machine.reinitialize();

            assertThat(data.store().get(ByteString.copyFromUtf8("k")).getValue().toStringUtf8())
                    .isEqualTo("v" + round);
            assertThat(machine.getLastAppliedTermIndex()).isEqualTo(TermIndex.valueOf(round, 10L * round));
        }
    }

    /** Without a log, Ratis compares a candidate's last entry with this position. */
    @Test
    void snapshotCountsForVotesAsSoonAsTheLogIsDiscarded() throws IOException {
        leader.apply(1, 10, entry(TestGroup.put("k", "v")));
        offer().join();

        machine.pause();

        assertThat(machine.getLatestSnapshot()).returns(TermIndex.valueOf(1, 10), SnapshotInfo::getTermIndex);
    }

    @Test
    void theNextCopyIsFetchedOnlyWhenTheLastOneIsInUse() throws Exception {
        leader.apply(1, 10, entry(TestGroup.put("k", "v1")));
        offer().join();
        machine.pause();
        leader.apply(1, 20, entry(TestGroup.put("k", "v2")));

        CompletableFuture<TermIndex> next = offer();

        assertThatThrownBy(() -> next.get(500, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
        machine.reinitialize();
        assertThat(machine.getLastAppliedTermIndex()).isEqualTo(TermIndex.valueOf(1, 10));
        assertThat(next.join()).isEqualTo(TermIndex.valueOf(1, 20));
    }

    @Test
    void snapshotIsInstalledWhileTheCheckpointForNewShardsIsBeingDeleted() throws IOException {
        Path checkpoint = directory.resolve("follower/divided.part");
        data.store().copyTo(checkpoint);
        vanishing.add(checkpoint);
        Path replaced = data.directory();
        leader.apply(1, 10, entry(TestGroup.put("k", "v")));

        offer().join();
        machine.pause();
        machine.reinitialize();

        assertThat(machine.getLastAppliedTermIndex()).isEqualTo(TermIndex.valueOf(1, 10));
        assertThat(replaced).doesNotExist();
    }

    /** A leader closes its log after a failed write, which deadlocks with a running cache eviction. */
    @Test
    void failedLogWritePreparesForTheClosingOfTheLog() {
        CompletableFuture<Boolean> prepared = new CompletableFuture<>();
        machine.beforeLogCloses(() -> prepared.complete(true));

        machine.notifyLogFailed(new IOException("No space left on device"), null);

        assertThat(prepared).succeedsWithin(1, TimeUnit.MINUTES);
    }

    private CompletableFuture<TermIndex> offer() {
        return machine.notifyInstallSnapshotFromLeader(RoleInfoProto.getDefaultInstance(), TermIndex.valueOf(1, 1));
    }

    @Test
    void anEntryThatCannotBeAppliedIsNotLeftOut() {
        Write newer = TestGroup.put("k", "v").toBuilder()
                .addConditions(Condition.newBuilder().setKey(ByteString.copyFromUtf8("k")))
                .build();
        TransactionContext transaction = TransactionContext.newBuilder()
                .setStateMachine(machine)
                .setLogEntry(LogEntryProto.newBuilder()
                        .setTerm(1)
                        .setIndex(1)
                        .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder()
                                .setLogData(UnsafeByteOperations.unsafeWrap(
                                        entry(newer).toByteArray())))
                        .build())
                .build();

        assertThatThrownBy(() -> machine.applyTransaction(transaction)).hasMessageContaining("use a newer one");
        assertThat(data.reach(1)).isCompletedExceptionally();
    }

    private static LogEntry entry(Write write) {
        return LogEntry.newBuilder().addWrites(write).build();
    }
}
