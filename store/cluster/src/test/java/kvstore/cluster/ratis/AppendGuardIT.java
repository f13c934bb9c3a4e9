package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.stream.LongStream;
import kvstore.StoreOptions;
import kvstore.base.FileTree;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.group.Peers;
import kvstore.cluster.group.StateSource;
import kvstore.cluster.v1.Member;
import kvstore.io.RealDisk;
import kvstore.net.Address;
import kvstore.net.link.Encryption;
import kvstore.ports.FreePorts;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.NotificationProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** AppendEntries on a follower. The test acts as the leader, and blocks the follower's disk until it releases it. */
@Timeout(600)
@LongTest
class AppendGuardIT {
    private static final String BEFORE_WRITING = "SegmentedRaftLogWorker.runWorker";
    private static final String SLOW = "slow-disk";
    private static final String LEADER = "leader";
    private static final int SOON_MILLIS = 60_000;
    private static final long FIRST_TERM = 1_000;

    @TempDir
    private Path directory;

    private final UUID group = UUID.randomUUID();
    private final CountDownLatch diskWorks = new CountDownLatch(1);
    private Member member;

    @BeforeEach
    void chooseAddress() throws IOException {
        member = member(SLOW);
        CodeInjectionForTesting.put(
                BEFORE_WRITING, (local, remote, more) -> SLOW.equals(String.valueOf(local)) && waited());
    }

