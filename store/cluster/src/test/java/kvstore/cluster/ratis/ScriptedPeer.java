package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.group.Members;
import kvstore.cluster.group.Peers;
import kvstore.cluster.v1.Member;
import kvstore.io.internal.BackgroundThreads;
import kvstore.net.Address;
import kvstore.net.link.Encryption;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.NotificationProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.util.ProtoUtils;

/**
 * Sends Raft messages to a running member in the name of another, to reach states that real peers pass only briefly.
 *
 * @param from the ID of the member that the test acts as
 * @param to the ID of the recipient
 */
record ScriptedPeer(TestGroup group, String from, String to) {
    /** The term of all scripted entries. Real members do not reach it on their own. */
    static final long TERM = 1_000;

    private static final int TIMEOUT_MILLIS = 300_000;

    static LogEntryProto stable(long index, List<Member> voters, List<Member> learners) {
        return entry(index)
                .setConfigurationEntry(RaftConfigurationProto.newBuilder()
                        .addAllPeers(peers(voters))
                        .addAllListeners(peers(learners)))
                .build();
    }

    static LogEntryProto joint(long index, List<Member> oldVoters, List<Member> newVoters) {
        return joint(index, new Members(oldVoters, List.of()), new Members(newVoters, List.of()));
    }

    static LogEntryProto joint(long index, Members before, Members after) {
        return entry(index)
                .setConfigurationEntry(RaftConfigurationProto.newBuilder()
                        .addAllOldPeers(peers(before.voters()))
                        .addAllOldListeners(peers(before.learners()))
                        .addAllPeers(peers(after.voters()))
                        .addAllListeners(peers(after.learners())))
                .build();
    }

    static LogEntryProto noOp(long index) {
        return entry(index)
                .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder()
                        .setClientId(ClientId.randomId().toByteString()))
                .build();
    }

    private static LogEntryProto.Builder entry(long index) {
        return LogEntryProto.newBuilder().setTerm(TERM).setIndex(index);
    }

    private static Iterable<RaftPeerProto> peers(List<Member> members) {
        return ProtoUtils.toRaftPeerProtos(RatisPeers.of(Peers.of(members), 0));
    }

    /** Responds to the requests that a running member sends to another, which must be down. */
    static RaftProxy serve(Member absent, Receiver running, RaftProxy.Handler handler) throws IOException {
        return new RaftProxy(
                Address.parse(absent.getLogAddress()), running, handler, BackgroundThreads.named("scripted-peer"));
    }

    /** Responds with the committed configuration for an index or, if there is none, with an error. */
    static RaftProxy serveConfiguration(
            Member absent, Receiver running, LongFunction<Optional<LogEntryProto>> committed) throws IOException {
        return serve(
                absent,
                running,
                (request, link) -> request.kind() == MessageKind.CONFIGURATION.code()
                        ? committed
                                .apply(((RequestVoteRequestProto) request.body())
                                        .getCandidateLastEntry()
                                        .getIndex())
                                .orElseThrow(() -> new IOException("no configuration"))
                        : rejection(request).build());
    }

    static RequestVoteReplyProto.Builder rejection(RaftProxy.Request vote) {
        return RequestVoteReplyProto.newBuilder()
                .setServerReply(
                        RaftRpcReplyProto.newBuilder().setReplyId(vote.header().getReplyId()));
    }

    /** Sends consecutive entries, in the term of the last one, without committing them. */
    void append(List<LogEntryProto> entries) throws IOException {
        var _ = call(MessageKind.APPEND, appendOf(entries));
    }

    /** Like {@link #append}, but returns false if the recipient responds with an error. */
    boolean tryAppend(List<LogEntryProto> entries) throws IOException {
        return exchange(MessageKind.APPEND, appendOf(entries)).kind() == MessageKind.APPEND.code();
    }

    private AppendEntriesRequestProto appendOf(List<LogEntryProto> entries) {
        AppendEntriesRequestProto.Builder request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header())
                .setLeaderTerm(entries.getLast().getTerm())
                .setLeaderCommit(-1)
                .addAllEntries(entries);
        long first = entries.get(0).getIndex();
        if (first > 0) {
            request.setPreviousLog(TermIndex.valueOf(TERM, first - 1).toProto());
        }
        return request.build();
    }

    /** Sends a snapshot notification with the leader's configuration. */
    void offerSnapshot(long firstInLog, LogEntryProto configuration) throws IOException {
        var _ = call(
                MessageKind.SNAPSHOT,
                InstallSnapshotRequestProto.newBuilder()
                        .setServerRequest(header())
                        .setLeaderTerm(TERM)
                        .setNotification(NotificationProto.newBuilder()
                                .setFirstAvailableTermIndex(
                                        TermIndex.valueOf(TERM, firstInLog).toProto()))
                        .setLastRaftConfigurationLogEntryProto(configuration)
                        .build());
    }

    /** Makes the recipient a candidate at once, unless it is one already. */
    void startElection(TermIndex last) throws IOException {
        StartLeaderElectionRequestProto request = StartLeaderElectionRequestProto.newBuilder()
                .setServerRequest(header())
                .setLeaderLastEntry(last.toProto())
                .build();
        var _ = call(MessageKind.ELECTION, request);
    }

    /** Requests a vote for a term after {@link #TERM}. Returns empty if the recipient responds with an error. */
    Optional<RequestVoteReplyProto> requestVote(TermIndex last) throws IOException {
        Connection.Received response = exchange(
                MessageKind.VOTE,
                RequestVoteRequestProto.newBuilder()
                        .setServerRequest(header())
                        .setCandidateTerm(2 * TERM)
                        .setCandidateLastEntry(last.toProto())
                        .build());
        return response.kind() == MessageKind.REFUSED.code()
                ? Optional.empty()
                : Optional.of(RequestVoteReplyProto.parseFrom(response.input()));
    }

    /** Returns whether the recipient votes for a log that ends at the given index in {@link #TERM}. */
    boolean getsVote(long lastIndex) throws IOException {
        return getsVote(TermIndex.valueOf(TERM, lastIndex));
    }

    boolean getsVote(TermIndex last) throws IOException {
        return requestVote(last)
                .filter(vote -> vote.getServerReply().getSuccess())
                .isPresent();
    }

    private RaftRpcRequestProto.Builder header() {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8(from))
                .setReplyId(ByteString.copyFromUtf8(to))
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(group.id()));
    }

    private Connection.Received call(MessageKind kind, MessageLite request) throws IOException {
        Connection.Received response = exchange(kind, request);
        assertThat(response.kind()).as(response::text).isEqualTo(kind.code());
        return response;
    }

    private Connection.Received exchange(MessageKind kind, MessageLite request) throws IOException {
        try (Connection connection = Connection.open(
                group.receiverOf(to).address(), TIMEOUT_MILLIS, Encryption.NONE, ClusterTiming.DEFAULT)) {
            connection.send(kind, request);
            assertThat(connection.awaitMessage(TIMEOUT_MILLIS))
                    .as("a response from %s", to)
                    .isTrue();
            return connection.receive();
        }
    }
}
