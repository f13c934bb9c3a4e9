package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import kvstore.StoreOptions;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.group.Members;
import kvstore.cluster.group.Peers;
import kvstore.cluster.node.TestCluster;
import kvstore.cluster.v1.Member;
import kvstore.net.Address;
import kvstore.net.link.Encryption;
import kvstore.repeat.LongTest;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.NotificationProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@LongTest
@Timeout(600)
class AnnouncementIT {
    private static final int SOON_MILLIS = 60_000;

    private final UUID group = UUID.randomUUID();
    private List<Member> all;
    private TestMember running;
    private Connection leader;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        Member self = TestCluster.newMember("n1");
        all = List.of(self, TestCluster.newMember("n2"), TestCluster.newMember("n3"));
        Address address = Address.parse(self.getLogAddress());
        running = TestMember.start(
                directory.resolve("n1"),
                group,
                self,
                List.of(),
                StoreOptions.defaults(),
                (from, target, cancelled) -> cancelled.join());
        leader = Connection.open(
                new InetSocketAddress(address.host(), address.port()),
                SOON_MILLIS,
                Encryption.NONE,
                ClusterTiming.DEFAULT);
    }

    @AfterEach
    void stop() throws IOException {
        leader.close();
        running.close();
    }

    @Test
    void repeatedOfferNeverClearsTheConfiguration() throws IOException {
        offerCopy(1, 50, all);
        Members known = running.member().configuration().members();

        offerCopy(1, 50, all);

        assertThat(known.all()).hasSize(3);
        assertThat(running.member().configuration().members())
                .as("the members, which were set once")
                .isSameAs(known);
    }

    @Test
    void aLeaderThatHasSleptDoesNotBringEarlierMembersBack() throws IOException {
        offerCopy(2, 50, all);

        offerCopy(1, 40, all.subList(0, 2));

        assertThat(running.member().configuration().members().all()).hasSize(3);
    }

    /** Offers a snapshot from the second member to the first. */
    private void offerCopy(long term, long index, List<Member> named) throws IOException {
        RaftConfigurationProto.Builder members = RaftConfigurationProto.newBuilder()
                .addAllPeers(ProtoUtils.toRaftPeerProtos(RatisPeers.of(Peers.of(named), 0)));
        leader.send(
                MessageKind.SNAPSHOT,
                InstallSnapshotRequestProto.newBuilder()
                        .setServerRequest(RaftRpcRequestProto.newBuilder()
                                .setRequestorId(
                                        ByteString.copyFromUtf8(all.get(1).getId()))
                                .setReplyId(ByteString.copyFromUtf8(all.get(0).getId()))
                                .setRaftGroupId(RaftGroupIdProto.newBuilder()
                                        .setId(RaftGroupId.valueOf(group).toByteString())))
                        .setLeaderTerm(term)
                        .setNotification(NotificationProto.newBuilder()
                                .setFirstAvailableTermIndex(
                                        TermIndex.valueOf(1, 100).toProto()))
                        .setLastRaftConfigurationLogEntryProto(LogEntryProto.newBuilder()
                                .setTerm(1)
                                .setIndex(index)
                                .setConfigurationEntry(members))
                        .build());
        assertThat(leader.awaitMessage(SOON_MILLIS)).isTrue();
        var _ = Transport.answer(leader);
    }
}
