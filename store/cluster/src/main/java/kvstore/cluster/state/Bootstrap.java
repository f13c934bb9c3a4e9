package kvstore.cluster.state;

import java.util.List;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.Placement;

/**
 * Determines which shards of a placement have started. Sharding is incremental, because a shard briefly blocks writes
 * while it starts. Each shard starts at a given placement version, in slot order. Until then the cluster's first group
 * owns its keys.
 */
public final class Bootstrap {
    private Bootstrap() {}

    /** Returns the placement version at which a shard starts. */
    public static long of(PlacedGroup group) {
        return Math.max(1, group.getBeginsWith());
    }

    /** Returns the shards that have started. */
    public static List<PlacedGroup> begun(Placement placement) {
        return placement.getGroupsList().stream()
                .filter(group -> of(group) <= placement.getVersion())
                .toList();
    }

    /** Returns the shards that have not started yet. */
    public static List<PlacedGroup> waiting(Placement placement) {
        return placement.getGroupsList().stream()
                .filter(group -> of(group) > placement.getVersion())
                .toList();
    }

    /**
     * Returns whether sharding is in progress. It ends with the placement version after the one that starts the last
     * shards.
     */
    public static boolean haveStarted(Placement placement) {
        return placement.getGroupsList().stream().anyMatch(group -> of(group) >= placement.getVersion());
    }

    /** Returns whether a shard's store has applied no entry since the split. */
    public static boolean isInitial(GroupStore shard) {
        return shard.progress().getIndex() == GroupStore.FIRST;
    }

    /** Returns whether any shard starts at exactly this placement version. */
    static boolean areIn(Placement placement) {
        return placement.getGroupsList().stream().anyMatch(group -> of(group) == placement.getVersion());
    }

    /** Returns the slots that the cluster's first group still owns. */
    static SlotRange rest(Placement placement) {
        List<PlacedGroup> waiting = waiting(placement);
        return waiting.isEmpty()
                ? SlotRange.NONE
                : new SlotRange(
                        waiting.get(0).getFirstSlot(),
                        waiting.stream().mapToInt(PlacedGroup::getSlots).sum());
    }
}
