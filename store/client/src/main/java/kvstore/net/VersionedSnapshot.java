package kvstore.net;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kvstore.Entry;
import kvstore.Snapshot;
import kvstore.net.v1.ReadPoint;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot against which a {@link StoreService} can validate transactions. The server sends its read points to the
 * client, which returns one of them with the commit.
 */
public interface VersionedSnapshot extends Snapshot {
    /** Returns one read point per shard, or none if transactions cannot use this snapshot. */
    List<ReadPoint> readPoints();

    /**
     * Starts a {@link #find} if another server has the key. Does not block: two servers whose threads all wait for each
     * other's snapshots would deadlock.
     *
     * @return {@code null} if the key is read locally; the caller then uses {@link #find}
     */
    default @Nullable CompletableFuture<@Nullable Entry> findRemote(byte[] key) throws IOException {
        return null;
    }

    /** Calls {@link #findRemote} on any snapshot; returns {@code null} unless it is a {@link VersionedSnapshot}. */
    static @Nullable CompletableFuture<@Nullable Entry> findRemote(Snapshot snapshot, byte[] key) throws IOException {
        return snapshot instanceof VersionedSnapshot versioned ? versioned.findRemote(key) : null;
    }

    /** Returns the read points of any snapshot; none unless it is a {@link VersionedSnapshot}. */
    static List<ReadPoint> readPointsOf(Snapshot snapshot) {
        return snapshot instanceof VersionedSnapshot versioned ? versioned.readPoints() : List.of();
    }
}
