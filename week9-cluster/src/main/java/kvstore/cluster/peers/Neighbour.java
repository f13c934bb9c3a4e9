package kvstore.cluster.peers;

import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.Closeable;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import kvstore.cluster.contacts.Contacts;
import kvstore.cluster.contacts.Partitions;
import kvstore.cluster.v1.AwayNode;
import kvstore.cluster.v1.ConfirmReply;
import kvstore.cluster.v1.ConfirmRequest;
import kvstore.cluster.v1.HeardNode;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeGrpc;
import kvstore.net.Address;
import kvstore.net.Durations;
import kvstore.net.Login;
import kvstore.net.client.ConnectionProblem;
import kvstore.net.link.Authentication;
import kvstore.net.link.Channels;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A peer in the Raft group, probed over one stream that is reopened on demand. Thread-safe. */
public final class Neighbour implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(Neighbour.class);

    private final Member member;
    private final Partitions partitions;
    private final BiConsumer<String, ConfirmReply> replies;
    private final ManagedChannel channel;
    private @Nullable Conversation conversation;
    private volatile @Nullable Instant lastHeard;
    private volatile long lastHeardNanos;
    private volatile long lastIndex;
    private volatile boolean diskFull;

    /** The status with which the last stream ended. */
    private volatile Status ending = Status.OK;

    private final Durations roundTrips = new Durations();

    /** The probe whose round trip is being measured. */
    private volatile @Nullable Asked timed;

    private record Asked(long round, long nanos) {}

    /** Whether a different node responded at the peer's address, and a warning has been logged. */
    private volatile boolean isElsewhere;

    /** @param replies receives the peer's ID and each reply, on a network thread */
    Neighbour(Member member, Contacts contacts, BiConsumer<String, ConfirmReply> replies) {
        this.member = member;
        this.partitions = contacts.partitions();
        this.replies = replies;
        this.channel = channelTo(member, contacts.login());
    }

    /** Opens a channel to a specific node. A different node at the same address rejects the calls. */
    public static ManagedChannel channelTo(Member member, Login login) {
        return Channels.toNode(Address.parse(member.getAddress()), login, Authentication.asNodeTo(member.getId()));
    }

    public Member member() {
        return member;
    }

    ManagedChannel channel() {
        return channel;
    }

    /** Returns when the peer last responded, or null if it never has. For display only: the wall clock can jump. */
    @Nullable
    Instant lastHeard() {
        return lastHeard;
    }

    boolean wasHeardSince(long nanoTime) {
        return lastHeard != null && lastHeardNanos - nanoTime >= 0;
    }

    /**
     * Returns the time since the last response; empty if the stream has ended since, as it does at once when the peer
     * exits.
     */
    synchronized Optional<HeardNode> heard() {
        Instant heard = lastHeard;
        boolean open = conversation != null && conversation.answered && !conversation.ended;
        return !open || heard == null
                ? Optional.empty()
                : Optional.of(HeardNode.newBuilder()
                        .setNode(member.getId())
                        .setMillis((int) TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lastHeardNanos))
                        .build());
    }

    /** Returns since when and why the peer is unreachable, as far as this node can tell. */
    AwayNode away() {
        Instant heard = lastHeard;
        Status last = ending;
        Address address = Address.parse(member.getAddress());
        String reason = ConnectionProblem.refusal(address, last)
                .orElse(
                        ConnectionProblem.isConnectionRefused(last)
                                ? "its machine answers, but nothing listens at its port"
                                : "no response; its machine or the network is down, or its process hangs");
        return AwayNode.newBuilder()
                .setNode(member.getId())
                .setSinceSeconds(heard == null ? 0 : heard.getEpochSecond())
                .setReason(reason)
                .build();
    }

    /** Returns whether the peer has reported a full disk. */
    public boolean isFull() {
        return diskFull;
    }

    /** Returns the round-trip times of the probes. */
    public Durations roundTrips() {
        return roundTrips;
    }

    /** Returns whether the peer is connected and has reported that its calls identify their intended receiver. */
    synchronized boolean namesReceivers() {
        return conversation != null && conversation.namesReceivers && !conversation.ended;
    }

    /** Returns the highest last log index that the peer has reported. */
    public long lastIndex() {
        return lastIndex;
    }

    /** Sends a probe for the peer's term. An unreachable peer produces no reply. */
    synchronized void ask(ConfirmRequest request) {
        if (partitions.has(member.getId())) {
            return;
        }
        Conversation current = conversation;
        if (current == null || current.ended) {
            channel.resetConnectBackoff();
            current = new Conversation();
            current.begin();
            conversation = current;
        }
        if (request.getRound() < 0) { // negative rounds are sent twice a second; the others are triggered by reads
            timed = new Asked(request.getRound(), System.nanoTime());
        }
        current.say(request);
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }

    /** One bidirectional stream of probes and replies. It may end at any moment, even while it is being opened. */
    private final class Conversation implements StreamObserver<ConfirmReply> {
        private @Nullable StreamObserver<ConfirmRequest> questions;
        private volatile boolean ended;
        private volatile boolean answered;
        private volatile boolean namesReceivers;

        /**
         * Opens the stream in the root context, or gRPC would cancel it together with the client call that triggered
         * it.
         */
        void begin() {
            Context.ROOT.run(() -> questions = NodeGrpc.newStub(channel).confirm(this));
        }

        void say(ConfirmRequest request) {
            if (questions != null && !ended) {
                questions.onNext(request);
            }
        }

        @Override
        public void onNext(ConfirmReply reply) {
            Asked asked = timed;
            if (asked != null && asked.round == reply.getRound()) {
                roundTrips.addSince(asked.nanos);
            }
            ending = Status.OK;
            diskFull = reply.getDiskFull();
            isElsewhere = false;
            answered = true;
            namesReceivers = reply.getNamesReceivers();
            lastHeardNanos = System.nanoTime();
            lastHeard = Instant.now();
            lastIndex = Math.max(lastIndex, reply.getLastIndex());
            replies.accept(member.getId(), reply);
        }

        @Override
        public void onError(Throwable failure) {
            ended = true;
            Status status = Status.fromThrowable(failure);
            ending = status;
            if (status.getCode() == Status.Code.FAILED_PRECONDITION && !isElsewhere) {
                isElsewhere = true;
                LOG.warn("{} is not at {}: {}", member.getId(), member.getAddress(), status.getDescription());
            }
        }

        @Override
        public void onCompleted() {
            ended = true;
        }
    }
}
