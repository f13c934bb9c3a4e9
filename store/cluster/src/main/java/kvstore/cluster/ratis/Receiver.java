package kvstore.cluster.ratis;

import static kvstore.cluster.contacts.TimingOption.IDLE_TIMEOUT;
import static kvstore.cluster.contacts.TimingOption.REJECTION_TIMEOUT;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import kvstore.cluster.contacts.AddressBook;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.contacts.Contacts;
import kvstore.cluster.contacts.Partitions;
import kvstore.cluster.contacts.TimingOption;
import kvstore.cluster.contacts.VotingRight;
import kvstore.net.Address;
import kvstore.net.Audit;
import kvstore.net.Caller;
import kvstore.net.Claim;
import kvstore.net.Login;
import kvstore.net.link.Authentication;
import kvstore.net.link.BlockingConnection;
import kvstore.net.link.Callbacks;
import kvstore.net.link.Encryption;
import kvstore.net.link.Failures;
import kvstore.net.link.OpenFiles;
import kvstore.net.link.Sockets;
import kvstore.net.link.Workers;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.ProtoUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server side of the Raft transport, with one thread per connection. All groups of a node share it, and each
 * message names its group. Thread-safe.
 */
public final class Receiver implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(Receiver.class);

    /** Far more than there are members in all groups together. */
    private static final int MAX_CONNECTIONS = (int) Math.min(1_000, OpenFiles.most() / 8);

    /** Delay after a failed accept, which would often fail again at once, as when file descriptors are exhausted. */
    private static final long PAUSE_MILLIS = 200;

    private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final long ENDS_WITHIN_MILLIS = 5_000;

    /** How long a vote request waits for its group to start. Shorter than the candidate's timeout. */
    private static final long BEGINS_WITHIN_MILLIS = 600;

    private final Map<RaftGroupId, RaftServer> servers = new ConcurrentHashMap<>();
    private final ServerSocket listening;
    private final ThreadFactory threads = Workers.named("kvstore-log");
    private final Thread acceptor = threads.newThread(this::accept);
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();

    /** The header of the last AppendEntries request on each connection from a leader. */
    private final Map<Connection, RaftRpcRequestProto> lastAppends = new ConcurrentHashMap<>();

    private final Contacts contacts;

    /** The number of connections, including those still in the handshake. */
    private final AtomicInteger served = new AtomicInteger();

    private Receiver(ServerSocket listening, Encryption encryption, ClusterTiming timing) {
        this.contacts = new Contacts(Login.of(encryption), timing);
        this.listening = listening;
    }

    /** Listens for other members, with the default timing. */
    public static Receiver listen(Address at, Encryption encryption) throws IOException {
        return listen(at, encryption, ClusterTiming.DEFAULT);
    }

    /** Listens for other members. All members that use this receiver have the given timing. */
    public static Receiver listen(Address at, Encryption encryption, ClusterTiming timing) throws IOException {
        ServerSocket socket;
        try {
            socket = Sockets.listen(at);
        } catch (SocketException e) {
            throw new IOException(
                    "cannot listen for other nodes: " + at.cannotListen(e).getMessage(), e);
        }
        Receiver receiver = new Receiver(socket, encryption, timing);
        receiver.acceptor.start();
        return receiver;
    }

    /** Returns the injected network partitions. */
    public Partitions partitions() {
        return contacts.partitions();
    }

    /** Returns the discovered addresses of other nodes. */
    public AddressBook addressBook() {
        return contacts.addressBook();
    }

    /** Returns whether this node's replicas may vote. */
    public VotingRight votingRight() {
        return contacts.votingRight();
    }

    /** Returns the partitions, addresses and voting right together. */
    public Contacts contacts() {
        return contacts;
    }

    /** Starts routing the messages for a server's groups to that server. */
    synchronized void add(RaftServer server) {
        server.getGroupIds().forEach(group -> servers.put(group, server));
        notifyAll();
    }

    /**
     * Waits briefly for a group to start. When many groups start at once, a vote request can arrive before the local
     * member is running.
     */
    private synchronized void awaitGroup(RaftGroupId group) {
        long started = System.nanoTime();
        for (long left = BEGINS_WITHIN_MILLIS;
                left > 0 && !servers.containsKey(group) && !listening.isClosed();
                left = BEGINS_WITHIN_MILLIS - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - started)) {
            try {
                wait(left);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // a restarted server is another object
    void remove(RaftServer server) {
        servers.values().removeIf(known -> known == server);
    }

    /** Returns the number of groups that run on this node. */
    int groupCount() {
        return servers.size();
    }

    /** Returns the number of log entries that the damaged replicas of this node cannot purge. */
    long pinnedEntries() {
        return servers.values().stream()
                .mapToLong(server -> transport(server).entries().pinnedEntries())
                .sum();
    }

    /** Returns the number of groups in which this node retains its log for a member that has fetched a snapshot. */
    int groupsWithSnapshotReceivers() {
        return (int) servers.values().stream()
                .filter(server -> !transport(server).catchingUp().isEmpty())
                .count();
    }

    private RaftServer server(RaftRpcRequestProto header) throws IOException {
        partitions().check(header.getRequestorId().toStringUtf8());
        RaftGroupId group = ProtoUtils.toRaftGroupId(header.getRaftGroupId());
        RaftServer server = servers.get(group);
        if (server == null) {
            throw new IOException("this node is not a member of group " + group.getUuid());
        }
        if (!header.getReplyId().equals(server.getId().toByteString())) {
            throw new IOException("node " + server.getId() + " is at this address, and not "
                    + header.getReplyId().toStringUtf8()
                    + Authentication.WRONG_NODE_ADVICE);
        }
        return server;
    }

    InetSocketAddress address() {
        return (InetSocketAddress) listening.getLocalSocketAddress();
    }

    private void accept() {
        long quietUntilNanos = System.nanoTime();
        while (!listening.isClosed()) {
            try {
                begin(listening.accept());
            } catch (IOException | RuntimeException | OutOfMemoryError e) { // the error means no thread can be created
                if (listening.isClosed()) {
                    return;
                }
                if (System.nanoTime() - quietUntilNanos >= 0) {
                    LOG.warn("other nodes cannot connect: {}; will retry", e.getMessage());
                    quietUntilNanos = System.nanoTime() + QUIET_NANOS;
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS));
            }
        }
    }

    private void begin(Socket socket) throws IOException {
        try {
            if (served.get() < MAX_CONNECTIONS) {
                threads.newThread(() -> serve(socket)).start();
            } else {
                try (Connection refused = new Connection(BlockingConnection.plain(socket), contacts.timing())) {
                    refused.refuse("this node has " + MAX_CONNECTIONS
                            + " connections from other nodes, which is the limit; check whether"
                            + " clients are connecting to the Raft port by mistake");
                }
            }
        } catch (IOException | RuntimeException | Error e) {
            try (socket) {
                throw e;
            }
        }
    }

    private void serve(Socket socket) {
        served.incrementAndGet();
        try (socket;
                BlockingConnection wire =
                        BlockingConnection.accept(socket, contacts.login().encryption());
                Connection connection = new Connection(wire, contacts.timing())) {
            Optional<String> refusal = refusalOf(wire.claim());
            if (refusal.isEmpty()) {
                serve(connection);
            } else if (connection.awaitMessage(millis(REJECTION_TIMEOUT))) {
                Audit.refusal(
                        Caller.at(socket.getRemoteSocketAddress(), false, wire.claim()), "the log", refusal.get());
                connection.refuse(refusal.get());
                connection.discardFor(millis(REJECTION_TIMEOUT));
            }
        } catch (IOException gone) {
            // The peer has stopped or is no longer the leader. It reconnects when it needs to.
            LOG.debug("a connection has ended", gone);
        } finally {
            served.decrementAndGet();
        }
    }

    private static Optional<String> refusalOf(Claim claim) {
        if (claim.equals(Claim.UNCHECKED) || claim.equals(Claim.NODE)) {
            return Optional.empty();
        }
        return Optional.of(
                claim instanceof Claim.Invalid invalid
                        ? invalid.reason()
                        : "this port is for the nodes of the cluster; clients use the port that is 200 lower");
    }

    private int millis(TimingOption option) {
        return (int) contacts.timing().get(option).toMillis();
    }

    private void serve(Connection connection) throws IOException {
        connections.add(connection);
        try (ProgressReporter progress = new ProgressReporter(connection, this::append)) {
            while (!listening.isClosed() && connection.awaitMessage(millis(IDLE_TIMEOUT))) {
                handle(progress.receive(), connection, progress);
            }
        } finally {
            connections.remove(connection);
            RaftRpcRequestProto fromLeader = lastAppends.remove(connection);
            if (fromLeader != null && !listening.isClosed()) {
                leaderDisconnected(fromLeader);
            }
        }
    }

    /** @param fromLeader the header of the last AppendEntries request on a connection that has closed */
    void leaderDisconnected(RaftRpcRequestProto fromLeader) {
        try {
            transport(server(fromLeader)).earlyElection().leaderDisconnected(fromLeader);
        } catch (IOException | IllegalStateException e) { // Ratis throws the latter if the member is closing
            LOG.debug("no early election; the election timeout applies", e);
        }
    }

    private void handle(Connection.Received request, Connection connection, ProgressReporter progress)
            throws IOException {
        try {
            switch (MessageKind.of(request.kind())) {
                case APPEND ->
                    progress.append(AppendEntriesRequestProto.parseFrom(request.input()), MessageKind.APPEND);
                case PROGRESS -> progress.subscribe(AppendEntriesRequestProto.parseFrom(request.input()));
                case VOTE -> vote(RequestVoteRequestProto.parseFrom(request.input()), connection);
                case SNAPSHOT -> offerCopy(InstallSnapshotRequestProto.parseFrom(request.input()), connection);
                case ELECTION -> {
                    StartLeaderElectionRequestProto start = StartLeaderElectionRequestProto.parseFrom(request.input());
                    RaftServer server = server(start.getServerRequest());
                    // During an append, Ratis' configuration may differ from the log.
                    connection.send(
                            MessageKind.ELECTION,
                            transport(server).entries().betweenAppends(() -> server.startLeaderElection(start)));
                }
                case EARLY_PRE_VOTE -> {
                    RequestVoteRequestProto preVote = RequestVoteRequestProto.parseFrom(request.input());
                    Transport transport = transport(server(preVote.getServerRequest()));
                    connection.send(
                            MessageKind.EARLY_PRE_VOTE,
                            transport.earlyElection().preVote(preVote));
                }
                case CONFIGURATION -> {
                    RequestVoteRequestProto query = RequestVoteRequestProto.parseFrom(request.input());
                    ConfigurationGuard own =
                            transport(server(query.getServerRequest())).configuration();
                    connection.send(
                            MessageKind.CONFIGURATION,
                            own.committedThrough(query.getCandidateLastEntry().getIndex()));
                }
                case ECHO -> RaftEcho.respond(request, connection);
                case null, default ->
                    connection.refuse("this node is older, and does not know messages of kind " + request.kind());
            }
        } catch (IOException | RuntimeException e) {
            connection.refuse(String.valueOf(e.getMessage()));
        }
    }

    private void vote(RequestVoteRequestProto request, Connection connection) throws IOException {
        RaftGroupId group = ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId());
        awaitGroup(group);
        RaftServer server = server(request.getServerRequest());
        votingRight().check();
        LostVoteWrite.repeat(server.getDivision(group));
        RequestVoteReplyProto vote = transport(server).entries().vote(request);
        DurableVote durable = transport(server).vote();
        if (vote.getServerReply().getSuccess() && !request.getPreVote()) {
            String candidate = request.getServerRequest().getRequestorId().toStringUtf8();
            durable.keepVote(request.getCandidateTerm(), candidate);
        }
        durable.keepTerm(vote.getTerm());
        connection.send(MessageKind.VOTE, vote);
    }

    private void offerCopy(InstallSnapshotRequestProto offer, Connection connection) throws IOException {
        RaftServer server = server(offer.getServerRequest());
        RaftGroupId group = ProtoUtils.toRaftGroupId(offer.getServerRequest().getRaftGroupId());
        LearnerTimer.end(server.getDivision(group));
        transport(server).beforeRequestOfLeader(group, offer.getLeaderTerm());
        connection.send(MessageKind.SNAPSHOT, transport(server).entries().take(offer));
    }

    private static Transport transport(RaftServer server) {
        return (Transport) server.getServerRpc();
    }

    /**
     * Handles an AppendEntries request. A Ratis thread sends the response once the entries are fsynced, without waking
     * this thread.
     */
    private CompletableFuture<?> append(AppendEntriesRequestProto entries, MessageKind kind, Connection connection)
            throws IOException {
        RaftGroupId group = ProtoUtils.toRaftGroupId(entries.getServerRequest().getRaftGroupId());
        Transport transport = transport(server(entries.getServerRequest()));
        lastAppends.put(connection, entries.getServerRequest());
        transport.beforeRequestOfLeader(group, entries.getLeaderTerm());
        CompletableFuture<AppendEntriesReplyProto> taken = transport.entries().take(entries);
        Callbacks.whenDone(taken, (reply, failure) -> {
            try {
                if (failure == null) {
                    connection.send(kind, reply);
                } else {
                    connection.refuse(String.valueOf(Failures.unwrap(failure).getMessage()));
                }
            } catch (IOException gone) {
                LOG.debug("the leader did not wait for an answer", gone);
            }
        });
        return taken;
    }

    @Override
    public void close() throws IOException {
        listening.close();
        for (Connection connection : List.copyOf(connections)) {
            connection.close();
        }
        awaitFreePort();
    }

    /** Waits for the acceptor thread, which keeps the port bound, so that the node can be restarted immediately. */
    private void awaitFreePort() {
        try {
            acceptor.join(ENDS_WITHIN_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
