package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import kvstore.StoreOptions;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.group.Peers;
import kvstore.cluster.node.TestCluster;
import kvstore.cluster.v1.Member;
import kvstore.net.Address;
import kvstore.net.link.Encryption;
import kvstore.repeat.LongTest;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@LongTest
@Timeout(600)
class LearnerTimerIT {
    private static final int SOON_MILLIS = 60_000;

    private final UUID group = UUID.randomUUID();

    @Test
    @SuppressWarnings("try") // the member only has to be running
    void learnerHasNoTimerThatCouldDeadlockOnPromotion(@TempDir Path directory) throws IOException {
        Member self = TestCluster.newMember("n2");
        Member other = TestCluster.newMember("n1");
        Address address = Address.parse(self.getLogAddress());
        try (TestMember learner = TestMember.start(
                        directory, group, self, List.of(), StoreOptions.defaults(), (from, target, cancelled) -> {});
                Connection leader = Connection.open(
                        new InetSocketAddress(address.host(), address.port()),
                        SOON_MILLIS,
                        Encryption.NONE,
                        ClusterTiming.DEFAULT)) {
            assertThat(timersOf(self)).as("at the start").isOne();

            append(leader, other, self, 0, members(other).addListeners(peer(self)));
            assertThat(timersOf(self)).as("of a spare that hears of members").isZero();

            append(leader, other, self, 1, members(other).addPeers(peer(self)));
            assertThat(learner.member().configuration().members().isVoter(self.getId()))
                    .isTrue();
            assertThat(threadsOf(self))
                    .as("of a voter")
                    .anyMatch(name -> name.matches(".*-(FollowerState|LeaderElection.*)"));
        }
    }

    private static long timersOf(Member member) {
        return threadsOf(member).stream()
                .filter(name -> name.endsWith("-FollowerState"))
                .count();
    }

    private static List<String> threadsOf(Member member) {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith(member.getId()))
                .toList();
    }

    private static RaftConfigurationProto.Builder members(Member voter) {
        return RaftConfigurationProto.newBuilder().addPeers(peer(voter));
    }

    private static RaftPeerProto peer(Member member) {
        return RatisPeers.of(List.of(Peers.of(member)), 0).get(0).getRaftPeerProto();
    }

    private void append(Connection leader, Member from, Member to, long index, RaftConfigurationProto.Builder members)
            throws IOException {
        AppendEntriesRequestProto.Builder request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(ByteString.copyFromUtf8(from.getId()))
                        .setReplyId(ByteString.copyFromUtf8(to.getId()))
                        .setRaftGroupId(RaftGroupIdProto.newBuilder()
                                .setId(RaftGroupId.valueOf(group).toByteString())))
                .setLeaderTerm(1)
                .setLeaderCommit(-1)
                .addEntries(
                        LogEntryProto.newBuilder().setTerm(1).setIndex(index).setConfigurationEntry(members));
        if (index > 0) {
            request.setPreviousLog(TermIndex.valueOf(1, index - 1).toProto());
        }
        leader.send(MessageKind.APPEND, request.build());
        assertThat(leader.awaitMessage(SOON_MILLIS)).isTrue();
        var _ = Transport.answer(leader);
    }
}
