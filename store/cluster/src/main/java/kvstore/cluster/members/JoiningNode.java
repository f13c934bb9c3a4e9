package kvstore.cluster.members;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.cluster.contacts.NodeIds;
import kvstore.cluster.contacts.RetryDelay;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.group.Members;
import kvstore.cluster.health.Health;
import kvstore.cluster.peers.NodeStatuses;
import kvstore.cluster.peers.PeerClient;
import kvstore.cluster.state.ClusterVersion;
import kvstore.cluster.v1.JoinReply;
import kvstore.cluster.v1.JoinRequest;
import kvstore.cluster.v1.JoinStatus;
import kvstore.cluster.v1.Member;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The joining side of a membership change: a running node that is not yet a member. */
public final class JoiningNode {
    /** The state of a join that has just begun. */
    public static final JoinStatus STARTED =
            JoinStatus.newBuilder().setPhase(JoinStatus.Phase.JOINING).build();

    private static final Logger LOG = LoggerFactory.getLogger(JoiningNode.class);
    private static final long PAUSE_MILLIS = 50;

    /** Delay between attempts. Electing a new leader takes about a second. */
    private static final long ANOTHER_LEADER_MILLIS = 500;

    private static final int ATTEMPTS = 20;

    private final Member self;
    private final GroupMember member;
    private final ReplacementRecord replaced;

    public JoiningNode(Member self, GroupMember member, ReplacementRecord replaced) {
        this.self = self;
        this.replaced = replaced;
        this.member = member;
    }

    /**
     * Blocks until this node has caught up and is a member of the cluster.
     *
     * @param replaces the name of the node to replace; empty if none
     * @param listener receives each new state of the join
     */
    public void join(PeerClient cluster, String replaces, Consumer<JoinStatus> listener) throws IOException {
        List<Member> members = cluster.members().getMembersList();
        String meant = replaced.resolve(replaces);
        String old = meant.isEmpty() ? "" : idOf(meant, members, self);
        replaced.keep(replaces, old);
        List<String> addresses = Stream.concat(
                        Stream.of(cluster.address()),
                        members.stream()
                                .filter(other -> !other.getId().equals(self.getId())
                                        && !other.getId().equals(old))
                                .map(Member::getAddress))
                .distinct()
                .toList();
        JoinRequest request = JoinRequest.newBuilder()
                .setLogVersion(ClusterVersion.NEWEST)
                .setMember(self)
                .setReplaces(old)
                .build();
        boolean learner = enter(addresses, request, listener).getSparesList().contains(self.getId());
        while (!knowsItsPlace(learner, old)) { // the new configuration arrives through the log
            RetryDelay.millis(PAUSE_MILLIS, "the node had joined");
        }
    }

    private boolean knowsItsPlace(boolean learner, String old) {
        Members members = member.configuration().members();
        return !members.has(old) && (learner ? members.has(self.getId()) : members.isVoter(self.getId()));
    }

    /**
     * Sends the request to the addresses in turn, because the leader may change, and a node may hang. A blocked replacement is
     * retried without limit, because shards may already depend on this node.
     */
    private JoinReply enter(List<String> addresses, JoinRequest request, Consumer<JoinStatus> listener)
            throws IOException {
        JoinStatus.Builder state = STARTED.toBuilder().setReplaces(request.getReplaces());
        listener.accept(state.build());
        int failures = 0;
        String through = addresses.get(0);
        while (true) {
            try (PeerClient cluster = new PeerClient(through, member.contacts().login())) {
                return cluster.join(request);
            } catch (IllegalArgumentException e) {
                LOG.warn(
                        "the join has failed: {}",
                        e.getMessage()); // now, because the node cannot close while its disk hangs
                throw e;
            } catch (IOException e) {
                Optional<String> reason = RemovalBlockedException.reasonIn(e);
                if (reason.isEmpty() && ++failures == ATTEMPTS) {
                    throw e;
                }
                if (reason.isPresent() && !reason.get().equals(state.getRemovalBlocked())) {
                    LOG.warn(reason.get());
                    listener.accept(state.setRemovalBlocked(reason.get()).build());
                }
                RetryDelay.millis(ANOTHER_LEADER_MILLIS, "the node had joined");
                through = reason.isEmpty() ? nextAfter(through, addresses) : through;
            }
        }
    }

    /** Returns the next address in turn whose node knows a leader, and has a disk that works; otherwise the first. */
    private String nextAfter(String failed, List<String> addresses) {
        List<String> inTurn = new ArrayList<>(addresses);
        Collections.rotate(inTurn, -1 - addresses.indexOf(failed));
        return inTurn.stream()
                .filter(address -> NodeStatuses.at(List.of(address), member.contacts()).stream()
                        .anyMatch(node -> !node.getGroups(0).getLeader().isEmpty()
                                && Health.of(node).followsLeader()))
                .findFirst()
                .orElse(addresses.get(0));
    }

    /**
     * Returns the ID of the named member, ignoring the joining node, which may have the same name. Empty if it has
     * already been replaced.
     *
     * @throws IllegalArgumentException also if the name is ambiguous, as during another replacement of that member
     */
    static String idOf(String name, List<Member> members, Member joining) {
        List<Member> others = members.stream()
                .filter(member -> !member.getId().equals(joining.getId()))
                .toList();
        if (others.stream()
                .map(Member::getId)
                .anyMatch(id -> id.equals(name) || NodeIds.nameOf(id).equals(name))) {
            return Voters.named(others, name).getId();
        }
        boolean joinedBefore = others.size() < members.size();
        if (!joinedBefore) {
            throw new IllegalArgumentException("there is no node '" + name + "' to replace, only "
                    + others.stream()
                            .map(other -> NodeIds.nameOf(other.getId()))
                            .collect(Collectors.joining(", ")));
        }
        return "";
    }
}
