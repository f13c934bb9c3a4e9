package kvstore.cluster.state;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import kvstore.cluster.v1.OwnedSlots;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.net.Slots;
import kvstore.net.link.ReadConditions;
import kvstore.net.store.ClearWrite;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.ReadPoint;
import kvstore.net.v1.Write;
import org.jspecify.annotations.Nullable;

/**
 * The contiguous range of slots that a group owns. The cluster's first group owns all slots before sharding and none
 * afterwards.
 */
record SlotRange(int first, int count) {
    static final SlotRange ALL = new SlotRange(0, Slots.COUNT);
    static final SlotRange NONE = new SlotRange(0, 0);

    static SlotRange of(PlacedGroup group) {
        return new SlotRange(group.getFirstSlot(), group.getSlots());
    }

    static SlotRange of(ReadPoint readPoint) {
        return new SlotRange(readPoint.getFirstSlot(), readPoint.getSlots());
    }

    /** @param stored the result of {@link #toStored}; {@code null} for a group that owns all slots */
    static SlotRange of(byte @Nullable [] stored) throws InvalidProtocolBufferException {
        if (stored == null) {
            return ALL;
        }
        OwnedSlots slots = OwnedSlots.parseFrom(stored);
        return new SlotRange(slots.getFirstSlot(), slots.getSlots());
    }

    byte[] toStored() {
        return OwnedSlots.newBuilder()
                .setFirstSlot(first)
                .setSlots(count)
                .build()
                .toByteArray();
    }

    boolean isAll() {
        return count == Slots.COUNT;
    }

    boolean has(ByteString key) {
        if (isAll()) {
            return true;
        }
        int slot = Slots.of(key);
        return slot >= first && slot < first + count;
    }

    /** Returns whether a stored key is metadata or a user key in this range. */
    boolean hasStored(byte[] array, int offset, int length) {
        return isAll()
                || array[offset] != StoredEntry.ENTRY
                || has(UnsafeByteOperations.unsafeWrap(array, offset + 1, length - 1));
    }

    boolean hasStored(byte[] key) {
        return hasStored(key, 0, key.length);
    }

    /**
     * Returns whether all keys of a write are in this range. For the commit of a transaction, the first key decides:
     * its shard deduplicates a retry even if the keys have been split up since, and otherwise reports a conflict.
     */
    boolean has(Write write) {
        if (isAll()) {
            return true;
        }
        if (ClearWrite.is(write)) {
            return false;
        }
        if (ReadConditions.isCommit(write)) {
            return has(write.getConditions(0).getKey());
        }
        for (Condition condition : write.getConditionsList()) {
            if (!has(condition.getKey())) {
                return false;
            }
        }
        for (Change change : write.getChangesList()) {
            if (!has(change.getKey())) {
                return false;
            }
        }
        return true;
    }
}
