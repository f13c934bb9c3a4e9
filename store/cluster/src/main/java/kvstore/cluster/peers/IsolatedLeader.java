package kvstore.cluster.peers;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import kvstore.cluster.contacts.NodeIds;
import kvstore.cluster.group.GroupMember;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers leadership if the client ports no longer connect the leader to a quorum. Raft does not notice that, because
 * it has its own port, but followers cannot forward requests to such a leader, or the leader cannot confirm reads.
 *
 * <p>The next leader may have the same problem, so the transfers back off exponentially. Time is counted in checks, so
 * that a pause of this process does not trigger a transfer. Not thread-safe.
 */
public final class IsolatedLeader {
    private static final Logger LOG = LoggerFactory.getLogger(IsolatedLeader.class);
    private static final int MAX_DOUBLINGS = 6;

    private final GroupMember member;
    private final Neighbours neighbours;
    private final Leadership leadership;
    private int isolatedChecks;
    private int attempts;

    public IsolatedLeader(GroupMember member, Neighbours neighbours, Leadership leadership) {
        this.member = member;
        this.neighbours = neighbours;
        this.leadership = leadership;
    }

    /** Call in each period of {@link Housekeeping}. Blocks during a transfer. */
    public void check() throws IOException {
        List<String> voters =
                neighbours.voters().stream().map(peer -> peer.member().getId()).toList();
        Set<String> connected =
                voters.stream().filter(id -> !neighbours.isCutOff(id)).collect(Collectors.toSet());
        if (voters.size() < 2 || member.isMajority(connected)) { // a single other voter is no quorum
            isolatedChecks = 0;
            attempts = 0;
        } else if (!member.leads()) {
            isolatedChecks = 0;
        } else if (++isolatedChecks * Housekeeping.PERIOD_MILLIS > delayMillis()) {
            isolatedChecks = 0;
            transferToOneOf(voters.stream()
                    .filter(id -> !connected.contains(id) && neighbours.couldLead(id))
                    .toList());
        }
    }

    private long delayMillis() {
        return member.timing().failoverTimeout().toMillis() << Math.min(attempts, MAX_DOUBLINGS);
    }

    /** Tries the candidates in turn, because this node cannot tell whether a silent one reaches a quorum. */
    private void transferToOneOf(List<String> candidates) throws IOException {
        if (!candidates.isEmpty()) {
            String next = candidates.get(attempts++ % candidates.size());
            LOG.warn(
                    "the client ports do not connect this leader to a quorum; transferring the leadership of group {} to {}",
                    member.group(),
                    NodeIds.nameOf(next));
            leadership.transferTo(next);
        }
    }
}
