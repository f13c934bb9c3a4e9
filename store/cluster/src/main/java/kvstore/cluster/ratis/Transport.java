package kvstore.cluster.ratis;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.contacts.Contacts;
import kvstore.cluster.contacts.RetryDelay;
import kvstore.net.Address;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.util.MemoizedCheckedSupplier;
import org.apache.ratis.util.ProtoUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member's Ratis RPC implementation. Log replication uses a persistent connection in {@link LogSender}. All other
 * requests are rare and each opens its own connection, so that an unresponsive peer blocks nothing else.
 *
 * <p><b>Threads.</b> Thread-safe. The RPC methods block until the response arrives.
 */
final class Transport implements RaftServerRpc {
    private static final Logger LOG = LoggerFactory.getLogger(Transport.class);
    private static final int PAUSE_MILLIS = 20;

    private final RaftServer server;
    private final Receiver receiver;
    private final ClusterTiming timing;
    private final RaftMetadata notes;
    private final Map<RaftPeerId, InetSocketAddress> addresses = new ConcurrentHashMap<>();
    private final Map<RaftGroupId, PreferredFollowers> orders = new ConcurrentHashMap<>();
    private final AppendGuard entries;
    private final Set<LogSender> catchingUp = ConcurrentHashMap.newKeySet();

    /** Created on first use, because Ratis creates the transport before the member. */
    private final MemoizedCheckedSupplier<ConfigurationGuard, IOException> configuration;

    private final AtomicLong unreadableIndex = new AtomicLong(RaftLog.INVALID_LOG_INDEX);

    private volatile long rejectedUntilNanos = System.nanoTime();
    private volatile boolean resigning;

    Transport(RaftServer server, Receiver receiver, RaftMetadata notes) {
        this.server = server;
        this.notes = notes;
        this.receiver = receiver;
        this.timing = receiver.contacts().timing();
        this.entries = new AppendGuard(server, this);
        this.configuration =
                MemoizedCheckedSupplier.valueOf(() -> new ConfigurationGuard(server.getDivision(group()), notes));
    }

    static Transport of(RaftServer.Division member) {
        return (Transport) member.getRaftServer().getServerRpc();
    }

    /** Each server hosts one group. */
    private RaftGroupId group() {
        return server.getGroupIds().iterator().next();
    }

    ConfigurationGuard configuration() throws IOException {
        return configuration.get();
    }

    /** Returns whether a leader has recently rejected this member as a candidate that is not in the group. */
    boolean wasRejectedAsRemoved() {
        return System.nanoTime() - rejectedUntilNanos < 0;
    }

    ClusterTiming timing() {
        return timing;
    }

    Receiver receiver() {
        return receiver;
    }

    AppendGuard entries() {
        return entries;
    }

    EarlyElection earlyElection() {
        return new EarlyElection(server, this, receiver.votingRight());
    }

    @Override
    public void start() {
        receiver.add(server);
    }

    @Override
    public InetSocketAddress getInetSocketAddress() {
        return receiver.address();
    }

    @Override
    public RpcType getRpcType() {
        return new TransportType();
    }

    /** Also called when a member's address changes. */
    @Override
    public void addRaftPeers(Collection<RaftPeer> peers) {
        for (RaftPeer peer : peers) {
            addresses.put(peer.getId(), address(peer.getAddress()));
        }
    }

    static InetSocketAddress address(String text) {
        Address address = Address.parse(text);
        return InetSocketAddress.createUnresolved(address.host(), address.port());
    }

    /** See {@link RatisMember#setResigning}. */
    void setResigning(boolean resigning) {
        this.resigning = resigning;
    }

    boolean isResigning() {
        return resigning;
    }

    /** Returns the senders whose followers are fetching a snapshot or the entries after it. */
    Set<LogSender> catchingUp() {
        return catchingUp;
    }

    /** Returns the index from which a sender has last failed to read the log; negative if there is none to examine. */
    AtomicLong unreadableIndex() {
        return unreadableIndex;
    }

    PreferredFollowers orderOf(RaftGroupId group) {
        return orders.computeIfAbsent(group, first -> new PreferredFollowers());
    }

    /** Throws if the member is partitioned from this node. Call before sending on an existing connection. */
    void checkContact(RaftPeerId member) throws IOException {
        receiver.partitions().check(member.toString());
    }

    Connection connect(RaftPeerId member) throws IOException {
        checkContact(member);
        InetSocketAddress address = receiver.addressBook()
                .of(member.toString())
                .map(found -> address(found.getLogAddress()))
                .orElse(addresses.get(member));
        if (address == null) {
            throw new IOException("no address is known of member " + member);
        }
        return connect(address, receiver.contacts());
    }

    static Connection connect(InetSocketAddress address, Contacts contacts) throws IOException {
        ClusterTiming timing = contacts.timing();
        return Connection.open(
                address,
                (int) timing.connectTimeout().toMillis(),
                contacts.login().encryption(),
                timing);
    }

    DurableVote vote() {
        return notes.vote();
    }

    /** Makes the sender's term durable. Call before this member processes a leader's request. */
    void beforeRequestOfLeader(RaftGroupId group, long leaderTerm) throws IOException {
        RaftServer.Division member = server.getDivision(group);
        vote().keepTerm(Math.max(leaderTerm, member.getInfo().getCurrentTerm()));
        LostVoteWrite.repeat(member);
    }

