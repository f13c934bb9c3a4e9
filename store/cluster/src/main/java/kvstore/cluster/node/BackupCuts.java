package kvstore.cluster.node;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import kvstore.cluster.crossshard.ConsistentSnapshots;
import kvstore.cluster.crossshard.Cut;
import kvstore.cluster.v1.BeginCutReply;
import kvstore.cluster.v1.BeginCutRequest;
import kvstore.cluster.v1.ChangedKeys;
import kvstore.cluster.v1.EndCutReply;
import kvstore.cluster.v1.EndCutRequest;
import kvstore.net.v1.ReadPoint;

/**
 * Runs the two rounds of a {@link Cut} for a backup, which takes its checkpoints in between. The node keeps no state
 * between the rounds: if the backup fails, its holds expire. Both methods block.
 */
final class BackupCuts {
    private static final int MAX_HOLD_MILLIS = 10_000;

    private final ConsistentSnapshots snapshots;

    BackupCuts(ConsistentSnapshots snapshots) {
        this.snapshots = snapshots;
    }

    BeginCutReply begin(BeginCutRequest request) {
        long holdMillis = Integer.toUnsignedLong(request.getHoldMillis());
        if (request.getGroupsCount() == 0 || holdMillis > MAX_HOLD_MILLIS) {
            throw new IllegalArgumentException("a cut needs a group, and a hold of at most " + MAX_HOLD_MILLIS
                    + " ms: groups=" + request.getGroupsCount() + ", holdMillis=" + holdMillis);
        }
        long id = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
        Cut cut = snapshots.cut(request.getGroupsList(), id, request.getHoldMillis());
        BeginCutReply.Builder reply = BeginCutReply.newBuilder().setId(id);
        cut.begin().join().forEach((group, point) -> reply.putIndexes(group, point.getLogIndex()));
        return reply.build();
    }

    EndCutReply end(EndCutRequest request) {
        Map<String, Long> indexes = request.getBegun().getIndexesMap();
        Cut cut =
                snapshots.cut(List.copyOf(indexes.keySet()), request.getBegun().getId(), 0);
        // Start all validations before waiting for any, because each one ends a hold.
        List<CompletableFuture<ChangedKeys>> validations = indexes.entrySet().stream()
                .map(index -> cut.validate(
                        index.getKey(),
                        ReadPoint.newBuilder().setLogIndex(index.getValue()).build()))
                .toList();
        boolean consistent = validations.stream()
                .map(CompletableFuture::join)
                .allMatch(changed -> !changed.getAll() && changed.getKeysCount() == 0);
        return EndCutReply.newBuilder().setConsistent(consistent).build();
    }
}
