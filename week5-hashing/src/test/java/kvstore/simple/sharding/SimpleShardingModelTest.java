package kvstore.simple.sharding;

import static kvstore.simple.check.Fixtures.bytes;
import static kvstore.simple.sharding.TestShards.C;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Random;
import kvstore.repeat.Setting;
import kvstore.simple.server.Reply;
import org.junit.jupiter.api.Test;

class SimpleShardingModelTest {
    @Test
    void contentsMatchTheModelAcrossInterruptedJoins() throws IOException {
        Random random = new Random(Setting.seed());
        TestShards shards = new TestShards().fill(100);

        for (int server = C; server < C + 12; server++) {
            shards.failingCall = shards.calls + 1 + random.nextInt(70);
            try {
                shards.run("JOIN", server);
            } catch (IOException e) {
                assertThat(e).hasStackTraceContaining("injected");
                shards.restartRouter();
            }
            shards.failingCall = 0;
            for (int i = 0; i < 30; i++) {
                shards.set(TestShards.key(random.nextInt(200)), bytes(server + "/" + i));
                byte[] deleted = TestShards.key(random.nextInt(200));
                assertThat(shards.run("DEL", deleted))
                        .isEqualTo(new Reply.Int(shards.model.remove(deleted) == null ? 0 : 1));
            }
            shards.assertMatchesModel();
        }
    }
}