    /** Persists the candidate's vote for itself before sending the request. */
    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        receiver.votingRight().check();
        if (request.getPreVote()) {
            vote().keepTerm(request.getCandidateTerm());
        } else {
            vote().keepVote(request.getCandidateTerm(), server.getId().toString());
        }
        RaftServer.Division member = server.getDivision(group());
        ElectionLock.install(member);
        DivisionInfo self = member.getInfo();
        Connection.Received response = VoteRequestGuard.askWhile(self::isCandidate, () -> {
            ForcedElection.endIfRepeated(member);
            if (configuration().isUnverified()) {
                repairConfigurationFrom(
                        RaftPeerId.valueOf(request.getServerRequest().getReplyId()));
            }
            configuration().beforeVote(RaftLog.INVALID_LOG_INDEX);
            if (!self.isCandidate()) {
                throw new IOException("the election has ended");
            }
            return ask(MessageKind.VOTE, Padding.addTo(request), request.getServerRequest());
        });
        RequestVoteReplyProto vote = RequestVoteReplyProto.parseFrom(response.input());
        if (vote.getShouldShutdown()) {
            rejectedUntilNanos = System.nanoTime() + timing.failoverTimeout().toNanos();
        }
        return DemotedVoter.withoutShutdown(vote);
    }

    /** Returns a peer's last committed configuration, which covers the log at least up to the index. */
    LogEntryProto requestConfiguration(RaftPeerId peer, long index) throws IOException {
        try (Connection connection = connect(peer)) {
            return requestConfiguration(connection, headerTo(peer), index, timing);
        }
    }

    static LogEntryProto requestConfiguration(
            Connection connection, RaftRpcRequestProto header, long index, ClusterTiming timing) throws IOException {
        RequestVoteRequestProto request = RequestVoteRequestProto.newBuilder()
                .setServerRequest(header)
                .setCandidateLastEntry(TermIndexProto.newBuilder().setIndex(index))
                .build();
        return LogEntryProto.parseFrom(exchange(connection, MessageKind.CONFIGURATION, request, header, timing)
                .input());
    }

    /** Compares an unverified configuration with a peer's. */
    void repairConfigurationFrom(RaftPeerId peer) throws IOException {
        configuration().repairFrom(index -> requestConfiguration(peer, index));
    }

    RaftRpcRequestProto headerTo(RaftPeerId peer) {
        return header(server.getId(), peer, group());
    }

    static RaftRpcRequestProto header(RaftPeerId self, RaftPeerId peer, RaftGroupId group) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(self.toByteString())
                .setReplyId(peer.toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(group))
                .build();
    }

    RequestVoteReplyProto requestEarlyPreVote(RequestVoteRequestProto request) throws IOException {
        return RequestVoteReplyProto.parseFrom(ask(MessageKind.EARLY_PRE_VOTE, request, request.getServerRequest())
                .input());
    }

    /** Used only for heartbeats; entries go through a {@link LogSender}. */
    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) throws IOException {
        return AppendEntriesReplyProto.parseFrom(
                ask(MessageKind.APPEND, request, request.getServerRequest()).input());
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) throws IOException {
        return InstallSnapshotReplyProto.parseFrom(
                ask(MessageKind.SNAPSHOT, request, request.getServerRequest()).input());
    }

    /**
     * Reports a failure as a refusal, so that the leadership transfer times out. After an early exception, Ratis would never
     * end the transfer, and would reject writes for the rest of the term.
     */
    @Override
    public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request) {
        RaftRpcRequestProto header = request.getServerRequest();
        try {
            return StartLeaderElectionReplyProto.parseFrom(
                    ask(MessageKind.ELECTION, request, header).input());
        } catch (IOException | RuntimeException e) {
            LOG.info(
                    "cannot ask {} to become the leader: {}",
                    header.getReplyId().toStringUtf8(),
                    e.getMessage());
            return StartLeaderElectionReplyProto.getDefaultInstance();
        }
    }

    private Connection.Received ask(MessageKind kind, MessageLite request, RaftRpcRequestProto header)
            throws IOException {
        RaftPeerId member = RaftPeerId.valueOf(header.getReplyId());
        try (Connection connection = kind == MessageKind.VOTE ? connectPatiently(member) : connect(member)) {
            return exchange(connection, kind, request, header, timing);
        }
    }

    private static Connection.Received exchange(
            Connection connection,
            MessageKind kind,
            MessageLite request,
            RaftRpcRequestProto header,
            ClusterTiming timing)
            throws IOException {
        connection.send(kind, request);
        if (!connection.awaitMessage((int) timing.responseTimeout().toMillis())) {
            throw new IOException("member " + header.getReplyId().toStringUtf8() + " does not answer");
        }
        return answer(connection);
    }

    /**
     * Retries refused connections, so that the first of several starting nodes waits for its peers instead of losing
     * its election.
     */
    private Connection connectPatiently(RaftPeerId member) throws IOException {
        long started = System.nanoTime();
        while (true) {
            try {
                return connect(member);
            } catch (ConnectException refused) {
                if (System.nanoTime() - started > timing.responseTimeout().toNanos()) {
                    throw refused;
                }
                RetryDelay.millis(PAUSE_MILLIS, "another vote was asked for");
            }
        }
    }

    /** Reads a response whose first byte has arrived. */
    static Connection.Received answer(Connection connection) throws IOException {
        Connection.Received answer = connection.receive();
        if (answer.kind() == MessageKind.REFUSED.code()) {
            throw new IOException(answer.text());
        }
        return answer;
    }

    /** Does nothing, because each request opens a new connection. */
    @Override
    public void handleException(RaftPeerId member, Exception failure, boolean reconnect) {}

    @Override
    public void close() {
        receiver.remove(server);
    }
}
