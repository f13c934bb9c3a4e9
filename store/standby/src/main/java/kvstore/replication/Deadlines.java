package kvstore.replication;

import java.io.IOException;
import java.time.Instant;
import java.util.OptionalLong;
import kvstore.KeyValueStore;
import kvstore.clock.Expiry;
import kvstore.codec.Operations;
import kvstore.txn.Lagged;

/** Converts TTLs to absolute deadlines for a leader's write, because a relative TTL would restart on each standby. */
final class Deadlines {
    private Deadlines() {}

    /** Runs the write with converted operations, and then restores them. */
    static void during(KeyValueStore store, Operations operations, Expiry.Write write) throws IOException {
        Lagged<Instant> now = operations.isExpiring() ? Lagged.read(store, store::time) : null;
        if (now == null || !operations.countFrom(now.value().toEpochMilli())) {
            write.run();
            return;
        }
        operations.assumeLag(OptionalLong.of(now.lagMillis()));
        try {
            write.run();
        } finally {
            operations.assumeLag(OptionalLong.empty());
            operations.countAnew();
        }
    }
}
