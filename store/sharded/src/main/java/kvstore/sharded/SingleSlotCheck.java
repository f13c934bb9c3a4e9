package kvstore.sharded;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.stream.Stream;
import kvstore.WriteBatch;
import kvstore.net.CrossSlotException;
import kvstore.net.Slots;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Write;

/** Checks that all keys of a batch are in one slot, which keeps them on one server for any server list. */
final class SingleSlotCheck {
    private SingleSlotCheck() {}

    /**
     * Returns the common slot of the keys of a non-empty batch.
     *
     * @throws IllegalArgumentException if the keys are in several slots, or a key is reserved
     */
    static int of(WriteBatch batch) {
        return of(Batches.keys(batch), "a batch");
    }

    /** Returns the common slot of an update's conditions and changes. An empty update may go to any server. */
    static int of(Write update) {
        List<byte[]> keys = Stream.concat(
                        update.getConditionsList().stream().map(Condition::getKey),
                        update.getChangesList().stream().map(Change::getKey))
                .map(ByteString::toByteArray)
                .toList();
        return keys.isEmpty() ? 0 : of(keys, "an update");
    }

    private static int of(List<byte[]> keys, String what) {
        keys.forEach(ReservedKeys::check);
        int slot = ServerList.slotOf(keys.get(0));
        for (byte[] key : keys) {
            if (ServerList.slotOf(key) != slot) {
                ByteString one = ByteString.copyFrom(keys.get(0));
                ByteString other = ByteString.copyFrom(key);
                throw new CrossSlotException(what + " is written to one server, and " + Slots.text(one) + " and "
                        + Slots.text(other)
                        + " may be on different servers; keys with the same {tag} are always together, such as "
                        + Slots.suggestion(one, other));
            }
        }
        return slot;
    }
}
