package kvstore.cluster.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.HashSet;
import java.util.Set;
import kvstore.net.Slots;
import org.junit.jupiter.api.Test;

class SlotRangeTest {
    private static final int FIRST_OF_SECOND = 7_000;

    @Test
    void eachSlotBelongsToOneOfTwoNeighbours() {
        SlotRange first = new SlotRange(0, FIRST_OF_SECOND);
        SlotRange second = new SlotRange(FIRST_OF_SECOND, Slots.COUNT - FIRST_OF_SECOND);
        Set<Integer> seen = new HashSet<>();

        for (int i = 0; seen.size() < Slots.COUNT; i++) {
            ByteString key = ByteString.copyFromUtf8("k" + i);
            seen.add(Slots.of(key));

            assertThat(first.has(key))
                    .as("whether the first one has slot %d, too", Slots.of(key))
                    .isNotEqualTo(second.has(key));
        }
    }
}
