package kvstore.net.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import kvstore.net.memory.MemoryBudget;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Clients that send a whole pipeline before they read the first reply, as most libraries do. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD) // a blocked socket write ignores interrupts
@LongTest
class LongPipelineTest {
    private static final String PAYLOAD = "x".repeat(64 << 10);

    /** Enough to exceed the limits on both unread replies and buffered commands, and the socket buffers. */
    private static final int COMMANDS = (96 << 20) / PAYLOAD.length();

    @Test
    void pipelineBeyondTheBufferLimitsIsAnsweredCompletely() throws IOException {
        try (ServedRedis served = new ServedRedis();
                RedisServer server = RedisServer.start(served.service, "127.0.0.1", 0, new MemoryBudget(1 << 30));
                RawClient client = new RawClient(server.port())) {
            send(client, COMMANDS);

            for (int i = 0; i < COMMANDS; i++) {
                assertThat(client.reply()).hasSize(PAYLOAD.length() + "$65536 ".length());
            }
        }
    }

    @Test
    void pipelineBeyondTheMemoryForAllClientsIsDisconnected() throws IOException {
        try (ServedRedis served = new ServedRedis();
                RedisServer server = RedisServer.start(served.service, "127.0.0.1", 0, new MemoryBudget(80 << 20));
                RawClient client = new RawClient(server.port());
                RawClient other = new RawClient(server.port())) {
            assertThatThrownBy(() -> send(client, 10 * COMMANDS)).isInstanceOf(IOException.class);

            assertThat(other.ask("PING")).isEqualTo("+PONG");
        }
    }

    private static void send(RawClient client, int commands) throws IOException {
        for (int i = 0; i < commands; i++) {
            client.sendAll(List.of(List.of("ECHO", PAYLOAD)));
        }
    }
}
