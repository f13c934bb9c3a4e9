package kvstore.cluster.peers;

import static kvstore.cluster.contacts.TimingOption.CALL_TIMEOUT;
import static kvstore.cluster.contacts.TimingOption.CHANGE_TIMEOUT;
import static kvstore.cluster.contacts.TimingOption.JOIN_TIMEOUT;
import static kvstore.cluster.contacts.TimingOption.LEAVE_TIMEOUT;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.contacts.Contacts;
import kvstore.cluster.contacts.TimingOption;
import kvstore.cluster.v1.BalanceReply;
import kvstore.cluster.v1.BalanceRequest;
import kvstore.cluster.v1.ChangeSettingRequest;
import kvstore.cluster.v1.GetSettingsRequest;
import kvstore.cluster.v1.JoinReply;
import kvstore.cluster.v1.JoinRequest;
import kvstore.cluster.v1.KnownFile;
import kvstore.cluster.v1.LeaveRequest;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.MoveLeaderReply;
import kvstore.cluster.v1.MoveLeaderRequest;
import kvstore.cluster.v1.NodeGrpc;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.ReadIndexReply;
import kvstore.cluster.v1.ReadIndexRequest;
import kvstore.cluster.v1.RestoreReply;
import kvstore.cluster.v1.RestoreRequest;
import kvstore.cluster.v1.SettingsReply;
import kvstore.cluster.v1.StatusRequest;
import kvstore.cluster.v1.TakeChecksumReply;
import kvstore.cluster.v1.TakeChecksumRequest;
import kvstore.io.Disk;
import kvstore.io.ReadFile;
import kvstore.net.Address;
import kvstore.net.Login;
import kvstore.net.RefusedException;
import kvstore.net.client.ConnectionProblem;
import kvstore.net.link.Channels;
import kvstore.net.v1.Failure.Reason;

/**
 * A blocking client for the calls that nodes make to each other. Programs use its subclass {@code NodeClient}, which
 * adds the administrative calls.
 */
public class PeerClient implements Closeable {

    /** Status codes whose description is the node's own error message. */
    private static final Set<Status.Code> SAID = Set.of(Status.Code.UNAVAILABLE, Status.Code.FAILED_PRECONDITION);

    private static final int KNOWN_BY_BYTES = 64;

    private final String address;
    protected final Login login;
    protected final ClusterTiming timing;
    private final ManagedChannel channel;

    /** Creates a client that connects to {@code host:port} on first use. */
    public PeerClient(String address, Login login) {
        this(address, login, ClusterTiming.DEFAULT, Channels.toNode(Address.parse(address), login));
    }

    private PeerClient(String address, Login login, ClusterTiming timing, ManagedChannel channel) {
        this.timing = timing;
        this.login = login;
        this.address = address;
        this.channel = channel;
    }

    /**
     * Creates a client for calls from one node to another.
     *
     * @throws IOException if the nodes are partitioned
     */
    public PeerClient(Member other, Contacts contacts) throws IOException {
        this(other.getAddress(), contacts.login(), contacts.timing(), reachable(other, contacts));
    }

    private static ManagedChannel reachable(Member other, Contacts contacts) throws IOException {
        contacts.partitions().check(other.getId());
        return Neighbour.channelTo(other, contacts.login());
    }

    /** Returns the {@code host:port} to which this client connects. */
    public String address() {
        return address;
    }

    /**
     * Returns the node's status.
     *
     * @param timeout the timeout of the call
     */
    public NodeStatus status(Duration timeout) throws IOException {
        try {
            return stub().withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .status(StatusRequest.getDefaultInstance());
        } catch (StatusRuntimeException e) {
            throw refusal(e)
                    .orElseGet(() -> new IOException(
                            "the node at " + address + " does not answer"
                                    + ConnectionProblem.dnsNote(Address.parse(address)),
                            e));
        }
    }

    public TakeChecksumReply takeChecksum(TakeChecksumRequest request) throws IOException {
        return ask(CALL_TIMEOUT, node -> node.takeChecksum(request));
    }

    /** Returns the members of the cluster. */
    public JoinReply members() throws IOException {
        return join(JoinRequest.getDefaultInstance());
    }

    public JoinReply join(JoinRequest request) throws IOException {
        try {
            return ask(JOIN_TIMEOUT, node -> node.join(request));
        } catch (RefusedException e) {
            throw e;
        } catch (IOException e) {
            throw new PeersUnreachableException(
                    "the cluster could not be joined through " + address + ": " + e.getMessage(), e);
        }
    }

