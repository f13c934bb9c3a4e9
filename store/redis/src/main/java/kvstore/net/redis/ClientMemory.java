package kvstore.net.redis;

import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import kvstore.net.memory.Allowance;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds the commands of the clients that backpressure cannot stop, because they send a whole pipeline before they read
 * a reply. When the limit is exceeded, the client that uses the most is disconnected, so that the others can continue.
 * Thread-safe.
 */
final class ClientMemory {
    /** A client that uses buffer memory. */
    interface Holder {
        long heldBytes();

        void disconnect();
    }

    private static final Logger LOG = LoggerFactory.getLogger(ClientMemory.class);

    private final Allowance memory;
    private final Set<Holder> holders = ConcurrentHashMap.newKeySet();

    ClientMemory(Allowance memory) {
        this.memory = memory;
    }

    /**
     * Records a change in a client's memory use.
     *
     * @param now the new usage, which {@link Holder#heldBytes} must also return from now on
     */
    void changed(Holder holder, long before, long now) {
        if (now == 0) {
            holders.remove(holder);
        } else {
            holders.add(holder);
        }
        if (!memory.add(now - before) && now > before) {
            holders.stream().max(Comparator.comparingLong(Holder::heldBytes)).ifPresent(this::disconnect);
        }
    }

    private void disconnect(Holder holder) {
        LOG.warn(
                "Redis clients take more than {} bytes of memory; the client using the most was disconnected: bytes={}",
                memory.limit(),
                holder.heldBytes());
        holder.disconnect();
    }
}
