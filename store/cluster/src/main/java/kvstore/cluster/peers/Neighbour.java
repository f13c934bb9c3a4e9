package kvstore.cluster.peers;

import io.grpc.ManagedChannel;
import io.grpc.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import kvstore.cluster.contacts.Partitions;
import kvstore.cluster.health.Health;
import kvstore.cluster.v1.AwayNode;
import kvstore.cluster.v1.ConfirmReply;
import kvstore.cluster.v1.HeardNode;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.ReplicaHealth;
import kvstore.net.Address;
import kvstore.net.Durations;
import kvstore.net.Login;
import kvstore.net.client.ConnectionProblem;
import kvstore.net.link.Authentication;
import kvstore.net.link.Channels;
import org.jspecify.annotations.Nullable;

/** A peer in the Raft group, as known from its replies to probes. Thread-safe. */
public final class Neighbour {
    private final Member member;
    private final String group;
    private final PeerLink link;
    private final Partitions partitions;
    private final Replies replies;
    private final Durations roundTrips = new Durations();

    /** The stream of the last reply. */
    private volatile @Nullable ProbeStream stream;

    private volatile @Nullable Instant lastHeard;
    private volatile long lastHeardNanos;
    private volatile long lastIndex;
    private volatile boolean suspected;

    /** The peer's health record, from its last reply. */
    private volatile ConfirmReply reported = ConfirmReply.getDefaultInstance();

    /** Whether a probe has been sent since the last reply. */
    private volatile boolean waiting;

    private volatile long waitingSinceNanos;

    /** Receives the peer's replies, on a network thread. */
    @FunctionalInterface
    interface Replies {
        void heard(String id, long round, ConfirmReply reply);
    }

    Neighbour(Member member, String group, PeerLink link, Partitions partitions, Replies replies) {
        this.member = member;
        this.group = group;
        this.link = link;
        this.partitions = partitions;
        this.replies = replies;
    }

    /** Opens a channel to a specific node. A different node at the same address rejects the calls. */
    public static ManagedChannel channelTo(Member member, Login login) {
        return Channels.toNode(Address.parse(member.getAddress()), login, Authentication.asNodeTo(member.getId()));
    }

    public Member member() {
        return member;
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
    Optional<HeardNode> heard() {
        return !isConnected()
                ? Optional.empty()
                : Optional.of(HeardNode.newBuilder()
                        .setNode(member.getId())
                        .setMillis((int) TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lastHeardNanos))
                        .build());
    }

    /** Returns since when and why the peer is unreachable, as far as this node can tell. */
    AwayNode away() {
        Instant heard = lastHeard;
        Status last = link.ending();
        Address address = Address.parse(member.getAddress());
        String reason = ConnectionProblem.refusal(address, last)
                .orElse(
                        ConnectionProblem.isConnectionRefused(last)
                                ? "its machine answers, but nothing listens at its port"
                                : "no response; its machine or the network is down, or its process hangs");
        return AwayNode.newBuilder()
                .setNode(member.getId())
                .setSinceSeconds(heard == null ? 0 : heard.getEpochSecond())
                .setReason(reason + ConnectionProblem.dnsNote(address))
                .build();
    }

    /** Returns the peer's health, as last reported. */
    public Health health() {
        return Health.of(reported);
    }

    /**
     * Returns whether the peer has shown that it can store entries. A follower applies only what it has fsynced. One whose
     * store is corrupt applies nothing, and is judged by its log.
     */
    boolean hasStored(long index) {
        Health health = health();
        return health.countsForQuorum() && (health.store() == ReplicaHealth.STALLED ? lastIndex : applied()) >= index;
    }

    /** Returns the peer's applied index, as last reported. */
    long applied() {
        return reported.getApplied();
    }

    /** Returns whether the peer has reported that it cannot use its leader's client port. */
    boolean reportsLeaderUnreachable() {
        return reported.getLeaderUnreachable();
    }

    /** Measures from the probe, not from the last reply, because a slow disk delays this node's periodic probes. */
    boolean isReplyOverdue(Duration timeout) {
        return waiting && System.nanoTime() - waitingSinceNanos > timeout.toNanos();
    }

    /** Returns the round-trip times of the probes. */
    public Durations roundTrips() {
        return roundTrips;
    }

    boolean isConnected() {
        ProbeStream last = stream;
        return last != null && last.isOpen();
    }

    /** Returns an object that identifies the open stream of the peer's last reply. It changes if the peer restarts. */
    Optional<Object> connection() {
        return Optional.ofNullable(stream).filter(ProbeStream::isOpen).map(Object.class::cast);
    }

    /** Returns the highest last log index that the peer has reported. */
    public long lastIndex() {
        return lastIndex;
    }

    /** Returns how long a reply is expected to take. */
    long expectedNanos() {
        return suspected || !isConnected() ? Long.MAX_VALUE : link.roundTripNanos();
    }

    /** Expects no reply from the peer, until the next one arrives. */
    void suspect() {
        suspected = true;
    }

    /**
     * Sends a probe for the peer's term. An unreachable peer produces no reply.
     *
     * @param round negative for the periodic probes; the others are triggered by reads
     */
    void ask(long round) {
        if (partitions.has(member.getId())) {
            return;
        }
        if (!waiting) {
            waitingSinceNanos = System.nanoTime();
            waiting = true;
        }
        ProbeStream.Probe probe =
                new ProbeStream.Probe(group, (used, reply, sentNanos) -> replied(round, used, reply, sentNanos));
        if (round < 0) {
            link.sendSoon(probe);
        } else {
            link.send(probe);
        }
    }

    private void replied(long round, ProbeStream used, ConfirmReply reply, long sentNanos) {
        if (round < 0) {
            roundTrips.addSince(sentNanos);
        }
        link.replied(sentNanos);
        suspected = false;
        reported = reply;
        waiting = false;
        lastHeardNanos = System.nanoTime();
        lastHeard = Instant.now();
        lastIndex = Math.max(lastIndex, reply.getLastIndex());
        stream = used;
        replies.heard(member.getId(), round, reply);
    }
}
