package kvstore.simple.sharding;

import static kvstore.simple.check.Fixtures.bytes;
import static kvstore.simple.check.Fixtures.drain;
import static kvstore.simple.check.Fixtures.put;
import static kvstore.simple.sharding.TestShards.A;
import static kvstore.simple.sharding.TestShards.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kvstore.simple.Bytes;
import kvstore.simple.KeyValue;
import kvstore.simple.server.Handler;
import org.junit.jupiter.api.Test;

class SimpleScanTest {
    @Test
    void pagesNeitherRepeatNorSkipAKey() throws IOException {
        TestShards shards = new TestShards();
        Handler server = command -> shards.runOn(A, command.words().toArray());
        List<KeyValue> stored = new ArrayList<>();

        for (int size : List.of(0, 1, 99, 100, 101, 199, 250)) {
            while (stored.size() < size) {
                String key = "key" + (1000 + stored.size());
                shards.runOn(A, "SET", key, "of " + key);
                stored.add(put(key, "of " + key));
            }
            assertThat(drain(new RemoteScan(server, Bytes.EMPTY))).containsExactlyElementsOf(stored);
        }
    }

    @Test
    void rangeMergesAllServersInKeyOrder() throws IOException {
        TestShards shards = new TestShards().fill(300);

        shards.assertRange(bytes("key8"), 30);
        shards.assertMatchesModel();
    }

    @Test
    void shortRangeFetchesOnePageFromEachServer() throws IOException {
        TestShards shards = new TestShards().fill(300);
        shards.calls = 0;

        shards.assertRange(Bytes.EMPTY, 5);

        assertThat(shards.calls).isEqualTo(2);
    }

    @Test
    void copiesOnOtherServersAreIgnored() throws IOException {
        TestShards shards = new TestShards().fill(20);
        Ring ring = new Ring(List.of(A, B));
        for (int i = 0; i < 40; i++) {
            byte[] key = TestShards.key(i);
            shards.runOn(ring.owner(key) == A ? B : A, "SET", key, "stale");
        }

        shards.assertMatchesModel();
    }

    @Test
    void failedServerFailsTheScan() throws IOException {
        TestShards shards = new TestShards();
        shards.failingCall = 2;

        assertThatThrownBy(() -> shards.run("RANGE", "", 5)).isInstanceOf(IOException.class);
    }
}
