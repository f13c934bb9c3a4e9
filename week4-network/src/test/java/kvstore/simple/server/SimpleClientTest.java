package kvstore.simple.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SimpleClientTest {
    private static final Command READ = Command.of("GET", "n");
    private static final Command WRITE = Command.of("INCR", "n");

    private final ServerSocket listener;
    private final Client client;

    SimpleClientTest() throws IOException {
        listener = Wire.listen();
        client = new Client(listener.getLocalPort());
    }

    @AfterEach
    void close() throws IOException {
        listener.close();
        client.close();
    }

    @Test
    void commandsShareOneConnection() throws Exception {
        Future<String> server = Wire.inBackground(() -> answer("-ERR no\r\n", ":1\r\n"));

        assertThat(client.handle(READ)).isEqualTo(new Reply.Failure("ERR no"));
        assertThat(client.handle(WRITE)).isEqualTo(new Reply.Int(1));
        client.close();
        assertThat(server.get()).isEqualTo("GET n;INCR n;");
    }

    @Test
    void readIsRetriedAfterTheBrokenConnectionIsClosed() throws Exception {
        Future<String> server = Wire.inBackground(() -> answer("") + answer("$-1\r\n"));

        assertThat(client.handle(READ)).isEqualTo(Reply.nil());
        client.close();
        assertThat(server.get()).isEqualTo("GET n;GET n;");
    }

    @Test
    void writeWithoutAReplyIsNotRetried() throws Exception {
        Future<String> server = Wire.inBackground(() -> answer("") + answer("$-1\r\n"));

        assertThatThrownBy(() -> client.handle(WRITE)).hasMessageContaining("in doubt");
        client.handle(READ);
        client.close();
        assertThat(server.get()).isEqualTo("INCR n;GET n;");
    }

    @Test
    void timeoutClosesTheSocket() throws Exception {
        try (Client impatient = new Client(listener.getLocalPort(), Duration.ofMillis(300))) {
            Future<String> server = Wire.inBackground(() -> {
                try (Socket socket = Wire.accept(listener)) {
                    return Wire.rest(socket);
                }
            });

            assertThatThrownBy(() -> impatient.handle(WRITE)).hasMessageContaining("in doubt");
            assertThat(server.get()).contains("INCR");
        }
    }

    @Test
    void writeThatWasNeverSentIsNotInDoubt() throws IOException {
        listener.close();

        assertThatThrownBy(() -> client.handle(WRITE)).hasMessageStartingWith("cannot connect");
    }

    /** Sends one reply per command, and hangs up. Returns the commands once the client has closed its socket too. */
    private String answer(String... replies) throws IOException {
        try (Socket socket = Wire.accept(listener)) {
            StringBuilder received = new StringBuilder();
            for (String reply : replies) {
                received.append(Resp.readCommand(socket.getInputStream())).append(';');
                Wire.send(socket, reply);
            }
            socket.shutdownOutput();
            return received + Wire.rest(socket);
        }
    }
}
