package kvstore.net.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import kvstore.net.memory.MemoryBudget;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Keys whose values together exceed the size limit of one reply. */
@Timeout(300)
@LongTest
class LargeValuesTest {
    private static final int VALUE_BYTES = 4 << 20;
    private static final String KEYS = " a b c d e";

    @Test
    void commandsThatDoNotShowValuesTakeThemAll() throws IOException {
        try (ServedRedis served = new ServedRedis();
                RedisServer server =
                        RedisServer.start(served.service, "127.0.0.1", 0, new MemoryBudget(4 * VALUE_BYTES));
                RawClient client = new RawClient(server.port())) {
            String value = "v".repeat(VALUE_BYTES);
            for (String key : KEYS.strip().split(" ", -1)) {
                client.sendAll(List.of(List.of("SET", key, value)));
                assertThat(client.reply()).isEqualTo("+OK");
            }

            assertThat(client.ask("MGET" + KEYS)).startsWith("-ERR the request needs more memory");
            assertThat(client.ask("EXISTS" + KEYS)).isEqualTo(":5");
            assertThat(client.ask("WATCH" + KEYS)).isEqualTo("+OK");
            assertThat(client.ask("MULTI")).isEqualTo("+OK");
            assertThat(client.ask("DEL" + KEYS)).isEqualTo("+QUEUED");
            assertThat(client.ask("EXEC")).isEqualTo("*1 :5");
            assertThat(client.ask("DBSIZE")).isEqualTo(":0");
        }
    }
}
