package kvstore.cluster.peers;

import java.io.Closeable;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import kvstore.cluster.contacts.RetryDelay;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.group.Members;
import kvstore.cluster.health.Fitness;
import kvstore.cluster.ratis.TermProbe;
import kvstore.cluster.v1.AwayNode;
import kvstore.cluster.v1.ConfirmReply;
import kvstore.cluster.v1.HeardNode;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.ReplicaHealth;
import kvstore.net.Moment;

/** Tracks the peers of a Raft group: their reachability, last log index and term. Thread-safe. */
public final class Neighbours implements TermProbe, Closeable {
    /** Maximum lag, in entries, at which a peer counts as up to date. This many are replicated in a moment. */
    private static final long NEARLY_ENTRIES = 1_000;

    private static final long PAUSE_MILLIS = 20;

    private final GroupMember self;
    private final String selfId;
    private final String group;
    private final Map<String, Neighbour> neighbours = new ConcurrentHashMap<>();
    private volatile Circle circle = new Circle(new Members(List.of(), List.of()), Map.of(), List.of(), List.of());
    private final StalenessBound freshness;

    private final PeerLinks links;
    private final Terms terms;
    private volatile boolean leaderUnreachable;
    private volatile boolean quorumUnreachable;
    private volatile boolean closed;

    /** Listener for the terms that peers report. */
    @FunctionalInterface
    public interface Terms {
        void heard(String id, long round, long term);
    }

    public Neighbours(GroupMember self, String selfId, String group, PeerLinks links, Terms terms) {
        this.links = links;
        this.group = group;
        this.terms = terms;
        this.self = self;
        this.freshness = new StalenessBound(self, Moment::now);
        this.selfId = selfId;
    }

    /** Prefers the nodes that reply fastest. All groups therefore choose alike, and their probes share messages. */
    @Override
    public void askMajority(long round) {
        List<Neighbour> voters = new ArrayList<>(circle().voters);
        for (int needed = (voters.size() + 1) / 2; needed > 0; needed--) {
            Neighbour fastest = Collections.min(voters, Comparator.comparingLong(Neighbour::expectedNanos));
            voters.remove(fastest);
            fastest.ask(round);
        }
    }

    /** Later rounds avoid the peers that do not reply to this one. */
    @Override
    public void askAll(long round) {
        current().forEach(Neighbour::suspect);
        ask(round);
    }

    /** Probes all peers for reachability and for this replica's staleness. Call periodically. */
    public void look() {
        ask(freshness.ask());
        List<Neighbour> voters = circle().voters;
        // One failed link probe suffices, so that the leader learns of it before it would transfer leadership.
        long lost = voters.stream()
                .filter(peer -> isUnreachable(peer)
                        || linkMonitor().isFailing(peer.member().getId()))
                .count();
        quorumUnreachable = lost > voters.size() / 2;
        leaderUnreachable = self.leader()
                .map(leader -> neighbours.get(leader.getId()))
                .filter(this::isUnreachable)
                .isPresent();
    }

    /** Returns whether this node could not use its leader's client port at the last {@link #look}. */
    public boolean isLeaderUnreachable() {
        return leaderUnreachable;
    }

    /** Returns whether this voter could not use the client ports of a quorum at the last {@link #look}. */
    public boolean isQuorumUnreachable() {
        return quorumUnreachable;
    }

    /** Returns whether a peer is fit to lead. The record of a silent one is outdated, but its Raft port must respond. */
    boolean couldLead(String id) {
        Neighbour peer = neighbours.get(id);
        if (peer == null || peer.health().store() != ReplicaHealth.INTACT) {
            return false;
        }
        return peer.isReplyOverdue(self.timing().unreachableTimeout())
                ? !linkMonitor().isRaftPortFailing(id)
                : peer.health().fitness().isBetterThan(Fitness.ISOLATED);
    }

    /** Returns whether this node cannot use a peer's client port, or the peer cannot use that of the leader. */
    public boolean isCutOff(String id) {
        Neighbour peer = neighbours.get(id);
        return peer != null && (isUnreachable(peer) || peer.reportsLeaderUnreachable());
    }

    private boolean isUnreachable(Neighbour peer) {
        return peer.isReplyOverdue(self.timing().unreachableTimeout())
                || linkMonitor().losesLargePackets(peer.member().getId());
    }

    /** Returns an object that identifies the connection to a peer, and changes if it restarts; empty if there is none. */
    public Optional<Object> connectionTo(String id) {
        return Optional.ofNullable(neighbours.get(id)).flatMap(Neighbour::connection);
    }

    /** Returns this node's ID. */
    public String selfId() {
        return selfId;
    }

    /** Returns the monitor of this node's links, which all its groups share. */
    public LinkMonitor linkMonitor() {
        return links.monitor();
    }

    public StalenessBound freshness() {
        return freshness;
    }

    private void ask(long number) {
        current().forEach(neighbour -> neighbour.ask(number));
    }

