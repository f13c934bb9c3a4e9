package kvstore.cluster.requests;

import java.util.Set;
import java.util.stream.Collectors;
import kvstore.cluster.contacts.NodeIds;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.peers.DiskFullState;
import kvstore.cluster.peers.Leadership;
import kvstore.cluster.peers.Neighbours;
import kvstore.net.RefusedException;
import kvstore.net.link.Failures;
import kvstore.net.v1.Change;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Write;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a group from filling the disks that its quorum needs. A leader whose disk is nearly full resigns
 * ({@link Leadership}) for a node with free space. If too few nodes have free space, puts are rejected. Deletes and touches are still
 * accepted; they also write before any space is reclaimed, which is why the threshold is above zero.
 *
 * <p><b>Threads.</b> One thread at a time runs the check; any thread may query.
 */
public final class DiskSpaceGuard {

    private final GroupMember member;
    private final Neighbours neighbours;
    private final Leadership leadership;
    private final DiskFullState room;

    private volatile @Nullable Failure refusal;

    public DiskSpaceGuard(GroupMember member, Neighbours neighbours, Leadership leadership, DiskFullState room) {
        this.member = member;
        this.neighbours = neighbours;
        this.leadership = leadership;
        this.room = room;
    }

    /** Returns why a write is rejected now, or {@code null} if it is accepted. */
    @Nullable
    Failure refusalOf(Write write) {
        Failure now = refusal;
        return now != null && write.getChangesList().stream().anyMatch(DiskSpaceGuard::addsData) ? now : null;
    }

    /** Throws the error that a put would get now, if any. */
    void requireSpace() throws RefusedException {
        Failure now = refusal;
        if (now != null) {
            throw new RefusedException(now.getReason(), now.getMessage());
        }
    }

    private static boolean addsData(Change change) {
        return change.getKind() == Change.Kind.PUT || change.getAddsData();
    }

    /** Returns whether puts are rejected because too few nodes have free space. */
    boolean isFull() {
        Failure now = refusal;
        return now != null && now.getReason() == Reason.DISK_FULL;
    }

    /** Reevaluates the state of the disks. Call periodically. */
    public void look() {
        Set<String> roomy = idsOf(false);
        if (!room.isFull()) {
            refusal = idsOf(true).isEmpty() || member.isMajority(roomy) ? null : full(lackOfOthers());
            return;
        }
        refusal = leadership.hasFitterVoter()
                ? Failures.of(
                        Reason.UNAVAILABLE, "leadership is moving to another node, because on this node " + room.lack())
                : full("on the leader " + room.lack());
    }

    private Set<String> idsOf(boolean full) {
        return neighbours.current().stream()
                .filter(neighbour -> neighbour.health().diskFull() == full)
                .map(neighbour -> neighbour.member().getId())
                .collect(Collectors.toSet());
    }

    private String lackOfOthers() {
        return "the disks of "
                + idsOf(true).stream().map(NodeIds::nameOf).sorted().collect(Collectors.joining(" and "))
                + " are nearly full; free up space there, or delete keys";
    }

    private static Failure full(String why) {
        return Failures.of(Reason.DISK_FULL, "only deletes are accepted, because " + why);
    }
}
