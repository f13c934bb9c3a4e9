package kvstore.simple.log;

import static kvstore.simple.check.Fixtures.put;
import static kvstore.simple.check.Fixtures.tombstone;
import static kvstore.simple.check.Fixtures.withTombstones;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import kvstore.repeat.TestData;
import kvstore.simple.KeyValue;
import org.junit.jupiter.api.Test;

class SimplePayloadTest {
    @Test
    void bytesFollowTheFormat() {
        assertThat(Payload.encode(List.of(put("a", "xy"), tombstone("b"), put("a", ""))))
                .containsExactly(1, 1, 'a', 2, 'x', 'y', 2, 1, 'b', 1, 1, 'a', 0);
    }

    @Test
    void anyBatchIsDecodedAsItWasEncoded() {
        for (List<KeyValue> batch : List.of(
                withTombstones(TestData.entries()),
                List.<KeyValue>of(),
                List.of(put("b", "1"), tombstone("a"), put("b", "2")))) {
            assertThat(Payload.decode(Payload.encode(batch))).isEqualTo(batch);
        }
    }

    @Test
    void unknownOrIncompleteOperationIsRejected() {
        for (byte[] payload : new byte[][] {{0, 1, 'a'}, {3, 1, 'a', 0}, {1, 1, 'a'}, {2, 5, 'a'}}) {
            assertThatThrownBy(() -> Payload.decode(payload)).isInstanceOf(IllegalArgumentException.class);
        }
    }
}
