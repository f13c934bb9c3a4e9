package kvstore.cluster.state;

import static kvstore.cluster.state.TestStore.absent;
import static kvstore.cluster.state.TestStore.bytes;
import static kvstore.cluster.state.TestStore.change;
import static kvstore.cluster.state.TestStore.given;
import static kvstore.cluster.state.TestStore.put;
import static kvstore.cluster.state.TestStore.write;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.List;
import kvstore.cluster.scatter.SlotMap;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.net.Slots;
import kvstore.repeat.TestData;
import org.junit.jupiter.api.Test;

/** The routing of keys to shards, and each shard's own check of its keys. */
class KeyRoutingTest {
    private static final ByteString KEY = bytes("a");
    private static final int SLOT = Slots.of(KEY);

    /** Contains the keys "b" and "c", but not "a". */
    private static final SlotRange LOWER_HALF = new SlotRange(0, Slots.COUNT / 2);

    @Test
    void rangeIncludesItsFirstAndLastSlot() {
        assertThat(List.of(new SlotRange(SLOT, 10), new SlotRange(SLOT - 9, 10), new SlotRange(SLOT, 1)))
                .allSatisfy(range -> assertThat(range.has(KEY))
                        .as("whether %s has slot %d", range, SLOT)
                        .isTrue());
    }

    @Test
    void rangeExcludesTheSlotsOfItsNeighbors() {
        assertThat(List.of(new SlotRange(SLOT + 1, 10), new SlotRange(SLOT - 10, 10), SlotRange.NONE))
                .allSatisfy(range -> assertThat(range.has(KEY))
                        .as("whether %s has slot %d, which another shard owns", range, SLOT)
                        .isFalse());
    }

    @Test
    void shardAcceptsAWriteToItsOwnKeysInDifferentSlots() {
        assertThat(LOWER_HALF.has(given(write(change("b", "1"), change("c", "1")), absent("c"))))
                .as("whether a shard accepts a write whose keys it all owns")
                .isTrue();
    }

    @Test
    void shardRejectsAWriteThatChangesAnyForeignKey() {
        assertThat(LOWER_HALF.has(write(change("b", "1"), change("a", "1"), change("c", "1"))))
                .as("whether a shard accepts a write whose second key belongs to another shard")
                .isFalse();
    }

    @Test
    void shardRejectsAConditionOnAForeignKey() {
        assertThat(LOWER_HALF.has(given(put("b", "1"), absent("c"), absent("a"), absent("b"))))
                .as("whether a shard accepts a condition on a key of another shard, whose value it cannot know")
                .isFalse();
    }

    @Test
    void shardRejectsAForeignChangeEvenIfItOwnsAllConditions() {
        assertThat(LOWER_HALF.has(given(put("a", "1"), absent("b"))))
                .as("whether a shard accepts a change of a foreign key under a condition on its own key")
                .isFalse();
    }

    @Test
    void keyIsRoutedToTheShardThatOwnsItsSlot() {
        for (int boundary = SLOT - 1; boundary <= SLOT + 1; boundary++) {
            PlacedGroup middle = shard(100, boundary);
            PlacedGroup last = shard(boundary, Slots.COUNT);
            SlotMap map = new SlotMap(List.of(shard(0, 100), middle, last));

            assertThat(map.groupOf(KEY))
                    .as("the shard of slot %d, if the last shard begins at slot %d", SLOT, boundary)
                    .isEqualTo(SLOT < boundary ? middle : last);
        }
    }

    @Test
    void keyIsRoutedToTheFirstShard() {
        PlacedGroup first = shard(0, SLOT + 1);
        SlotMap map = new SlotMap(List.of(first, shard(SLOT + 1, Slots.COUNT)));

        assertThat(map.groupOf(KEY)).as("the shard of slot %d", SLOT).isEqualTo(first);
    }

    @Test
    void binaryKeyBelongsToTheRangeOfItsSlot() {
        assertThat(TestData.keys()).map(ByteString::copyFrom).allMatch(key -> new SlotRange(Slots.of(key), 1).has(key));
    }

    private static PlacedGroup shard(int from, int to) {
        return PlacedGroup.newBuilder().setFirstSlot(from).setSlots(to - from).build();
    }
}
