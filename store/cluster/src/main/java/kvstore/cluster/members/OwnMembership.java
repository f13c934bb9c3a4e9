package kvstore.cluster.members;

import static kvstore.cluster.contacts.TimingOption.MEMBERSHIP_CHECK_DELAY;
import static kvstore.cluster.contacts.TimingOption.MEMBERSHIP_CHECK_INTERVAL;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.group.Members;
import kvstore.cluster.peers.NodeStatuses;
import kvstore.cluster.peers.PeerClient;
import kvstore.cluster.peers.StalenessBound;
import kvstore.cluster.v1.JoinRequest;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;

/**
 * Maintains this node's own membership: announces address changes, and detects when the node has been removed. Not
 * thread-safe.
 */
public final class OwnMembership {

    private final Member self;
    private final GroupMember member;
    private final Membership membership;
    private final StalenessBound freshness;
    private final long startedNanos = System.nanoTime();
    private long nextCheckNanos = startedNanos;

    public OwnMembership(Member self, GroupMember member, Membership membership, StalenessBound freshness) {
        this.self = self;
        this.member = member;
        this.membership = membership;
        this.freshness = freshness;
    }

    /** Announces this node's address if the configuration has an outdated one. */
    public void tellAddress() throws IOException {
        boolean moved = member.members().stream().anyMatch(known -> isSelf(known) && !known.equals(self));
        if (!moved || member.votingRight().isSuspended()) {
            return;
        }
        if (member.leads()) {
            membership.join(JoinRequest.newBuilder().setMember(self).build());
        } else {
            tell(member.leader().map(List::of).orElseGet(this::others));
        }
    }

    /** Reaching one node is enough, because it forwards the request to the leader. */
    private void tell(List<Member> nodes) throws IOException {
        IOException failure = null;
        for (Member node : nodes) {
            try (PeerClient there = new PeerClient(node, member.contacts())) {
                there.tellAddress(self, member.group());
                return;
            } catch (IOException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    private boolean isSelf(Member other) {
        return isSelf(other.getId());
    }

    /** Whether an id is that of this node. */
    public boolean isSelf(String id) {
        return id.equals(self.getId());
    }

    private List<Member> others() {
        return member.members().stream()
                .filter(known -> !isSelf(known))
                .map(member.addressBook()::now)
                .toList();
    }

    /**
     * Returns whether the {@link RemovalRule} allows this node to delete its replica.
     *
     * @param nodes the nodes to query; if the group's members are not among them, they must know those members
     */
    public boolean isLost(List<Member> nodes) {
        return observeIfInDoubt(nodes)
                .filter(rule -> rule.obstacleToDeletion(member.group(), self.getId(), member.applied())
                        .isEmpty())
                .isPresent();
    }

    /** Queries the other nodes if this replica may have been removed, at most once per check interval. */
    public Optional<RemovalRule> observeIfInDoubt(List<Member> nodes) {
        Members members = member.configuration().members();
        // A replica that was removed while it was down never catches up, so its staleness stays unknown.
        Duration stale = freshness.staleness().orElseGet(() -> Duration.ofNanos(System.nanoTime() - startedNanos));
        boolean doubtful = !member.isAlive()
                || !members.has(self.getId())
                || member.configuration().mayBeRemoved()
                || stale.compareTo(member.timing().get(MEMBERSHIP_CHECK_DELAY)) > 0;
        if (!doubtful || System.nanoTime() - nextCheckNanos < 0) {
            return Optional.empty();
        }
        nextCheckNanos = System.nanoTime()
                + member.timing().get(MEMBERSHIP_CHECK_INTERVAL).toNanos();
        List<NodeStatus> known = new ArrayList<>(statusesOf(nodes.stream()));
        // The current members may have joined after this node was removed.
        known.addAll(statusesOf(known.stream()
                .flatMap(node -> node.getGroupsList().stream())
                .flatMap(group -> group.getMembersList().stream())
                .filter(node -> !nodes.contains(node))));
        return Optional.of(new RemovalRule(known));
    }

    private Collection<NodeStatus> statusesOf(Stream<Member> nodes) {
        return NodeStatuses.of(nodes.filter(node -> !isSelf(node)).toList(), member.contacts())
                .values();
    }
}
