package kvstore.net;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import kvstore.KeyValueStore;

/**
 * A remote store, on a cluster or a single server, with versioned entries, TTLs and conditional updates.
 *
 * <p><b>Shards.</b> In a sharded cluster, an update may span shards, and is still atomic. Versions and watch events are
 * ordered only within a shard.
 *
 * <p><b>Errors.</b> After a lost connection, the client reconnects and retries its requests. A cluster deduplicates
 * retried updates. An update that may have reached a single server is not retried, and fails with a {@link
 * ConnectionLostException}. A standby supports neither versions nor watches, and throws an {@link
 * UnsupportedOperationException} that names the missing feature.
 *
 * <p><b>Threads.</b> Any.
 */
public interface ClusterStore extends KeyValueStore {
    /** Returns the latest entry of a key, with its version and TTL. */
    ClusterEntry getEntry(byte[] key) throws IOException;

    CompletableFuture<ClusterEntry> getEntryAsync(byte[] key);

    /**
     * Returns a possibly stale entry. Any node can answer immediately, even during a network partition, until its data
     * exceeds the staleness bound.
     *
     * @param atMost the maximum staleness, at least a millisecond; {@link ClusterEntry#staleness} gives the bound for
     *     the result
     */
    ClusterEntry getStale(byte[] key, Duration atMost) throws IOException;

    CompletableFuture<ClusterEntry> getStaleAsync(byte[] key, Duration atMost);

    /**
     * Applies an update if all its conditions hold. A failed condition is reported in the result, not as an exception.
     */
    UpdateResult update(Update update) throws IOException;

    CompletableFuture<UpdateResult> updateAsync(Update update);

    /** Opens a watch, which reports every change made after this method returns. Close the watch after use. */
    Watch watch(WatchQuery query) throws IOException;
}
