package kvstore.cluster.crossshard;

import java.util.concurrent.CompletableFuture;
import kvstore.Snapshot;
import kvstore.cluster.scatter.SlotMap;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.ShardCall;
import kvstore.cluster.v1.ShardResult;

/**
 * A node's access to the leaders of all shards. Every future completes eventually. After a failure, the call may have
 * been executed, or may still be.
 */
public interface Shards {

    /** Returns the shards as this node knows them. */
    SlotMap slots();

    /** Returns the ID of the cluster's first group, which owns the slots of the shards that have not started yet. */
    String firstGroup();

    /** Calls {@link ShardReplica#serve} on a shard's leader. */
    CompletableFuture<ShardResult> call(String group, ShardCall call);

    /** Takes a linearizable snapshot of one shard. Fails if the shard's slots have changed. */
    CompletableFuture<Snapshot> open(PlacedGroup shard);
}
