package kvstore.cluster.placement;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.Map;

/**
 * The cluster settings that control replica placement. Each is a decimal number; if it is absent or invalid, the
 * default applies.
 *
 * @param replicas the replication factor of the shards: 3 or 5
 * @param rebuildAfter how long a node must be unreachable before its replicas are rebuilt elsewhere; zero for never
 */
public record PlacementSettings(int replicas, Duration rebuildAfter) {

    public static final String REPLICAS = "placement/replicas";

    /** In milliseconds. */
    public static final String REBUILD_AFTER = "placement/rebuild-after";

    private static final Duration DEFAULT_REBUILD_AFTER = Duration.ofMinutes(5);

    public static PlacementSettings in(Map<String, ByteString> settings) {
        String replicas = settings.getOrDefault(REPLICAS, ByteString.EMPTY).toStringUtf8();
        String millis = settings.getOrDefault(REBUILD_AFTER, ByteString.EMPTY).toStringUtf8();
        return new PlacementSettings(
                isReplicationFactor(replicas) ? Integer.parseInt(replicas) : PlacementPlan.COPIES,
                millis.matches("[0-9]{1,18}") ? Duration.ofMillis(Long.parseLong(millis)) : DEFAULT_REBUILD_AFTER);
    }

    public static boolean isReplicationFactor(String text) {
        return text.equals("3") || text.equals("5");
    }
}
