package kvstore.cluster.members;

import static kvstore.cluster.contacts.TimingOption.MEMBERSHIP_CHECK_DELAY;
import static kvstore.cluster.contacts.TimingOption.MEMBERSHIP_CHECK_INTERVAL;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.group.Members;
import kvstore.cluster.peers.NodeStatuses;
import kvstore.cluster.peers.PeerClient;
import kvstore.cluster.peers.StalenessBound;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.JoinRequest;
import kvstore.cluster.v1.Member;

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

    /** Whether this node was removed from the group. */
    public boolean isLost() {
        return isLost(member.members());
    }

    /**
     * Returns whether this node was removed from the group. The leader is authoritative if its log is at least as
     * advanced as this node's.
     *
     * @param nodes the nodes to query; if the leader is not among them, they must know it
     */
    public boolean isLost(List<Member> nodes) {
        Members members = member.configuration().members();
        // A replica that was removed while it was down never catches up, so its staleness stays unknown.
        Duration stale = freshness.staleness().orElseGet(() -> Duration.ofNanos(System.nanoTime() - startedNanos));
        boolean doubtful = !member.isAlive()
                || !members.has(self.getId())
                || member.configuration().mayBeRemoved()
                || stale.compareTo(member.timing().get(MEMBERSHIP_CHECK_DELAY)) > 0;
        if (!doubtful || System.nanoTime() - nextCheckNanos < 0) {
            return false;
        }
        nextCheckNanos = System.nanoTime()
                + member.timing().get(MEMBERSHIP_CHECK_INTERVAL).toNanos();
        List<GroupStatus> known = replicasAt(nodes.stream());
        // The leader may have joined after this node was removed.
        Stream<Member> newLeaders = known.stream()
                .flatMap(group -> group.getMembersList().stream()
                        .filter(node -> node.getId().equals(group.getLeader()) && !nodes.contains(node)));
        return Stream.concat(known.stream(), replicasAt(newLeaders).stream()).anyMatch(this::leadsWithoutThisNode);
    }

    /** Returns the status of this group's replicas on the other nodes that respond. */
    private List<GroupStatus> replicasAt(Stream<Member> nodes) {
        return NodeStatuses.of(nodes.filter(node -> !isSelf(node)).toList(), member.contacts()).values().stream()
                .flatMap(status -> status.getGroupsList().stream())
                .filter(group -> group.getGroup().equals(member.group()))
                .toList();
    }

    /**
     * Returns whether the member is this process. During a long suspension, a clone may have taken this node's place.
     */
    private boolean isHere(Member known) {
        boolean elsewhere = !known.getAddress().equals(self.getAddress());
        return isSelf(known)
                && !(elsewhere
                        && NodeStatuses.at(Set.of(known.getAddress()), member.contacts()).stream()
                                .anyMatch(status -> isSelf(status.getNode())));
    }

    private boolean leadsWithoutThisNode(GroupStatus other) {
        return knowsTheMembers(other, member.applied())
                && other.getMembersList().stream().noneMatch(this::isHere);
    }

    /**
     * Returns whether the other node's member list is reliable enough to delete a replica. An uncommitted change can be
     * rolled back, and the replica would then be needed.
     *
     * @param applied the replica's applied index
     */
    static boolean knowsTheMembers(GroupStatus other, long applied) {
        return other.getRole() == GroupStatus.Role.LEADER && !other.getChanging() && other.getCommitted() >= applied;
    }
}
