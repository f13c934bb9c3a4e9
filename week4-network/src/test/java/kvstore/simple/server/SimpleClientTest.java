package kvstore.simple.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PushbackInputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SimpleClientTest {
    private static final Command READ = Command.of("GET", "n");
    private static final Command WRITE = Command.of("INCR", "n");
    private static final int POLL_MILLIS = 1000;

    private final Thread caller = Thread.currentThread();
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
            PushbackInputStream in = new PushbackInputStream(socket.getInputStream());
            if (clientReadsBeforeSending(socket, in)) {
                Wire.send(socket, "-ERR the client waits for a reply, but has not flushed its command\r\n");
                return "";
            }
            StringBuilder received = new StringBuilder();
            for (String reply : replies) {
                received.append(Resp.readCommand(in)).append(';');
                Wire.send(socket, reply);
            }
            socket.shutdownOutput();
            return received + Wire.rest(socket);
        }
    }

    /** Detects a missing flush before the client times out. A client that is only slow has not begun to read. */
    private boolean clientReadsBeforeSending(Socket socket, PushbackInputStream in) throws IOException {
        socket.setSoTimeout(POLL_MILLIS);
        try {
            for (int waited = 0; waited < Wire.TIMEOUT_MILLIS; waited += POLL_MILLIS) {
                boolean isReading = Stream.of(caller.getStackTrace())
                        .anyMatch(frame -> frame.getMethodName().equals("readReply"));
                try {
                    int first = in.read();
                    if (first != -1) {
                        in.unread(first);
                    }
                    return false;
                } catch (SocketTimeoutException e) {
                    if (isReading) {
                        return true;
                    }
                }
            }
            throw new SocketTimeoutException("the client has sent no command");
        } finally {
            socket.setSoTimeout(Wire.TIMEOUT_MILLIS);
        }
    }
}
