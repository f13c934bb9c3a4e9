package kvstore.cluster.members;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kvstore.cluster.contacts.NodeIds;
import kvstore.cluster.contacts.RetryDelay;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.group.Members;
import kvstore.cluster.peers.Housekeeping;
import kvstore.cluster.peers.LeaderOnly;
import kvstore.cluster.peers.NodeStatuses;
import kvstore.cluster.peers.PeerClient;
import kvstore.cluster.state.ClusterVersion;
import kvstore.cluster.v1.JoinReply;
import kvstore.cluster.v1.JoinRequest;
import kvstore.cluster.v1.LeaveRequest;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.MoveLeaderReply;
import kvstore.cluster.v1.MoveLeaderRequest;
import kvstore.cluster.v1.NodeStatus;
import org.jspecify.annotations.Nullable;

/**
 * Handles join, leave and leadership transfer requests. Every request can be retried, whatever the outcome of the first
 * attempt.
 *
 * <p><b>Threads.</b> Thread-safe. The methods block until the change is complete.
 *
 * <p><b>Errors.</b> {@link IllegalArgumentException} if the request is impossible; {@link IOException} if a retry may
 * succeed.
 */
public final class Membership {
    private static final long PAUSE_MILLIS = 100;
    private static final int ATTEMPTS = 100;

    private final NodeIdentity identity;
    private final GroupMember member;
    private final Voters voters;
    private final LeaderOnly leader;
    private final NameAssigner names;

    public Membership(NodeIdentity identity, GroupMember member, Voters voters, LeaderOnly leader) {
        this.identity = identity;
        this.member = member;
        this.voters = voters;
        this.leader = leader;
        this.names = new NameAssigner(member.timing(), System::nanoTime);
    }

    /** The replica moves that must finish before a membership change of a sharded cluster is complete. */
    public interface CopyKeeper {
        /** Blocks until all shards have their replicas on current members of the cluster. */
        void awaitCopies() throws IOException;

        /** Blocks until each shard that depends on a node has a leader; throws {@link RemovalBlockedException} if one elects none. */
        void awaitLeaders(String node) throws IOException;

        /** Drains a node of its replicas, then runs {@code leave}. */
        <T> T empty(String node, LeaderOnly.Work<T> leave) throws IOException;
    }

    /** Adds a node to the group or updates its address. If the request names no node, only returns the members. */
    public JoinReply join(JoinRequest request) throws IOException {
        Member moved = request.getMember();
        if (member.leader().isEmpty() && voters.members().has(moved.getId())) {
            refuseClone(moved);
            member.addressBook().found(moved); // this node may be the only electable one, and needs the other's vote
        }
        // The balancer promotes, by zone.
        return join(request, () -> add(moved));
    }

    /** Adds a node to the cluster. Blocks until the data is as well replicated as the new membership allows. */
    public JoinReply join(JoinRequest request, CopyKeeper copies, Voters.PromotionPolicy policy) throws IOException {
        return join(request, () -> {
            if (voters.members().has(request.getReplaces())) {
                replace(request, copies, policy);
            } else {
                voters.change(new Entry(request, policy));
            }
            copies.awaitCopies();
        });
    }

    private JoinReply join(JoinRequest request, Housekeeping.Work change) throws IOException {
        if (!request.hasMember() && !request.hasNewName()) {
            return reply();
        }
        return leader.run(
                "cannot add the node",
                request.getForwarded(),
                () -> {
                    if (request.hasNewName()) {
                        JoinReply members = reply();
                        return members.toBuilder()
                                .setNewName(names.give(members.getMembersList(), request.getNewName()))
                                .build();
                    }
                    refuseClone(request.getMember());
                    refuseOlder(request);
                    change.run();
                    return reply();
                },
                leading -> leading.join(request.toBuilder().setForwarded(true).build()));
    }

    /** Adds a node as a learner, or updates its address. */
    private void add(Member node) throws IOException {
        voters.change(now -> now.all().contains(node) ? Optional.empty() : Optional.of(now.with(node)));
    }

