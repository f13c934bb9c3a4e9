package kvstore.net;

import java.util.List;
import kvstore.Snapshot;
import kvstore.net.v1.ReadPoint;

/**
 * A snapshot against which a {@link StoreService} can validate transactions. The server sends its read points to the
 * client, which returns one of them with the commit.
 */
public interface VersionedSnapshot extends Snapshot {
    /** Returns one read point per shard, or none if transactions cannot use this snapshot. */
    List<ReadPoint> readPoints();

    /** Returns the read points of any snapshot; none unless it is a {@link VersionedSnapshot}. */
    static List<ReadPoint> readPointsOf(Snapshot snapshot) {
        return snapshot instanceof VersionedSnapshot versioned ? versioned.readPoints() : List.of();
    }
}
