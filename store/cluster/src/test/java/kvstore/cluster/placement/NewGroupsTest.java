package kvstore.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.hashing.ReplicaHost;
import kvstore.net.Slots;
import org.junit.jupiter.api.Test;

class NewGroupsTest {
    /** Ratis names a group's threads and metrics after the last bytes of its id, so these bytes must be unique. */
    @Test
    void theIdsOfGroupsDifferInTheirLastBytes() {
        List<String> names = List.of("n1", "n2", "n3");
        List<Member> voters = names.stream()
                .map(name -> Member.newBuilder().setId(name).build())
                .toList();
        List<ReplicaHost> holders =
                names.stream().map(name -> new ReplicaHost(name, "")).toList();

        assertThat(NewGroups.on(voters, holders, 3, 8))
                .hasSize(8)
                .map(group -> group.getGroup().substring(group.getGroup().lastIndexOf('-')))
                .doesNotHaveDuplicates();
    }

    @Test
    void anyNumberOfShardsCoversEachSlotOnce() {
        List<Member> voters = List.of(Member.newBuilder().setId("n1").build());
        for (int count = 2; count <= 32; count++) {
            List<PlacedGroup> shards = NewGroups.on(voters, List.of(new ReplicaHost("n1", "")), 3, count);

            int next = 0;
            for (PlacedGroup shard : shards) {
                assertThat(shard.getFirstSlot()).isEqualTo(next);
                assertThat(shard.getSlots()).isBetween(Slots.COUNT / count, Slots.COUNT / count + 1);
                next += shard.getSlots();
            }
            assertThat(shards).hasSize(count);
            assertThat(next).isEqualTo(Slots.COUNT);
        }
    }
}
