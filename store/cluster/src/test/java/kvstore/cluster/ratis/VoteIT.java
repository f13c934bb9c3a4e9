package kvstore.cluster.ratis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import kvstore.StoreOptions;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.state.LiveDirectory;
import kvstore.cluster.v1.Member;
import kvstore.directory.CheckedText;
import kvstore.net.Address;
import kvstore.net.link.Encryption;
import kvstore.ports.FreePorts;
import kvstore.repeat.LongTest;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a member has persisted by the time it responds to a candidate. The other members are not running. */
@Timeout(1_200)
class VoteIT {
    private static final int SOON_MILLIS = 60_000;

    @TempDir
    private Path directory;

    @Test
    void voteIsDurableBeforeTheResponse() throws IOException {
        UUID group = UUID.randomUUID();
        Member voter = member("n1");
        Address address = Address.parse(voter.getLogAddress());
        try (TestMember running = TestMember.start(
                        directory.resolve("n1"),
                        group,
                        voter,
                        List.of(voter, member("n2"), member("n3")),
                        StoreOptions.defaults(),
                        (from, target, cancelled) -> {});
                Connection candidate = Connection.open(
                        new InetSocketAddress(address.host(), address.port()),
                        SOON_MILLIS,
                        Encryption.NONE,
                        ClusterTiming.DEFAULT)) {
            for (int term = 100; term <= 1_000; term += 100) {
                candidate.send(MessageKind.VOTE, requestOf("n2", group, term));
                assertThat(candidate.awaitMessage(SOON_MILLIS)).isTrue();
                RequestVoteReplyProto vote = RequestVoteReplyProto.parseFrom(
                        Transport.answer(candidate).input());

                assertThat(vote.getServerReply().getSuccess()).isTrue();
                assertThat(running.member().term()).isGreaterThanOrEqualTo(term);
                assertThat(forcedNotes())
                        .as("what was forced")
                        .contains(new String(CheckedText.encode("term=" + term + "\nvotedFor=n2\n"), UTF_8));
            }
        }
    }

    @Test
    @LongTest
    void memberWithoutVotingRightGrantsNoVote() throws IOException {
        UUID group = UUID.randomUUID();
        Member voter = member("n1");
        Address address = Address.parse(voter.getLogAddress());
        Receiver receiver = Receiver.listen(address, Encryption.NONE);
        receiver.votingRight().suspend();
        try (TestMember running = TestMember.start(
                        directory.resolve("n1"),
                        group,
                        voter,
                        List.of(voter, member("n2"), member("n3")),
                        StoreOptions.defaults(),
                        (from, target, cancelled) -> {},
                        receiver);
                Connection candidate = Connection.open(
                        new InetSocketAddress(address.host(), address.port()),
                        SOON_MILLIS,
                        Encryption.NONE,
                        ClusterTiming.DEFAULT)) {
            candidate.send(MessageKind.VOTE, requestOf("n2", group, 100));
            assertThat(candidate.awaitMessage(SOON_MILLIS)).isTrue();

            assertThatThrownBy(() -> Transport.answer(candidate))
                    .hasMessageContaining("another node may be running with the same identity");
            assertThat(running.member().term()).isLessThan(100);
        }
    }

    @Test
    @LongTest
    void unknownCandidateNeedsANewerLogAndAnUnusedTerm() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            group.startAll();
            String voter = group.nameOf(group.follower());
            for (Member other : group.members()) {
                if (!other.getId().equals(voter)) {
                    group.stop(other.getId());
                }
            }
            TermIndex newer = TermIndex.valueOf(99, 99);

            assertThat(grants(group, voter, "removed", TermIndex.valueOf(1, 0))).isFalse();
            assertThat(group.member(voter).term())
                    .as("the term, which a removed member must not raise")
                    .isLessThan(100);
            assertThat(grants(group, voter, "added", newer)).isTrue();

            group.stop(voter);
            group.start(voter);
            for (String rival : List.of("added-too", voter.equals("n1") ? "n2" : "n1")) {
                assertThat(grants(group, voter, rival, newer))
                        .as("a second vote, for %s", rival)
                        .isFalse();
            }
        }
    }

    /** Requests a vote for term 100. */
    private static boolean grants(TestGroup group, String voter, String candidate, TermIndex last) throws IOException {
        RequestVoteRequestProto.Builder request =
                requestOf(candidate, group.id().getUuid(), 100).toBuilder().setCandidateLastEntry(last.toProto());
        request.getServerRequestBuilder().setReplyId(ByteString.copyFromUtf8(voter));
        try (Connection connection = Connection.open(
                group.receiverOf(voter).address(), SOON_MILLIS, Encryption.NONE, ClusterTiming.DEFAULT)) {
            connection.send(MessageKind.VOTE, request.build());
            assertThat(connection.awaitMessage(SOON_MILLIS)).isTrue();
            return RequestVoteReplyProto.parseFrom(Transport.answer(connection).input())
                    .getServerReply()
                    .getSuccess();
        }
    }

    private static Member member(String id) throws IOException {
        return Member.newBuilder()
                .setId(id)
                .setAddress("127.0.0.1:" + FreePorts.one())
                .setLogAddress("127.0.0.1:" + FreePorts.one())
                .build();
    }

    private static RequestVoteRequestProto requestOf(String candidate, UUID group, int term) {
        return RequestVoteRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(ByteString.copyFromUtf8(candidate))
                        .setReplyId(ByteString.copyFromUtf8("n1"))
                        .setRaftGroupId(RaftGroupIdProto.newBuilder()
                                .setId(RaftGroupId.valueOf(group).toByteString()))
                        .setCallId(1))
                .setCandidateTerm(term)
                .build();
    }

    private List<String> forcedNotes() throws IOException {
        List<Path> notes = LiveDirectory.files(directory).stream()
                .filter(file -> file.endsWith("raft-meta.forced"))
                .toList();
        return notes.isEmpty() ? List.of() : List.of(Files.readString(notes.get(0)));
    }
}
