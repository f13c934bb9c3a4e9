package kvstore.cluster.state;

import java.io.IOException;
import kvstore.KeyFilter;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.Placement;
import org.jspecify.annotations.Nullable;

/**
 * A group's slot ownership and the shard placement. The cluster's first group owns all keys until its log splits them
 * off to shards, step by step. From then on it stores the placement: which shards exist, and on which nodes.
 *
 * <p>A new shard starts from a checkpoint of all data. It hides the keys of other shards and drops them during
 * compaction.
 *
 * <p><b>Format.</b> Two records: {@code 0 s}, the {@link kvstore.cluster.v1.OwnedSlots}; and {@code 0 g}, the {@link
 * Placement}.
 *
 * <p><b>Threads.</b> One writer; any number of readers.
 */
final class SlotOwnership implements KeyFilter {
    private static final byte[] SLOTS = {0, 's'};
    private static final byte[] PLACEMENT = {0, 'g'};

    private volatile SlotRange slots = SlotRange.ALL;
    private volatile Placement placement = Placement.getDefaultInstance();

    /** Loads the slots and the placement from a store. */
    void load(KeyValueStore store) throws IOException {
        slots = slotsIn(store::get);
        byte[] stored = store.get(PLACEMENT);
        placement = stored == null ? Placement.getDefaultInstance() : Placement.parseFrom(stored);
    }

    /** Point lookups in a store or a snapshot. */
    interface Records {
        byte @Nullable [] get(byte[] key) throws IOException;
    }

    static SlotRange slotsIn(Records stored) throws IOException {
        return SlotRange.of(stored.get(SLOTS));
    }

    SlotRange slots() {
        return slots;
    }

    Placement placement() {
        return placement;
    }

    /** Returns whether some shards of the placement have yet to start. */
    boolean isDividing() {
        return !Bootstrap.waiting(placement).isEmpty();
    }

    boolean isNext(Placement next) {
        return next.getVersion() == placement.getVersion() + 1;
    }

    /** Adds a placement to a batch. It takes effect with {@link #use}. */
    void save(Placement next, WriteBatch batch) {
        batch.put(SLOTS, Bootstrap.rest(next).toStored());
        batch.put(PLACEMENT, next.toByteArray());
    }

    /** Publishes the placement. Call after the batch has been written. */
    void use(Placement next) {
        slots = Bootstrap.rest(next);
        placement = next;
    }

    /**
     * Adds a new shard's slots to a batch for its store. They take effect when the store is reopened. Until then no
     * keys are dropped, because other shards may still be created from the same SSTables.
     */
    static void begin(PlacedGroup group, WriteBatch batch) {
        batch.put(SLOTS, SlotRange.of(group).toStored());
        batch.delete(PLACEMENT);
    }

    @Override
    public boolean keeps(byte[] array, int offset, int length) {
        return slots.hasStored(array, offset, length);
    }
}