    private boolean waited() {
        try {
            diskWorks.await();
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @AfterEach
    void letOthersWork() {
        CodeInjectionForTesting.remove(BEFORE_WRITING);
    }

    /** A leader resends entries after its connection breaks. */
    @Test
    void entriesThatAreSentAgainAreConfirmedWhenTheyAreOnTheDisk() throws Exception {
        try (TestMember slow = start();
                Connection first = connect();
                Connection second = connect()) {
            try {
                first.send(MessageKind.APPEND, twoEntries());
                Eventually.isTrue(() -> slow.member().lastIndex() == 1);

                second.send(MessageKind.APPEND, twoEntries());

                assertThat(second.awaitMessage(500))
                        .as("an answer before the disk has written")
                        .isFalse();
            } finally {
                diskWorks.countDown();
            }
            assertThat(first.awaitMessage(SOON_MILLIS)).isTrue();
            assertThat(second.awaitMessage(SOON_MILLIS)).isTrue();
        }
    }

    /** After a term change, the member may have voted for a new leader that lacks the entries. */
    @Test
    void entriesAreNotConfirmedIfTheTermHasChangedWhileTheyWereTaken() throws Exception {
        try (TestMember slow = start();
                Connection old = connect();
                Connection successor = connect()) {
            try {
                old.send(MessageKind.APPEND, twoEntries());
                Eventually.isTrue(() -> slow.member().lastIndex() == 1);
                var _ = ask(successor, request(3 * FIRST_TERM));
            } finally {
                diskWorks.countDown();
            }

            assertThat(old.awaitMessage(SOON_MILLIS)).isTrue();
            assertThat(old.receive().kind()).as("the answer to the old leader").isEqualTo(MessageKind.REFUSED.code());
        }
    }

    @Test
    @SuppressWarnings("try") // the scripted source only needs to be open
    void entriesThatACopyHasOverruledDoNotStayInTheLog() throws Exception {
        diskWorks.countDown();
        long next = 3 * FIRST_TERM;
        Member source = member(LEADER);
        LogEntryProto members = ScriptedPeer.stable(1, List.of(source, member), List.of());
        try (TestMember follower = start((from, target, cancelled) -> TestGroup.writeStore(target, next, 2));
                RaftProxy responder =
                        ScriptedPeer.serveConfiguration(source, follower.receiver(), index -> Optional.of(members));
                Connection leader = connect()) {
            AppendEntriesRequestProto.Builder neverCommitted = request(2 * FIRST_TERM);
            LongStream.range(0, 5).forEach(index -> neverCommitted.addEntries(entry(2 * FIRST_TERM, index)));
            var _ = ask(leader, neverCommitted);

            leader.send(
                    MessageKind.SNAPSHOT,
                    offer(next, 1).toBuilder()
                            .setLastRaftConfigurationLogEntryProto(members)
                            .build());

            Eventually.isTrue(() -> follower.member().applied() == 2);
            Path log = RatisSettings.logOf(directory.resolve(SLOW), group);
            Eventually.isTrue(() -> LogSegment.in(log, RealDisk.instance()).isEmpty());
        }
    }

    /**
     * The member's response was lost, and the leader has since truncated its log. A snapshot would end before the
     * member's log does.
     */
    @Test
    void memberWithTheLeadersFirstEntryNeedsNoSnapshot() throws Exception {
        diskWorks.countDown();
        long term = 2 * FIRST_TERM;
        try (TestMember follower = start((from, target, cancelled) -> TestGroup.writeStore(target, term, 2));
                Connection leader = connect()) {
            AppendEntriesRequestProto.Builder five = request(term);
            LongStream.range(0, 5).forEach(index -> five.addEntries(entry(term, index)));
            var _ = ask(leader, five);

            leader.send(MessageKind.SNAPSHOT, offer(term, 2));

            assertThat(leader.awaitMessage(SOON_MILLIS)).isTrue();
            InstallSnapshotReplyProto reply =
                    InstallSnapshotReplyProto.parseFrom(leader.receive().input());
            assertThat(reply.getResult()).isEqualTo(InstallSnapshotResult.ALREADY_INSTALLED);
            assertThat(reply.getSnapshotIndex()).isEqualTo(2);
            assertThat(follower.member().lastIndex()).isEqualTo(4);
        }
    }

    @Test
    void notificationInANewTermDoesNotReplaceALogThatHasTheLeadersFirstEntry() throws Exception {
        diskWorks.countDown();
        long next = 3 * FIRST_TERM;
        try (TestMember follower = start((from, target, cancelled) -> cancelled.join());
                Connection leader = connect()) {
            var _ = ask(leader, twoEntries().toBuilder());

            leader.send(
                    MessageKind.SNAPSHOT,
                    offer(2 * FIRST_TERM, 1).toBuilder()
                            .setLeaderTerm(next)
                            .setLastRaftConfigurationLogEntryProto(
                                    ScriptedPeer.stable(0, List.of(member(LEADER), member), List.of()))
                            .build());
            assertThat(leader.awaitMessage(SOON_MILLIS)).isTrue();
            assertThat(leader.receive().kind()).isEqualTo(MessageKind.SNAPSHOT.code());

            assertThat(ask(leader, request(next)).getResult())
                    .as("a member that fetches a snapshot rejects this")
                    .isEqualTo(AppendResult.SUCCESS);
            assertThat(follower.member().lastIndex()).isEqualTo(1);
        }
    }

    @Test
    void aCopyIsNotTakenWhileEntriesWaitForTheDisk() throws Exception {
        try (TestMember slow = start();
                Connection first = connect();
                Connection second = connect()) {
            try {
                first.send(MessageKind.APPEND, twoEntries());
                Eventually.isTrue(() -> slow.member().lastIndex() == 1);

                second.send(MessageKind.SNAPSHOT, offer(2 * FIRST_TERM, 9));

                assertThat(second.awaitMessage(500))
                        .as("an answer before the disk has written")
                        .isFalse();
            } finally {
                diskWorks.countDown();
            }
            assertThat(second.awaitMessage(SOON_MILLIS)).isTrue();
        }
    }

    private InstallSnapshotRequestProto offer(long term, long firstInLog) {
        return InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(request(term).getServerRequest())
                .setLeaderTerm(term)
                .setNotification(NotificationProto.newBuilder()
                        .setFirstAvailableTermIndex(
                                TermIndex.valueOf(term, firstInLog).toProto()))
                .build();
    }

    @Test
    void theTermOfANewLeaderIsOnTheDiskWhenItsFirstEntriesAreConfirmed() throws Exception {
        diskWorks.countDown();
        try (TestMember follower = start();
                Connection leader = connect()) {
            var _ = ask(leader, twoEntries().toBuilder());

            assertThat(follower.member().lastIndex()).isEqualTo(1);
            assertThat(RatisSettings.logOf(directory.resolve(SLOW), group).resolve("raft-meta.forced"))
                    .content()
                    .contains("term=" + 2 * FIRST_TERM);
        }
    }

    @Test
    void aMemberThatHasLeftAndComesBackEmptyDoesNotFollowADeposedLeader() throws Exception {
        diskWorks.countDown();
        try (TestMember before = start();
                Connection leader = connect()) {
            var _ = ask(leader, request(3 * FIRST_TERM));
            assertThat(before.member().term()).isGreaterThanOrEqualTo(3 * FIRST_TERM);
        }
        MemberFiles.forget(directory.resolve(SLOW), group, RealDisk.instance());
        FileTree.delete(directory.resolve(SLOW));

        try (TestMember again = start();
                Connection deposed = connect()) {
            assertThat(ask(deposed, request(2 * FIRST_TERM)).getResult()).isEqualTo(AppendResult.NOT_LEADER);
            assertThat(again.member().term()).isGreaterThanOrEqualTo(3 * FIRST_TERM);
        }
    }

    /** The first leader wrote its first entry, and the next leader has a different entry at that index. */
    @Test
    void aHeartbeatThatNamesNoEntryCommitsNone() throws Exception {
        diskWorks.countDown();
        long next = 3 * FIRST_TERM;
        try (TestMember follower = start();
                Connection leader = connect()) {
            var unused = ask(leader, request(2 * FIRST_TERM).addEntries(entry(2 * FIRST_TERM, 0)));

            unused = ask(leader, request(next).setLeaderCommit(9));

            assertThat(follower.member().committed())
                    .as("the last entry that is committed")
                    .isNegative();
            assertThat(ask(leader, request(next).addEntries(entry(next, 0))).getResult())
                    .as("the answer to the entry that replaces the old one")
                    .isEqualTo(AppendResult.SUCCESS);
        }
    }

    @Test
    void membershipChangeIsPendingUntilCommitted() throws Exception {
        diskWorks.countDown();
        long term = 2 * FIRST_TERM;
        List<Member> three = List.of(member(LEADER), member, member("third"));
        LogEntryProto.Builder change = LogEntryProto.newBuilder()
                .setTerm(term)
                .setConfigurationEntry(RaftConfigurationProto.newBuilder()
                        .addAllPeers(ProtoUtils.toRaftPeerProtos(RatisPeers.of(Peers.of(three), 0))));
        try (TestMember follower = start();
                Connection leader = connect()) {
            var unused = ask(leader, request(term).addEntries(change));
            assertThat(follower.member().configuration().isChanging()).isTrue();

            unused = ask(leader, request(term).addEntries(change).setLeaderCommit(0));
            assertThat(follower.member().configuration().isChanging()).isFalse();
        }
    }

    /** Retries, as a leader does, until the entry is on disk. */
    private static AppendEntriesReplyProto ask(Connection connection, AppendEntriesRequestProto.Builder request)
            throws IOException {
        while (true) {
            connection.send(MessageKind.APPEND, request.build());
            assertThat(connection.awaitMessage(SOON_MILLIS)).isTrue();
            Connection.Received answer = connection.receive();
            if (answer.kind() == MessageKind.APPEND.code()) {
                return AppendEntriesReplyProto.parseFrom(answer.input());
            }
            assertThat(answer.text()).contains("not on this member's disk yet");
        }
    }

    private TestMember start() throws IOException {
        return start((from, target, cancelled) -> {
            throw new IOException("there is no copy");
        });
    }

    private TestMember start(StateSource copies) throws IOException {
        return TestMember.start(
                directory.resolve(SLOW),
                group,
                member,
                List.of(member(LEADER), member),
                StoreOptions.defaults().withMemtableBytes(1 << 20),
                copies);
    }

    private static Member member(String id) throws IOException {
        return Member.newBuilder()
                .setId(id)
                .setAddress("127.0.0.1:" + FreePorts.one())
                .setLogAddress("127.0.0.1:" + FreePorts.one())
                .build();
    }

    /** Returns a connection that has already carried a response, so the next message on it is another response. */
    private Connection connect() throws IOException {
        Address address = Address.parse(member.getLogAddress());
        Connection connection = Connection.open(
                new InetSocketAddress(address.host(), address.port()),
                SOON_MILLIS,
                Encryption.NONE,
                ClusterTiming.DEFAULT);
        connection.send(MessageKind.APPEND, request(FIRST_TERM).build());
        assertThat(connection.awaitMessage(SOON_MILLIS)).isTrue();
        assertThat(connection.receive().kind()).isEqualTo(MessageKind.APPEND.code());
        return connection;
    }

    private AppendEntriesRequestProto twoEntries() {
        long term = 2 * FIRST_TERM; // the member may have asked for votes meanwhile
        return request(term)
                .addEntries(entry(term, 0))
                .addEntries(entry(term, 1))
                .build();
    }

    private AppendEntriesRequestProto.Builder request(long term) {
        RaftRpcRequestProto.Builder header = RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8(LEADER))
                .setReplyId(ByteString.copyFromUtf8(SLOW))
                .setRaftGroupId(RaftGroupIdProto.newBuilder()
                        .setId(RaftGroupId.valueOf(group).toByteString()));
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header)
                .setLeaderTerm(term)
                .setLeaderCommit(-1);
    }

    private static LogEntryProto entry(long term, long index) {
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder()
                        .setClientId(ClientId.randomId().toByteString()))
                .build();
    }
}
