package kvstore.sharded;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import kvstore.net.Slots;

/**
 * Keeps versions monotonic across a rebalance. Sets the {@link VersionOffsets} of moving slots so that every version on
 * the new server is higher than all versions on the old server. A stale version therefore never matches by accident,
 * and the fencing tokens of locks keep increasing.
 *
 * <p>Runs in the {@link ListRecord.Step#CLOSING} step, when no client uses these slots. Several clients may run it
 * concurrently: their results differ, but each is high enough.
 */
final class VersionHandover {
    /**
     * An upper bound on a server's writes during a rebalance, and thus on how far a copied key's version lags its
     * revision.
     */
    private static final long WRITES_OF_A_MOVE = 1L << 40;

    /** A server's current revision and offsets. */
    private record Counted(long revision, VersionOffsets offsets) {}

    private final Shards shards;
    private final Map<Server, Counted> asked = new HashMap<>();

    private VersionHandover(Shards shards) {
        this.shards = shards;
    }

    /** @param closing the {@code CLOSING} record, which all servers must already have */
    static void run(Shards shards, ListRecord closing) throws IOException {
        if (!hasVersions(shards, closing)) {
            return;
        }
        FencedWrites writes = new FencedWrites(shards, closing);
        for (Map.Entry<Server, VersionOffsets> raised :
                new VersionHandover(shards).raised(closing).entrySet()) {
            writes.set(
                    raised.getKey(), ReservedKeys.versions(), raised.getValue().bytes());
        }
        writes.send();
    }

    private static boolean hasVersions(Shards shards, ListRecord record) throws IOException {
        for (Server server : record.servers()) {
            if (shards.at(server).revision() != 0) {
                return true;
            }
        }
        return false;
    }

    private Map<Server, VersionOffsets> raised(ListRecord closing) throws IOException {
        Map<Server, VersionOffsets> raised = new HashMap<>();
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            if (closing.moves(slot)) {
                Counted from = at(closing.list().serverOf(slot));
                long highest = from.revision() + from.offsets().of(slot);
                if (highest != 0) { // 0 means that the slot has never had versions
                    Server server = closing.other().serverOf(slot);
                    Counted to = at(server);
                    to.offsets().set(slot, highest - (to.revision() - WRITES_OF_A_MOVE));
                    raised.put(server, to.offsets());
                }
            }
        }
        return raised;
    }

    private Counted at(Server server) throws IOException {
        Counted counted = asked.get(server);
        if (counted == null) {
            Shard shard = shards.at(server);
            counted = new Counted(shard.revision(), VersionOffsets.read(shard));
            asked.put(server, counted);
        }
        return counted;
    }
}
