package kvstore.simple.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

class SimpleServerTest {
    private static final Handler ECHO = command -> {
        command.requireArguments(0);
        return new Reply.Status(command.name());
    };

    @Test
    void pipelinedCommandsAreAnsweredInOrder() throws IOException {
        String replies = serve("*1\r\n$1\r\nA\r\n*1\r\n$1\r\nB\r\n");

        assertThat(Wire.visible(replies)).isEqualTo(Wire.visible("+A\r\n+B\r\n"));
    }

    @Test
    void connectionSurvivesAFailedCommand() throws IOException {
        assertThat(serve("*2\r\n$1\r\nA\r\n$1\r\nB\r\n" + Wire.PING))
                .startsWith("-ERR")
                .endsWith("+PING\r\n");
    }

    @Test
    void malformedInputGetsOneErrorAndEndsTheConnection() throws IOException {
        assertThat(serve("?" + Wire.PING)).startsWith("-ERR").hasLineCount(1);
    }

    @Test
    void socketIsClosedIfTheClientDisconnectsInsideACommand() throws IOException {
        assertThat(serve("*1\r\n$4\r\nPI")).doesNotContain("+");
    }

    @Test
    void replyIsSentBeforeTheNextCommandArrives() throws Exception {
        try (ServerSocket listener = Wire.listen();
                Socket client = Wire.connect(listener.getLocalPort());
                Socket accepted = listener.accept()) {
            Future<Boolean> served = Wire.inBackground(() -> {
                Server.serve(accepted, ECHO);
                return true;
            });

            ping(client);

            client.shutdownOutput();
            assertThat(served.get()).isTrue();
        }
    }

    @Test
    void acceptedConnectionStaysOpen() throws IOException {
        try (Server server = Server.start(0, ECHO);
                Socket client = Wire.connect(server.port())) {
            for (int i = 0; i < 100; i++) {
                ping(client);
            }
        }
    }

    @Test
    void stalledClientDoesNotBlockAnother() throws IOException {
        try (Server server = Server.start(0, ECHO);
                Socket stalled = Wire.connect(server.port());
                Socket other = Wire.connect(server.port())) {
            Wire.send(stalled, "*1\r\n");

            ping(other);
        }
    }

    @Test
    void connectionsAreLimitedAndEndWithTheServer() throws IOException {
        List<Socket> sockets = new ArrayList<>();
        try {
            try (Server server = Server.start(0, ECHO)) {
                for (int i = 0; i < Server.MAX_CONNECTIONS; i++) {
                    sockets.add(Wire.connect(server.port()));
                    ping(sockets.get(i));
                }
                try (Socket extra = Wire.connect(server.port())) {
                    assertThat(Wire.rest(extra)).startsWith("-ERR max number of clients");
                }
            }
            assertThat(Wire.rest(sockets.get(0))).isEmpty();
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    private static void ping(Socket socket) throws IOException {
        Wire.send(socket, Wire.PING);
        assertThat(Resp.readReply(socket.getInputStream())).isEqualTo(new Reply.Status("PING"));
    }

    /** Serves one connection on the test's thread, and returns all replies. */
    private static String serve(String input) throws IOException {
        try (ServerSocket listener = Wire.listen();
                Socket client = Wire.connect(listener.getLocalPort());
                Socket accepted = Wire.accept(listener)) {
            Wire.send(client, input);
            client.shutdownOutput();
            try {
                Server.serve(accepted, ECHO);
            } catch (EOFException e) {
                assertThat(input).as("input that caused %s", e).doesNotEndWith("\r\n");
            }
            assertThat(accepted.isClosed()).as("serve closed its socket").isTrue();
            return Wire.rest(client);
        }
    }
}
