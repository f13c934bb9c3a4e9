package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import kvstore.StoreOptions;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.v1.Member;
import kvstore.net.link.Encryption;
import kvstore.ports.FreePorts;
import kvstore.waiting.Eventually;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(600)
class ReceiverIT {
    private static final int SOON_MILLIS = 30_000;

    @TempDir
    private Path directory;

    @Test
    void entriesForAnotherNodeAreRefusedByName() throws Exception {
        UUID group = UUID.randomUUID();
        int port = FreePorts.one();
        Member self = Member.newBuilder()
                .setId("n1-000001")
                .setAddress("127.0.0.1:1")
                .setLogAddress("127.0.0.1:" + port)
                .build();
        try (TestMember node = TestMember.start(
                        directory.resolve("n1"),
                        group,
                        self,
                        List.of(self),
                        StoreOptions.defaults(),
                        (from, target, cancelled) -> {});
                Connection sender = Connection.open(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                        SOON_MILLIS,
                        Encryption.NONE,
                        ClusterTiming.DEFAULT)) {
            GroupMember leader = node.member();
            Eventually.isTrue(leader::leads);

            // A leader sends this to itself if a follower has advertised a wildcard address.
            sender.send(
                    MessageKind.APPEND,
                    AppendEntriesRequestProto.newBuilder()
                            .setServerRequest(header(group, "n1-000001", "n2-000002"))
                            .setLeaderTerm(leader.term())
                            .build());

            assertThat(sender.awaitMessage(SOON_MILLIS)).isTrue();
            assertThatThrownBy(() -> Transport.answer(sender))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("node n1-000001 is at this address, and not n2-000002");
            assertThat(leader.leads()).isTrue();
        }
    }

    private static RaftRpcRequestProto header(UUID group, String from, String to) {
        return RaftRpcRequestProto.newBuilder()
                .setRaftGroupId(RaftGroupIdProto.newBuilder()
                        .setId(RaftGroupId.valueOf(group).toByteString()))
                .setRequestorId(ByteString.copyFromUtf8(from))
                .setReplyId(ByteString.copyFromUtf8(to))
                .build();
    }
}
