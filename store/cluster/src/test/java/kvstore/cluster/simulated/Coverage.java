package kvstore.cluster.simulated;

import java.util.EnumMap;
import java.util.Map;
import java.util.Set;

/** Counts the situations that simulated runs have reached, so that a test can tell that it was not vacuous. */
final class Coverage {

    enum Situation {
        CROSS_SHARD_BATCH,
        CROSS_SHARD_TRANSACTION,
        CROSS_SHARD_RANGE_READ,
        CROSS_SHARD_REFUSAL,
        GET_OF_LOCKED_KEY,
        REJECTED_READ,
        SNAPSHOT,
        SNAPSHOT_HOLD,
        BACKUP,
        BACKUP_HOLD,
        RECOVERED_COMMIT,
        RECOVERED_ABORT,
        EXPIRY,
        DELAYED_EXPIRY,
        RESTART,
        SNAPSHOT_INSTALL_WITH_LOCKS
    }

    private final Map<Situation, Integer> counts = new EnumMap<>(Situation.class);

    void count(Situation situation) {
        counts.merge(situation, 1, Integer::sum);
    }

    Set<Situation> reached() {
        return counts.keySet();
    }

    @Override
    public String toString() {
        return counts.toString();
    }
}
