package kvstore.cluster.requests;

import com.google.protobuf.ByteString;
import java.io.IOException;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.state.StoreIntegrity;
import kvstore.cluster.v1.ReplicaHealth;
import kvstore.net.RefusedException;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Write;

/**
 * Keeps writes that need corrupt data out of the log. A damaged replica leads only briefly, unless no replica is
 * intact. Such a write could then stall all replicas, and make the readable keys unavailable too.
 */
final class DamagedLeader {
    private DamagedLeader() {}

    /** Reads the keys of a write if the member is a damaged leader, and throws if one of them is unreadable. */
    static void requireApplicable(Write write, GroupMember member) throws IOException {
        if (member.health() == ReplicaHealth.INTACT || !member.leads()) {
            return;
        }
        for (Condition condition : write.getConditionsList()) {
            read(condition.getKey(), member);
        }
        for (Change change : write.getChangesList()) {
            read(change.getKey(), member);
        }
    }

    private static void read(ByteString key, GroupMember member) throws IOException {
        try {
            var _ = key.isEmpty() ? null : member.get(key);
        } catch (RefusedException e) {
            if (StoreIntegrity.corruptionIn(e).isPresent()) { // otherwise the key belongs to another shard
                throw e;
            }
        }
    }
}
