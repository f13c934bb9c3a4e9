package kvstore.sharded;

import java.io.IOException;
import java.util.Arrays;
import kvstore.Cursor;
import kvstore.KeyRange;
import org.jspecify.annotations.Nullable;

/**
 * Cleans up one server after a rebalance: deletes the keys that it no longer owns, and the rebalance's bookkeeping
 * keys.
 */
final class RebalanceCleaner {
    private final Shards shards;
    private final ListRecord record;
    private final Server server;

    // The first key not yet examined; initially null.
    private byte @Nullable [] from;
    private boolean done;

    RebalanceCleaner(Shards shards, ListRecord record, Server server) {
        this.shards = shards;
        this.record = record;
        this.server = server;
    }

    boolean isDone() {
        return done;
    }

    /** Deletes the next batch of leftover keys, and returns their number. */
    int deleteNext() throws IOException {
        FencedWrites deletes = new FencedWrites(shards, record);
        try (Cursor entries = shards.at(server).store().scan(KeyRange.of(from, null))) {
            boolean more = entries.next();
            while (more && deletes.hasRoom(0)) {
                byte[] key = entries.key();
                if (isLeftOver(key)) {
                    deletes.delete(server, key);
                }
                from = Arrays.copyOf(key, key.length + 1); // the smallest greater key
                more = entries.next();
            }
            done = !more;
        }
        deletes.send();
        return deletes.count();
    }

    private boolean isLeftOver(byte[] key) {
        if (Arrays.equals(key, ReservedKeys.versions())) {
            return !record.list().has(server);
        }
        return ReservedKeys.isReserved(key)
                ? !Arrays.equals(key, ReservedKeys.record())
                : !record.serverOf(key).name().equals(server.name());
    }
}