    /** Returns the peers in the current configuration. */
    public List<Neighbour> current() {
        return circle().neighbours;
    }

    public List<Member> members() {
        return current().stream().map(Neighbour::member).toList();
    }

    /** Returns the peers that vote. */
    List<Neighbour> voters() {
        return circle().voters;
    }

    @SuppressWarnings("ReferenceEquality") // any change yields a new instance; this is on the read path
    private Circle circle() {
        Members members = self.configuration().members();
        Map<String, Member> addressBook = self.addressBook().all();
        Circle known = circle;
        if (known.members != members || known.addressBook != addressBook) {
            List<Neighbour> all = among(members.all());
            List<Neighbour> voters = all.stream()
                    .filter(neighbour -> members.isVoter(neighbour.member().getId()))
                    .toList();
            known = new Circle(members, addressBook, all, voters);
            circle = known;
        }
        return known;
    }

    /** @param addressBook the discovered addresses of members that have moved */
    private record Circle(
            Members members, Map<String, Member> addressBook, List<Neighbour> neighbours, List<Neighbour> voters) {}

    private synchronized List<Neighbour> among(List<Member> members) {
        List<Member> others = members.stream()
                .filter(member -> !closed && !member.getId().equals(selfId))
                .map(self.addressBook()::now)
                .toList();
        neighbours.entrySet().removeIf(known -> {
            boolean gone = !others.contains(known.getValue().member());
            if (gone) {
                links.release(known.getValue().member());
            }
            return gone;
        });
        return others.stream()
                .map(member -> neighbours.computeIfAbsent(
                        member.getId(),
                        id -> new Neighbour(member, group, links.acquire(member), self.partitions(), this::heard)))
                .toList();
    }

    private void heard(String id, long round, ConfirmReply reply) {
        if (closed) {
            return;
        }
        if (round < 0) {
            freshness.heard(id, reply.toBuilder().setRound(round).build());
        } else {
            terms.heard(id, round, reply.getTerm());
        }
    }

    /**
     * Returns the peers that are up to date and respond to a new probe. A peer that responded a second ago may have
     * failed since.
     */
    public Set<String> present() throws IOException {
        long asked = System.nanoTime();
        look();
        Set<String> present = upToDateSince(asked);
        while (present.size() < current().size()
                && System.nanoTime() - asked < self.timing().responseTimeout().toNanos()) {
            RetryDelay.millis(PAUSE_MILLIS, "the other nodes had answered");
            look(); // a peer that was not connected needs another probe
            present = upToDateSince(asked);
        }
        return present;
    }

    /** Returns the connected peers that have responded since a moment and have nearly caught up with this node's log. */
    Set<String> upToDateSince(long nanoTime) {
        return current().stream()
                .filter(neighbour -> neighbour.isConnected() && neighbour.wasHeardSince(nanoTime))
                .filter(neighbour -> neighbour.lastIndex() + NEARLY_ENTRIES >= self.lastIndex())
                .map(neighbour -> neighbour.member().getId())
                .collect(Collectors.toSet());
    }

    /** Returns the connected peers that have responded since a moment, and have stored the log up to an index. */
    public Set<String> storedUpTo(long index, long sinceNanos) {
        return current().stream()
                .filter(peer -> peer.isConnected() && peer.wasHeardSince(sinceNanos) && peer.hasStored(index))
                .map(peer -> peer.member().getId())
                .collect(Collectors.toSet());
    }

    /** Returns whether any peer, reachable or not, has reported no corruption. */
    public boolean hasIntactPeer() {
        return current().stream().anyMatch(peer -> peer.health().store() == ReplicaHealth.INTACT);
    }

    /** Returns the peers that are currently responding. */
    public List<HeardNode> heard() {
        return current().stream()
                .flatMap(neighbour -> neighbour.heard().stream())
                .toList();
    }

    /** Returns the peers that have not responded for a few seconds, with the reasons. */
    public List<AwayNode> away() {
        long limit = System.nanoTime() - self.timing().unreachableTimeout().toNanos();
        return current().stream()
                .filter(neighbour -> neighbour.heard().isEmpty() || !neighbour.wasHeardSince(limit))
                .map(Neighbour::away)
                .toList();
    }

    /** Returns the peers that have not responded for the given time, each with the time of its last response. */
    public Map<String, Instant> silentFor(long millis) {
        Map<String, Instant> silent = new TreeMap<>();
        long limit = System.nanoTime() - Math.min(TimeUnit.MILLISECONDS.toNanos(millis), Long.MAX_VALUE / 2);
        for (Neighbour neighbour : current()) {
            Instant heard = neighbour.lastHeard();
            if (!neighbour.wasHeardSince(limit)) {
                silent.put(neighbour.member().getId(), heard == null ? Instant.MIN : heard);
            }
        }
        return silent;
    }

    @Override
    public synchronized void close() {
        closed = true;
        neighbours.values().forEach(neighbour -> links.release(neighbour.member()));
        neighbours.clear();
    }
}
