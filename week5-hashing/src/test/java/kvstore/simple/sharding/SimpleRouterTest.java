package kvstore.simple.sharding;

import static kvstore.simple.check.Fixtures.bytes;
import static kvstore.simple.sharding.TestShards.A;
import static kvstore.simple.sharding.TestShards.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import kvstore.simple.server.Reply;
import org.junit.jupiter.api.Test;

class SimpleRouterTest {
    @Test
    void keyIsStoredOnlyOnItsOwner() throws IOException {
        TestShards shards = new TestShards().fill(30);
        Ring ring = new Ring(List.of(A, B));

        for (byte[] key : shards.model.keySet()) {
            assertThat(shards.run("OWNER", key)).isEqualTo(new Reply.Int(ring.owner(key)));
            assertThat(shards.runOn(ring.owner(key), "GET", key)).isEqualTo(new Reply.Bulk(shards.model.get(key)));
        }
        assertThat(shards.sizeOf(A) + shards.sizeOf(B)).isEqualTo(30);
    }

    @Test
    void ownersReplyIsReturnedUnchanged() throws IOException {
        TestShards shards = new TestShards();

        assertThat(shards.run("INCR", "n")).isEqualTo(new Reply.Int(1));
        assertThat(shards.run("GET", "n")).isEqualTo(new Reply.Bulk(bytes("1")));
        assertThat(shards.run("DEL", "n")).isEqualTo(new Reply.Int(1));
        shards.failingCall = shards.calls + 1;
        assertThat(shards.run("GET", "n")).isEqualTo(new Reply.Failure("ERR injected"));
    }

    @Test
    void otherCommandsReachNoServer() throws IOException {
        TestShards shards = new TestShards();

        assertThat(shards.run("PING")).isEqualTo(new Reply.Status("PONG"));
        assertThatThrownBy(() -> shards.run("MGET", "a", "b")).isInstanceOf(IllegalArgumentException.class);
        assertThat(shards.calls).isZero();
    }
}
