package kvstore.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.PlacedGroup;
import org.junit.jupiter.api.Test;

class StalledShardsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final PlacedGroup SHARD =
            PlacedGroup.newBuilder().setGroup("shard").addNodes("n1").build();

    private final AtomicLong nanos = new AtomicLong();
    private final StalledShards stalled = new StalledShards(TIMEOUT, nanos::get);

    @Test
    void transferStallsOnlyWhileItDoesNotGrow() {
        assertThat(stalledAfter(1, 2, 2, 3)).containsExactly(false, false, true, false);
    }

    @Test
    void transferThatKeepsRestartingIsStalled() {
        assertThat(stalledAfter(9, 1, 5, 9)).containsExactly(false, true, true, true);
    }

    /** Observes each size of the incoming replica, a timeout after the previous one. */
    private List<Boolean> stalledAfter(long... sizes) {
        List<Boolean> results = new ArrayList<>();
        for (long bytes : sizes) {
            nanos.addAndGet(TIMEOUT.toNanos() + 1);
            NodeStatus target = NodeStatus.newBuilder()
                    .setNode("n1")
                    .addGroups(GroupStatus.newBuilder()
                            .setGroup("shard")
                            .setWithoutLog(true)
                            .setDiskBytes(bytes))
                    .build();
            stalled.update(SHARD, ShardMap.of(List.of(target)));
            results.add(stalled.contains(SHARD));
        }
        return results;
    }
}