    /** Adds the new node, drains the old one, and removes the old one last. */
    private void replace(JoinRequest request, CopyKeeper copies, Voters.PromotionPolicy policy) throws IOException {
        Member joining = request.getMember();
        Member old = voters.named(request.getReplaces());
        if (!voters.members().has(joining.getId())) {
            try {
                copies.awaitLeaders(old.getId());
            } catch (RemovalBlockedException e) {
                throw new IllegalArgumentException("nothing was changed, because " + e.getMessage(), e);
            }
        }
        if (member.placement().getVersion() > 0) {
            add(joining);
            if (!isSelf(old) && !voters.working().contains(old.getId())) {
                // Restores the fault tolerance of this group first, because the drain can take hours.
                voters.change(now -> now.isVoter(old.getId()) && !now.isVoter(joining.getId())
                        ? Optional.of(now.withoutVote(old).withVote(joining))
                        : Optional.empty());
            }
        }
        try {
            var _ = copies.empty(old.getId(), () -> {
                if (isSelf(old)) {
                    resignFor(joining);
                    throw new IOException("the next leader completes the replacement; try again");
                }
                voters.change(new Entry(request, policy));
                return reply();
            });
        } catch (StalledJoinException e) {
            throw e;
        } catch (IllegalArgumentException e) { // such as a lack of space; a rejection would stop the new node
            throw new RemovalBlockedException(old.getId(), e);
        }
    }

    /** Transfers leadership, because a leader does not remove itself. */
    private void resignFor(Member joining) throws IOException {
        add(joining);
        if (voters.members().voters().size() == 1) {
            promote(joining);
        } else {
            giveUpLeadership();
        }
    }

    private void promote(Member learner) throws IOException {
        voters.change(now -> now.isVoter(learner.getId()) ? Optional.empty() : Optional.of(now.withVote(learner)));
    }

    private void refuseOlder(JoinRequest request) {
        Member joining = request.getMember();
        if (request.getLogVersion() < ClusterVersion.of(member.settings())
                && !voters.members().has(joining.getId())) {
            NodeStatus status =
                    NodeStatuses.of(List.of(joining), member.contacts()).get(joining.getId());
            throw new IllegalArgumentException("node " + NodeIds.nameOf(joining.getId()) + " runs "
                    + (status == null ? "an older release" : "release " + status.getSoftware())
                    + ", and this cluster needs " + ClusterVersion.oldestRelease(member.settings())
                    + " or later; upgrade it first");
        }
    }

    private void refuseClone(Member joining) {
        CloneDetector.ofMoved(voters.members().all(), joining, member.contacts())
                .ifPresent(why -> {
                    throw new IllegalArgumentException(why);
                });
    }

    /** The steps of a join. The node is a learner until it has caught up. */
    private final class Entry implements Voters.Step {
        private final JoinRequest request;
        private final Voters.PromotionPolicy policy;
        private @Nullable List<String> ready;

        Entry(JoinRequest request, Voters.PromotionPolicy policy) {
            this.request = request;
            this.policy = policy;
        }

        @Override
        public Optional<Members> after(Members now) throws IOException {
            Member joining = request.getMember();
            if (!now.all().contains(joining)) { // a new node, or one with a new address
                return Optional.of(now.with(joining));
            }
            if (now.has(request.getReplaces())) {
                Members left = now.withInPlaceOf(request.getReplaces(), joining);
                Set<String> present = new HashSet<>(voters.working());
                present.add(joining.getId());
                requireIntactQuorum(left, present, request.getReplaces());
                return Optional.of(left);
            }
            if (ready == null) {
                ready = new ArrayList<>(voters.working());
                ready.remove(joining.getId());
                ready.add(joining.getId()); // listed last: it has only just caught up, so other nodes are preferred
            }
            return policy.nextPromotion(now, ready);
        }
    }

    /** Removes a node from the group. */
    public JoinReply leave(LeaveRequest request, CopyKeeper copies) throws IOException {
        return leader.run(
                "cannot remove the node",
                request.getForwarded(),
                () -> {
                    Member leaving = voters.named(request.getNode());
                    if (isSelf(leaving)) {
                        return leaveToOthers(request);
                    }
                    without(leaving.getId(), voters.members()); // fail now, not after all replicas have moved
                    return copies.empty(leaving.getId(), () -> remove(leaving.getId()));
                },
                leading -> leading.leave(request.toBuilder().setForwarded(true).build()));
    }

    private boolean isSelf(Member node) {
        return node.getId().equals(identity.self().getId());
    }

    private JoinReply remove(String leaving) throws IOException {
        voters.change(now -> now.has(leaving) ? Optional.of(without(leaving, now)) : Optional.empty());
        return reply();
    }

    private Members without(String leaving, Members now) throws IOException {
        Set<String> present = voters.working();
        Members left = now.without(leaving, present);
        requireMajority(left, present, NodeIds.nameOf(leaving));
        requireIntactQuorum(left, present, leaving);
        return left;
    }

    private void requireIntactQuorum(Members left, Set<String> present, String leaving) throws IOException {
        List<String> remaining = left.voters().stream().map(Member::getId).toList();
        if (!RemovalRule.observe(member.members(), member.contacts())
                .allowsRemoval(
                        member.group(),
                        leaving,
                        remaining,
                        voter -> present.contains(voter)
                                || voter.equals(identity.self().getId()))) {
            throw new RemovalBlockedException(
                    leaving,
                    "the other replicas have no intact quorum; 'kv cluster status' shows which are corrupt or missing");
        }
    }

