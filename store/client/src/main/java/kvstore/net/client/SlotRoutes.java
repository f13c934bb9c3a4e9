package kvstore.net.client;

import com.google.protobuf.ByteString;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReferenceArray;
import kvstore.net.Slots;
import org.jspecify.annotations.Nullable;

/**
 * A routing table from slots to subchannels, filled from the routing hints of a sharded cluster.
 *
 * <p><b>Threads.</b> Concurrent readers; one writer at a time.
 */
final class SlotRoutes {
    private final AtomicReferenceArray<@Nullable Subchannel> subchannels = new AtomicReferenceArray<>(Slots.COUNT);

    /**
     * The subchannels that may be in the table. Avoids repeated full scans: every request on a broken connection calls
     * {@code forget}.
     */
    private final Set<Subchannel> named = new HashSet<>();

    @Nullable
    Subchannel of(ByteString key) {
        return subchannels.get(Slots.of(key));
    }

    /** @param count the number of slots, starting at {@code first}; slots beyond the last are ignored */
    void set(int first, int count, Subchannel subchannel) {
        named.add(subchannel);
        long end = Math.min(Slots.COUNT, Integer.toUnsignedLong(first) + Integer.toUnsignedLong(count));
        for (int slot = first; slot >= 0 && slot < end; slot++) {
            // Many requests receive the same hint at once, and a read is much cheaper than a write.
            if (subchannels.get(slot) != subchannel) {
                subchannels.set(slot, subchannel);
            }
        }
    }

    /** Removes all routes to a subchannel. */
    void forget(Subchannel subchannel) {
        if (!named.remove(subchannel)) {
            return;
        }
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            subchannels.compareAndSet(slot, subchannel, null);
        }
    }

    /** Removes the route for the key's slot, if it still points to this subchannel. */
    void forget(Subchannel subchannel, ByteString key) {
        subchannels.compareAndSet(Slots.of(key), subchannel, null);
    }
}
