package kvstore.sharded;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import kvstore.Cursor;

/** A scan over all servers, in key order. */
final class ShardedScan {
    private ShardedScan() {}

    /**
     * Merges one cursor per server. During a rebalance a key can exist on two servers, so each key is taken only from
     * its owner in the current list.
     *
     * @param opened the cursors, either all ascending or all descending
     * @param slots selects the slots to include
     */
    static Cursor of(Shards.Opened<Cursor> opened, boolean descending, IntPredicate slots) {
        ServerList list = opened.record().list();
        List<MergedCursor.Part> parts = new ArrayList<>();
        opened.parts()
                .forEach((server, cursor) -> parts.add(new MergedCursor.Part(cursor, key -> {
                    int slot = ServerList.slotOf(key);
                    return list.serverOf(slot).equals(server) && slots.test(slot) && !ReservedKeys.isReserved(key);
                })));
        return MergedCursor.of(parts, descending);
    }
}
