package kvstore.cluster.placement;

import static kvstore.cluster.contacts.TimingOption.LEADERSHIP_PAUSE;
import static kvstore.cluster.contacts.TimingOption.WARM_UP;

import java.io.IOException;
import java.util.Optional;
import kvstore.cluster.hosting.HostedGroup;
import kvstore.cluster.hosting.HostedGroups;
import kvstore.cluster.v1.MoveLeaderReply;
import kvstore.cluster.v1.MoveLeaderRequest;
import kvstore.cluster.v1.MovedGroup;
import kvstore.cluster.v1.PlacedGroup;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers leadership away from this node. In a sharded cluster it transfers every shard that the node leads, so that
 * the machine can be stopped without an election. The node then declines leadership until it restarts or a timeout
 * expires.
 *
 * <p>A node that has just started also declines leadership: until its JIT compiler has warmed up, it would be several
 * times slower as a leader.
 *
 * <p>Thread-safe.
 */
public final class LeadershipTransfer {
    private static final Logger LOG = LoggerFactory.getLogger(LeadershipTransfer.class);

    private final HostedGroups groups;
    private volatile long restsUntilNanos = System.nanoTime();

    public LeadershipTransfer(HostedGroups groups) {
        this.groups = groups;
    }

    /**
     * Starts the warm-up, during which the node declines the leadership of shards. Call when it joins
     * its peers.
     */
    public void warmUp() {
        if (groups.placement().getVersion() > 0) {
            restsUntilNanos = System.nanoTime()
                    + groups.first().member().timing().get(WARM_UP).toNanos();
        }
    }

    /** Returns whether this node currently declines leadership. */
    public boolean rests() {
        return restsUntilNanos - System.nanoTime() > 0
                && !groups.first().member().leads();
    }

    public MoveLeaderReply move(MoveLeaderRequest request) throws IOException {
        HostedGroup first = groups.first();
        boolean ledHere = first.member().leads();
        MoveLeaderReply moved = first.membership().moveLeader(request);
        if (!ledHere || first.place().isSelf(moved.getLeader())) {
            return moved;
        }
        restsUntilNanos = System.nanoTime()
                + first.member().timing().get(LEADERSHIP_PAUSE).toNanos();
        MoveLeaderReply.Builder all = moved.toBuilder();
        for (PlacedGroup placed : groups.placement().getGroupsList()) {
            Optional<HostedGroup> here = groups.find(placed.getGroup());
            if (here.isPresent() && here.get().member().leads()) {
                giveAway(here.get(), moved.getLeader())
                        .ifPresent(next -> all.addMoved(MovedGroup.newBuilder()
                                .setFirstSlot(placed.getFirstSlot())
                                .setSlots(placed.getSlots())
                                .setLeader(next)));
            }
        }
        return all.build();
    }

    /**
     * Transfers a shard, preferably to the first group's leader. Returns the new leader, or empty on failure.
     */
    private static Optional<String> giveAway(HostedGroup group, String wanted) {
        try {
            return group.leadership().transfer(group.leadership()::wouldStay, wanted::equals);
        } catch (IOException e) {
            LOG.warn("group {} keeps its leader here: {}", group.id(), e.getMessage());
            return Optional.empty(); // the remaining shards must still be transferred
        }
    }
}
