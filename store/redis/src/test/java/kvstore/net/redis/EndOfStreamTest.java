package kvstore.net.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Clients that half-close the connection and keep reading, as netcat does with a file of commands. */
@Timeout(300)
@SuppressWarnings("NullAway.Init")
class EndOfStreamTest {
    private ServedRedis served;
    private RawClient client;

    @BeforeEach
    void start() throws IOException {
        served = new ServedRedis();
        client = served.connect();
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        served.close();
    }

    @Test
    void everyCommandBeforeTheEndIsDoneAndAnswered() throws IOException {
        StringBuilder commands = new StringBuilder();
        for (int i = 0; i < 3_000; i++) {
            commands.append("SET key").append(i).append(" 1\r\n");
        }
        client.send(commands + "DBSIZE\r\n");
        client.socket.shutdownOutput();

        for (int i = 0; i < 3_000; i++) {
            assertThat(client.reply()).isEqualTo("+OK");
        }
        assertThat(client.reply()).isEqualTo(":3000");
        assertThat(client.isAtEnd()).isTrue();
    }

    @Test
    void aClientThatWaitsForNothingIsLeftAtOnce() throws IOException {
        assertThat(client.ask("PING")).isEqualTo("+PONG");
        client.socket.shutdownOutput();

        assertThat(client.isAtEnd()).isTrue();
    }
}