    /**
     * Announces a member's new address. The timeout is short, because a concurrent join blocks all other changes while
     * it transfers data.
     */
    public void tellAddress(Member moved, String group) throws IOException {
        JoinRequest told =
                JoinRequest.newBuilder().setMember(moved).setGroup(group).build();
        var _ = ask(CALL_TIMEOUT, node -> node.join(told));
    }

    public JoinReply leave(LeaveRequest request) throws IOException {
        return ask(LEAVE_TIMEOUT, node -> node.leave(request));
    }

    public MoveLeaderReply moveLeader(MoveLeaderRequest request) throws IOException {
        return ask(CHANGE_TIMEOUT, node -> node.moveLeader(request));
    }

    public BalanceReply balance(BalanceRequest request) throws IOException {
        return ask(CHANGE_TIMEOUT, node -> node.balance(request));
    }

    public SettingsReply settings(GetSettingsRequest request) throws IOException {
        return ask(CALL_TIMEOUT, node -> node.getSettings(request));
    }

    /**
     * Compares and sets a setting, and returns all settings. If the setting has a different value, a concurrent change
     * won.
     */
    public SettingsReply changeSetting(ChangeSettingRequest request) throws IOException {
        return ask(CHANGE_TIMEOUT, node -> node.changeSetting(request));
    }

    /** Applies a step of a restore to a group with a replica on this node, and returns the group's state. */
    public RestoreReply restore(RestoreRequest request) throws IOException {
        return ask(CALL_TIMEOUT, node -> node.restore(request));
    }

    public ReadIndexReply readIndex(ReadIndexRequest request) throws IOException {
        return readIndex(request, timing.get(CALL_TIMEOUT));
    }

    public ReadIndexReply readIndex(ReadIndexRequest request, Duration timeout) throws IOException {
        return ask(
                CALL_TIMEOUT,
                node -> node.withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS)
                        .readIndex(request));
    }

    /** Returns the fingerprint of a file that the caller already has, so that the node need not send it again. */
    public static KnownFile knownFile(String name, Path path, Disk disk) throws IOException {
        try (ReadFile file = disk.openRead(path)) {
            byte[] end = new byte[(int) Math.min(KNOWN_BY_BYTES, file.size())];
            file.read(file.size() - end.length, end, 0, end.length);
            return KnownFile.newBuilder()
                    .setName(name)
                    .setSize(file.size())
                    .setEnd(ByteString.copyFrom(end))
                    .build();
        }
    }

    /** Returns a stub without a deadline. */
    protected final NodeGrpc.NodeBlockingStub stub() {
        return NodeGrpc.newBlockingStub(channel);
    }

    /** Makes a call with a deadline, and translates its failure. */
    protected final <T> T ask(TimingOption timeout, Function<NodeGrpc.NodeBlockingStub, T> question)
            throws IOException {
        try {
            return question.apply(stub().withDeadlineAfter(timing.get(timeout).toMillis(), TimeUnit.MILLISECONDS));
        } catch (StatusRuntimeException e) {
            throw reason(e);
        }
    }

    /**
     * Translates the failure of a call.
     *
     * @throws IllegalArgumentException if the request was invalid
     */
    protected final IOException reason(StatusRuntimeException e) {
        String why = e.getStatus().getDescription();
        if (e.getStatus().getCode() == Status.Code.INVALID_ARGUMENT && why != null) {
            throw new IllegalArgumentException(why, e);
        }
        if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
            return new IOException("the node at " + address + " is older and cannot do this; upgrade it first", e);
        }
        // A status without a cause came from the node, not from the transport.
        boolean said = SAID.contains(e.getStatus().getCode()) && e.getStatus().getCause() == null && why != null;
        return refusal(e)
                .orElseGet(() -> new IOException(
                        said
                                ? why
                                : "the node at " + address + " does not answer"
                                        + ConnectionProblem.dnsNote(Address.parse(address)),
                        e));
    }

    /** Returns the error if a certificate or login was rejected, and otherwise empty. */
    private Optional<IOException> refusal(StatusRuntimeException e) {
        return ConnectionProblem.refusal(Address.parse(address), e.getStatus())
                .map(why -> new RefusedException(Reason.DENIED, why));
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
