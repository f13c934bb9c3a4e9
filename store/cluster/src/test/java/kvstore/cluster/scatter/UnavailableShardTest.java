package kvstore.cluster.scatter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.StoreOptions;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.io.sim.SimulatedDisk;
import kvstore.net.RefusedException;
import kvstore.net.Slots;
import kvstore.net.VersionedSnapshot;
import org.junit.jupiter.api.Test;

/** The snapshot of a transaction while a shard has no leader. */
class UnavailableShardTest {
    private static final int HALF = Slots.COUNT / 2;
    private static final SlotMap SHARDS = new SlotMap(List.of(shard("low", 0), shard("high", HALF)));

    private static final byte[] IN_LOW_SHARD = "{b}".getBytes(UTF_8);
    private static final byte[] IN_HIGH_SHARD = "{a}".getBytes(UTF_8);

    private final CompletableFuture<Snapshot> failed = CompletableFuture.failedFuture(new IOException("no leader"));

    @Test
    void onlyReadsOfTheUnavailableShardFail() throws IOException {
        try (GroupStore low =
                        GroupStore.open(Path.of("/low"), StoreOptions.defaults().withDisk(new SimulatedDisk()));
                Snapshot snapshot = CompositeSnapshot.ofAvailable(
                                SHARDS,
                                Map.of("low", CompletableFuture.completedFuture(low.snapshot()), "high", failed))
                        .join();
                Cursor withinTag = snapshot.scan(KeyRange.prefix(IN_LOW_SHARD))) {
            assertThat(VersionedSnapshot.readPointsOf(snapshot)).hasSize(2);
            assertThat(withinTag.next()).isFalse();
            assertThat(snapshot.get(IN_LOW_SHARD)).isNull();
            assertThatThrownBy(() -> snapshot.find(IN_HIGH_SHARD))
                    .isInstanceOf(RefusedException.class)
                    .hasMessageContaining("no leader");
        }
    }

    @Test
    void snapshotFailsIfNoShardIsAvailable() {
        assertThat(CompositeSnapshot.ofAvailable(SHARDS, Map.of("low", failed, "high", failed)))
                .isCompletedExceptionally();
    }

    private static PlacedGroup shard(String name, int firstSlot) {
        return PlacedGroup.newBuilder()
                .setGroup(name)
                .setFirstSlot(firstSlot)
                .setSlots(HALF)
                .build();
    }
}
