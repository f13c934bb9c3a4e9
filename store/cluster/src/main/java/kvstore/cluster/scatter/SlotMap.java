package kvstore.cluster.scatter;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kvstore.KeyRange;
import kvstore.cluster.state.Bootstrap;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.Placement;
import kvstore.net.Slots;

/**
 * Maps keys to shards in a sharded cluster.
 *
 * @param groups the shards, in slot order
 */
public record SlotMap(List<PlacedGroup> groups) {
    public SlotMap {
        groups = List.copyOf(groups);
    }

    /**
     * Returns the map of the started shards and the first group.
     *
     * @param first the ID of the cluster's first group, which owns the slots of the shards that have not started
     */
    public static SlotMap of(Placement placement, String first) {
        List<PlacedGroup> groups = new ArrayList<>(Bootstrap.begun(placement));
        List<PlacedGroup> waiting = Bootstrap.waiting(placement);
        if (!waiting.isEmpty()) {
            groups.add(PlacedGroup.newBuilder()
                    .setGroup(first)
                    .setFirstSlot(waiting.get(0).getFirstSlot())
                    .setSlots(waiting.stream().mapToInt(PlacedGroup::getSlots).sum())
                    .build());
        }
        return new SlotMap(groups);
    }

    public PlacedGroup groupOf(ByteString key) {
        int slot = Slots.of(key);
        for (PlacedGroup group : groups) {
            if (slot < group.getFirstSlot() + group.getSlots()) {
                return group;
            }
        }
        throw new IllegalStateException("a placement has all slots, but not this one: slot=" + slot);
    }

    /** Returns the shards that may own keys of a range: one for a single key or a hash tag, and otherwise all. */
    public List<PlacedGroup> groupsOf(KeyRange range) {
        byte[] from = range.from();
        return from != null && Slots.ofRange(range).isPresent() ? List.of(groupOf(ByteString.copyFrom(from))) : groups;
    }

    public Optional<PlacedGroup> find(String group) {
        return groups.stream().filter(known -> known.getGroup().equals(group)).findFirst();
    }
}
