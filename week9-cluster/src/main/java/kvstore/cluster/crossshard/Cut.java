package kvstore.cluster.crossshard;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
 */
public record Cut(Shards shards, List<String> groups, long id, int holdMillis) {

    /**
     * Holds the shards, and completes with a read point for each that precedes any copy taken afterwards. The first
     * shard goes first and paces the holds, so that the others are not paused while it waits for its turn.
     */
    public CompletableFuture<Map<String, ReadPoint>> begin() {
        CompletableFuture<ReadPoint> first = hold(groups.get(0), true);
        return first.thenCompose(paced -> {
                    Map<String, CompletableFuture<ReadPoint>> all = new LinkedHashMap<>();
                    groups.forEach(group -> all.put(group, all.isEmpty() ? first : hold(group, false)));
                    return CompletableFuture.allOf(all.values().toArray(CompletableFuture<?>[]::new))
                            .thenApply(held -> groups.stream()
                                    .collect(Collectors.toMap(
                                            group -> group,
                                            group -> Objects.requireNonNull(all.get(group))
                                                    .join())));
                })
                .whenComplete((held, failure) -> {
                    if (failure != null) {
                        groups.forEach(this::release);
                    }
                });
    }

    private CompletableFuture<ReadPoint> hold(String group, boolean paced) {
        Hold.Builder hold = Hold.newBuilder().setId(id).setMillis(holdMillis).setPaced(paced);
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
            var unused =
                    shards.call(group, ShardCall.newBuilder().setRelease(id).build());
        }
    }
}
