package kvstore.admin.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import kvstore.cluster.members.Quorum;
import kvstore.cluster.members.Quorum.ReplicaState;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.GroupStatus.Role;

/**
 * A replica whose voters or learners differ from those of another replica at the same log index. It counts a different
 * quorum, so a network partition could give its group two leaders.
 *
 * <p>One status per node cannot show this: its fields are not read atomically, and under load no two nodes report the
 * same index. The check therefore takes several samples. If the reference replica, normally the leader, reports one term
 * and one committed configuration in all of them, that configuration holds for all indexes that it has committed
 * meanwhile. A replica whose commit index is in that range must agree.
 *
 * @param node the ID of the node with the differing replica
 * @param replica that replica's status
 * @param reference the status of the replica that it was compared with
 */
record MembershipConflict(String node, GroupStatus replica, GroupStatus reference) {
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(500);

    /** A replica's configuration, without the addresses and the order of its members. */
    private record View(Set<String> voters, Set<String> learners, boolean changing) {
        static View of(GroupStatus replica) {
            return new View(
                    Set.copyOf(Quorum.of(replica).voters()),
                    Set.copyOf(replica.getSparesList()),
                    replica.getChanging());
        }

        String describe() {
            return "voters " + names(voters) + (learners.isEmpty() ? "" : " and learners " + names(learners))
                    + (changing ? " in an unfinished change" : "");
        }

        private static String names(Set<String> ids) {
            return ids.stream().map(NodeName::of).sorted().collect(Collectors.joining(" "));
        }
    }

    /** Returns the conflicts. Queries the nodes twice more, but only if their configurations differ in the first sample. */
    static List<MembershipConflict> find(ClusterState first, ClusterNodes nodes)
            throws IOException, InterruptedException {
        return suspects(first).isEmpty() ? List.of() : in(first, nextSample(nodes), nextSample(nodes));
    }

    private static ClusterState nextSample(ClusterNodes nodes) throws IOException, InterruptedException {
        TimeUnit.MILLISECONDS.sleep(SAMPLE_INTERVAL.toMillis());
        return nodes.state();
    }

    /** Returns the conflicts that three consecutive samples confirm. */
    static List<MembershipConflict> in(ClusterState first, ClusterState second, ClusterState third) {
        List<MembershipConflict> before = suspects(first);
        List<MembershipConflict> after = suspects(third);
        return suspects(second).stream()
                .filter(now -> before.stream()
                        .filter(now::isSameDifference)
                        .anyMatch(earlier -> earlier.reference.getCommitted() <= now.replica.getCommitted()))
                .filter(now -> after.stream()
                        .filter(now::isSameDifference)
                        .anyMatch(later -> now.replica.getCommitted() <= later.reference.getCommitted()))
                .toList();
    }

    /** Returns the replicas that differ from their group's reference, possibly only because they lag. */
    private static List<MembershipConflict> suspects(ClusterState state) {
        List<MembershipConflict> suspects = new ArrayList<>();
        for (GroupStatus reference : state.groups()) {
            for (NodeState node : state.nodes()) {
                node.groups().stream()
                        .filter(replica -> isComparable(replica, reference)
                                && !View.of(replica).equals(View.of(reference)))
                        .forEach(replica ->
                                suspects.add(new MembershipConflict(node.self().getId(), replica, reference)));
            }
        }
        return suspects;
    }

    /** Only the leader's log shows that another replica's uncommitted configuration cannot be a newer one. */
    private static boolean isComparable(GroupStatus replica, GroupStatus reference) {
        return replica.getGroup().equals(reference.getGroup())
                && hasConfiguration(replica)
                && hasConfiguration(reference)
                && !reference.getChanging()
                && (!replica.getChanging() || reference.getRole() == Role.LEADER);
    }

    private static boolean hasConfiguration(GroupStatus replica) {
        return ReplicaState.of(replica) == ReplicaState.WORKING
                && !Quorum.of(replica).voters().isEmpty();
    }

    private boolean isSameDifference(MembershipConflict other) {
        return node.equals(other.node)
                && replica.getGroup().equals(other.replica.getGroup())
                && reference.getTerm() == other.reference.getTerm()
                && View.of(replica).equals(View.of(other.replica))
                && View.of(reference).equals(View.of(other.reference));
    }

    /** Describes the conflict and its remedy. Without a leader, either replica may be the wrong one. */
    String describe(ClusterState state) {
        String name = NodeName.of(node);
        boolean led = reference.getRole() == Role.LEADER;
        return name + " disagrees about the members of "
                + (state.isDivided() ? state.nameOf(replica.getGroup()) : "the cluster")
                + " at log index " + replica.getCommitted() + ": it has "
                + View.of(replica).describe()
                + ", but " + (led ? "the leader" : "another replica") + " has "
                + View.of(reference).describe()
                + "; this can lose acknowledged writes, so stop and start "
                + (led ? name + " before any other node" : "each node in turn") + ", and check again";
    }
}
