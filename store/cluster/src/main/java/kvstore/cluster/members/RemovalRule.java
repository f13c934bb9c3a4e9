package kvstore.cluster.members;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import kvstore.cluster.contacts.Contacts;
import kvstore.cluster.health.Fitness;
import kvstore.cluster.health.Health;
import kvstore.cluster.peers.NodeStatuses;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;

/**
 * The rule for giving up a replica, evaluated on one observation of the nodes. A replica may be deleted only after its
 * own group has committed its removal, and has an intact quorum without it. A node may leave the cluster only when that
 * holds for all its replicas.
 *
 * <p>Only a {@linkplain Fitness#FIT fit} replica counts toward that quorum. There is one exception: if all reachable
 * replicas are corrupt, the group may still remove one that is lost, because it could otherwise never replace a node.
 */
public final class RemovalRule {
    private final Map<String, NodeStatus> nodes = new HashMap<>();

    /** @param reachable the statuses of the nodes that have responded */
    public RemovalRule(Collection<NodeStatus> reachable) {
        reachable.forEach(node -> nodes.put(node.getNode(), node));
    }

    /** Queries the given nodes. Blocks for a few seconds if one does not respond. */
    public static RemovalRule observe(Collection<Member> nodes, Contacts contacts) {
        return new RemovalRule(NodeStatuses.of(nodes, contacts).values());
    }

    /**
     * Returns whether a group may begin to remove a node's replica.
     *
     * @param voters the voters among which the group needs its quorum
     * @param available tests whether a voter has the data, or receives it before the removal
     */
    public boolean allowsRemoval(String group, String node, Collection<String> voters, Predicate<String> available) {
        boolean countsCorrupt = !works(group, node)
                && nodes.keySet().stream().noneMatch(other -> works(group, other) && !isCorrupt(group, other));
        return isMajority(
                voters,
                voter -> !voter.equals(node)
                        && available.test(voter)
                        && (countsCorrupt ? canVote(voter) : isHealthy(group, voter)));
    }

    /**
     * Returns why a node must keep its replica of a group; empty if it may delete the replica.
     *
     * @param applied the replica's applied index
     */
    public Optional<String> obstacleToDeletion(String group, String node, long applied) {
        Optional<GroupStatus> leader = committedView(group, applied);
        if (leader.isEmpty()) {
            return Optional.of("no leader has confirmed the removal of the replica");
        }
        if (lists(leader.get(), node)) {
            return Optional.of("the replica has not moved to another node yet");
        }
        return isMajority(Quorum.of(leader.get()).voters(), voter -> isIntact(group, voter))
                ? Optional.empty()
                : Optional.of("the other replicas have no intact quorum");
    }

    /** Returns why a group prevents a node from leaving the cluster; empty if the group does not depend on the node. */
    public Optional<String> obstacleToLeaving(String group, String node) {
        Optional<GroupStatus> own = replica(group, node).filter(replica -> !replica.getWithoutLog());
        boolean mayBeMember = bestInformed(group)
                .flatMap(other -> replica(group, other))
                .map(view -> view.getChanging() || lists(view, node))
                .orElse(!nodes.containsKey(node));
        return own.isPresent() || mayBeMember
                ? obstacleToDeletion(
                        group, node, own.map(GroupStatus::getApplied).orElse(0L))
                : Optional.empty();
    }

    /**
     * Returns the status of a group's leader, if its member list is reliable: an uncommitted change can be rolled back,
     * and a leader that is behind the caller's applied index or another member's term has been deposed.
     */
    public Optional<GroupStatus> committedView(String group, long applied) {
        return leader(group)
                .flatMap(node -> replica(group, node))
                .filter(view -> !view.getChanging() && view.getCommitted() >= applied);
    }

    private Optional<String> leader(String group) {
        return nodes.keySet().stream()
                .filter(node -> replica(group, node)
                        .filter(view -> leads(node, view) && !isDeposed(view))
                        .isPresent())
                .max(byProgress(group));
    }

    /** A node that is still joining reports no role, but can be elected. */
    private static boolean leads(String node, GroupStatus view) {
        return view.getRole() == GroupStatus.Role.LEADER
                || (view.getRole() == GroupStatus.Role.UNKNOWN
                        && view.getLeader().equals(node));
    }

    private boolean isDeposed(GroupStatus leader) {
        return Quorum.of(leader).voters().stream()
                .flatMap(voter -> replica(leader.getGroup(), voter).stream())
                .anyMatch(other -> other.getTerm() > leader.getTerm());
    }

    private Optional<String> bestInformed(String group) {
        return leader(group)
                .or(() -> nodes.keySet().stream()
                        .filter(node -> works(group, node))
                        .max(byProgress(group)));
    }

    private Comparator<String> byProgress(String group) {
        return Comparator.comparing(
                node -> replica(group, node).orElseThrow(),
                Comparator.comparingLong(GroupStatus::getTerm).thenComparingLong(GroupStatus::getCommitted));
    }

    /** Returns whether a node is reachable, and runs a replica of the group that can vote. It may be corrupt. */
    public boolean works(String group, String node) {
        return replica(group, node)
                .filter(replica -> replica.getRole() != GroupStatus.Role.STOPPED && !replica.getWithoutLog())
                .isPresent();
    }

    private boolean isCorrupt(String group, String node) {
        return replica(group, node).filter(GroupStatus::hasDamage).isPresent();
    }

    private boolean isIntact(String group, String node) {
        return works(group, node) && isHealthy(group, node);
    }

    /** A node that has not reported the replica is healthy, because it has reported no fault either. */
    private boolean isHealthy(String group, String node) {
        return canVote(node)
                && replica(group, node).map(Health::of).map(Health::isIntact).orElse(true);
    }

    private boolean canVote(String node) {
        return Health.of(nodes.getOrDefault(node, NodeStatus.getDefaultInstance()))
                .countsForQuorum();
    }

    private Optional<GroupStatus> replica(String group, String node) {
        return nodes.getOrDefault(node, NodeStatus.getDefaultInstance()).getGroupsList().stream()
                .filter(replica -> replica.getGroup().equals(group))
                .findFirst();
    }

    /** Returns whether a replica's configuration has the node as a voter or a learner. */
    public static boolean lists(GroupStatus view, String node) {
        return view.getMembersList().stream().anyMatch(member -> member.getId().equals(node));
    }

    private static boolean isMajority(Collection<String> voters, Predicate<String> counts) {
        return 2 * voters.stream().filter(counts).count() > voters.size();
    }
}
