package kvstore.cluster.crossshard;

import com.google.protobuf.ByteString;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import kvstore.cluster.v1.ChangedKeys;
import kvstore.cluster.v1.Hold;
import kvstore.cluster.v1.ShardCall;
import kvstore.cluster.v1.ShardResult;
import kvstore.cluster.v1.Validate;
import kvstore.net.v1.ReadPoint;

/**
 * The calls of one attempt to read several shards at the same instant, optionally with their writes on hold.
 *
 * <p>The caller first copies each shard, and only then validates each copy. A key that has not changed between its copy
 * and its validation had the copied value at the instant when the last copy was complete.
 *
 * @param groups the shards, in slot order
 * @param id identifies the holds
 * @param holdMillis the longest pause of the writes; 0 for none
 * @param keys the keys to hold in each shard; empty to hold whole shards
 */
public record Cut(Shards shards, List<String> groups, long id, int holdMillis, Map<String, List<ByteString>> keys) {

    Cut holding(Map<String, List<ByteString>> keysByShard) {
        return new Cut(shards, groups, id, holdMillis, keysByShard);
    }

    /**
     * Holds the shards, and completes with a read point for each that precedes any copy taken afterwards. The first
     * shard goes first and paces the holds, so that the others are not paused while it waits for its turn. Keys are
     * held one shard after the other, because readers that queued in different orders could deadlock.
     */
    public CompletableFuture<Map<String, ReadPoint>> begin() {
        Map<String, CompletableFuture<ReadPoint>> all = new LinkedHashMap<>();
        CompletableFuture<?> previous = CompletableFuture.completedFuture(null);
        for (String group : groups) {
            boolean isFirst = all.isEmpty();
            CompletableFuture<ReadPoint> point = previous.thenCompose(held -> hold(group, isFirst));
            all.put(group, point);
            if (isFirst || !keys.isEmpty()) {
                previous = point;
            }
        }
        return CompletableFuture.allOf(all.values().toArray(CompletableFuture<?>[]::new))
                .thenApply(held -> all.entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, point -> point.getValue().join())))
                .whenComplete((held, failure) -> {
                    if (failure != null) {
                        groups.forEach(this::release);
                    }
                });
    }

    private CompletableFuture<ReadPoint> hold(String group, boolean paced) {
        Hold.Builder hold = Hold.newBuilder()
                .setId(id)
                .setMillis(holdMillis)
                .setPaced(paced)
                .addAllKeys(keys.getOrDefault(group, List.of()));
        return shards.call(group, ShardCall.newBuilder().setHold(hold).build())
                .thenCompose(result -> result.getBusy()
                        ? CompletableFuture.failedFuture(ShardReplica.locked())
                        : CompletableFuture.completedFuture(result.getReadPoint()));
    }

    /** Completes with the keys of a shard that may differ from its copy, and ends the shard's hold. */
    public CompletableFuture<ChangedKeys> validate(String group, ReadPoint since) {
        Validate.Builder validate = Validate.newBuilder().setSince(since).setHold(id);
        return shards.call(group, ShardCall.newBuilder().setValidate(validate).build())
                .thenApply(ShardResult::getChanged);
    }

    /** Ends the hold of a shard that needs no validation. If the call is lost, the hold expires. */
    public void release(String group) {
        if (holdMillis > 0) {
            var _ = shards.call(group, ShardCall.newBuilder().setRelease(id).build());
        }
    }
}