    private void requireMajority(Members left, Set<String> present, String leaving) {
        List<Member> missing = left.voters().stream()
                .filter(voter -> !isSelf(voter) && !present.contains(voter.getId()))
                .toList();
        if (missing.size() * 2 >= left.voters().size()) {
            throw new IllegalArgumentException("without " + leaving + " there would be no majority, because "
                    + missing.stream()
                            .map(voter -> NodeIds.nameOf(voter.getId()))
                            .collect(Collectors.joining(" and "))
                    + " cannot be reached or is stalled; start or repair that first, or remove it instead");
        }
    }

    /** A leader does not remove itself: it transfers leadership, and the new leader removes it. */
    private JoinReply leaveToOthers(LeaveRequest request) throws IOException {
        Members members = voters.members();
        String name = NodeIds.nameOf(identity.self().getId());
        if (members.all().size() == 1) {
            throw new IllegalArgumentException(
                    name + " is the only node, and has the only copy of the data; 'kv cluster add' adds another one");
        }
        if (members.voters().size() == 1) {
            Set<String> present = voters.working();
            Member heir = members.learners().stream()
                    .filter(learner -> present.contains(learner.getId()))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("no other node can be reached, so " + name
                            + " has the only copy of the newest data; start them first"));
            promote(heir);
        } else {
            without(identity.self().getId(), members); // a removal that the next leader rejects needs no election
            giveUpLeadership();
        }
        return askOthers(members.all().stream().filter(other -> !isSelf(other)).toList(), request);
    }

    /** A transfer that times out during the election has still ended this node's leadership, which is enough. */
    private void giveUpLeadership() throws IOException {
        try {
            moveLeader("");
        } catch (IOException e) {
            if (member.leads()) {
                throw e;
            }
        }
    }

    /** Sends the request through the peers, because a removed node no longer learns who the leader is. */
    private JoinReply askOthers(List<Member> others, LeaveRequest request) throws IOException {
        LeaveRequest again = request.toBuilder().setForwarded(false).build();
        for (int attempt = 0; ; attempt++) {
            try (PeerClient other = new PeerClient(others.get(attempt % others.size()), member.contacts())) {
                JoinReply members = other.members();
                return members.getMembersList().stream().anyMatch(this::isSelf) ? other.leave(again) : members;
            } catch (IOException e) {
                if (attempt == ATTEMPTS) {
                    throw e;
                }
                RetryDelay.millis(PAUSE_MILLIS, "the next leader was asked");
            }
        }
    }

    /** Transfers leadership to another node. */
    public MoveLeaderReply moveLeader(MoveLeaderRequest request) throws IOException {
        return leader.run(
                "cannot transfer leadership",
                request.getForwarded(),
                () -> MoveLeaderReply.newBuilder()
                        .setLeader(moveLeader(request.getNode()))
                        .build(),
                leading -> leading.moveLeader(
                        request.toBuilder().setForwarded(true).build()));
    }

    private String moveLeader(String node) throws IOException {
        if (node.isEmpty()) {
            return voters.leadership()
                    .transfer(voters.leadership()::wouldStay, id -> false)
                    .orElseThrow(
                            () -> new IllegalArgumentException(
                                    "no other voter is reachable, up to date and as healthy as the leader, so leadership cannot be transferred; 'kv cluster status' shows why"));
        }
        Member next = voters.named(node);
        String name = NodeIds.nameOf(next.getId());
        if (isSelf(next)) {
            return next.getId();
        }
        if (!voters.members().isVoter(next.getId())) {
            throw new IllegalArgumentException(name
                    + " is a learner (spare) and has no vote, so it cannot lead; it can become a voter when"
                    + " another node joins or leaves");
        }

        boolean isWorking = voters.working().contains(next.getId()); // also refreshes its health
        if (voters.leadership().isStalled(next.getId())) {
            throw new IllegalArgumentException(
                    name + " is stalled, so it cannot lead now; 'kv cluster status' shows why");
        }
        if (!isWorking) {
            throw new IllegalArgumentException(name + " cannot be reached or is far behind, so it cannot lead now");
        }
        voters.leadership().transferTo(next.getId());
        return next.getId();
    }

    private JoinReply reply() {
        Members members = voters.members();
        return JoinReply.newBuilder()
                .setCluster(identity.cluster().toString())
                .setGroup(identity.group().toString())
                .addAllMembers(members.all())
                .addAllSpares(members.learners().stream().map(Member::getId).toList())
                .build();
    }
}
