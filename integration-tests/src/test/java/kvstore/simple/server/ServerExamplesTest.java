package kvstore.simple.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static kvstore.docs.WorkedExample.command;
import static kvstore.docs.WorkedExample.emptyStore;
import static kvstore.docs.WorkedExample.invoke;
import static kvstore.docs.WorkedExample.resultOf;
import static kvstore.simple.check.Fixtures.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.KeyValueStore;
import kvstore.docs.WorkedExample;
import kvstore.repeat.Project;
import kvstore.simple.KeyValue;
import org.junit.jupiter.api.Test;

/** Checks the worked examples of week 4. It is outside the week's module, because a working copy has no chapters. */
class ServerExamplesTest {
    private static final String PING = "*1\r\n$4\r\nPING\r\n";
    private static final int TIMEOUT_MILLIS = 60_000;

    private final KeyValueStore store = emptyStore();
    private final Commands commands = new Commands(store);

    ServerExamplesTest() throws IOException {}

    @Test
    void repliesHaveTheShownBytes() throws IOException {
        WorkedExample example = WorkedExample.of("simple-encode");
        Map<String, Reply> replies = Map.of(
                "status PONG", new Reply.Status("PONG"),
                "failure ERR no", new Reply.Failure("ERR no"),
                "integer 42", new Reply.Int(42),
                "bulk café", new Reply.Bulk(bytes("café")),
                "empty bulk", new Reply.Bulk(bytes("")),
                "nil", Reply.nil(),
                "array of a and bc", new Reply.Array(List.of(bytes("a"), bytes("bc"))));

        for (Map.Entry<String, Reply> reply : replies.entrySet()) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            Resp.writeReply(out, reply.getValue());
            example.hasRow(reply.getKey(), escaped(out.toString(UTF_8)));
        }
    }

    @Test
    void helpersConsumeTheShownBytes() throws Exception {
        WorkedExample example = WorkedExample.of("simple-decode");
        Constructor<Resp> constructor = Resp.class.getDeclaredConstructor();
        constructor.setAccessible(true);
        Resp resp = constructor.newInstance();
        TracedInput in = new TracedInput("*2\r\n$3\r\nGET\r\n$5\r\nfruit\r\n");

        char type = (char) in.read();
        example.hasRow("in.read", in.consumed(), type);
        long count = (Long) invoke(resp, "readNumber", in, 1, Command.MAX_WORDS);
        example.hasRow("readNumber", in.consumed(), count);
        for (int word = 0; word < count; word++) {
            assertThat(in.read()).isEqualTo('$');
            Object length = invoke(resp, "readNumber", in, 0, Command.MAX_WORD_BYTES);
            example.hasRow("expect, readNumber", in.consumed(), length);
            byte[] value = (byte[]) invoke(resp, "readValue", in, length);
            example.hasRow("readValue", in.consumed(), new String(value, UTF_8));
        }
    }

    @Test
    void invalidInputHasTheShownExceptions() throws IOException {
        WorkedExample example = WorkedExample.of("simple-decode");

        example.contains("*1\\r\\n$4\\r\\nPI, the result is an " + failureOf("*1\r\n$4\r\nPI"));
        example.contains("*1\\r\\n$99999\\r\\n, the result is a " + failureOf("*1\r\n$99999\r\n"));
    }

    @Test
    void commandsWriteAndReplyAsShown() throws IOException {
        WorkedExample example = WorkedExample.of("simple-commands");
        List<KeyValue> written = new ArrayList<>();
        Commands traced = new Commands(store, (key, value) -> {
            written.add(new KeyValue(key, value));
            store.write(Commands.batchOf(key, value));
        });

        for (String line :
                List.of("SET fruit fig", "INCR visits", "INCR fruit", "RANGE a 2", "RANGE g 2", "DEL fruit")) {
            String result = resultOf(traced, line);
            example.hasRow(line, written.isEmpty() ? "nothing" : written.remove(0), result);
        }
    }

    @Test
    void connectionEndsOnlyAfterMalformedInput() throws IOException {
        WorkedExample example = WorkedExample.of("simple-server");
        try (Server server = Server.start(0, commands);
                Socket client = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            client.setSoTimeout(TIMEOUT_MILLIS);

            assertReplyStarts(example, client, PING, "+PONG");
            assertReplyStarts(example, client, "*1\r\n$3\r\nGET\r\n", "-ERR wrong number of arguments");
            assertReplyStarts(example, client, "hello" + PING, "-ERR");

            assertThat(client.getInputStream().read()).isEqualTo(-1);
            example.hasRow("-ERR", "is closed");
        }
    }

    @Test
    void clientRetriesOnlyTheRead() throws Exception {
        WorkedExample example = WorkedExample.of("simple-client");
        for (String line : List.of("GET visits", "INCR visits")) {
            commands.handle(command("SET visits 5"));
            AtomicInteger received = new AtomicInteger();
            String result;
            try (ServerSocket listener = listen()) {
                new Thread(new FutureTask<>(() -> loseFirstReply(listener, received))).start();
                result = callOnce(listener.getLocalPort(), line);
            }
            example.hasRow(line, received, visits(), result);
        }
    }

    @Test
    void commandForAStoppedServerIsNotInDoubt() throws IOException {
        commands.handle(command("SET visits 5"));
        ServerSocket stopped = listen();
        stopped.close();

        String result = callOnce(stopped.getLocalPort(), "INCR visits");

        WorkedExample.of("simple-client").hasRow("INCR visits", 0, visits(), result.split(":", 2)[0]);
    }

    @Test
    void statedTimeoutIsTheDefaultOfTheClient() throws Exception {
        Field timeoutMillis = Client.class.getDeclaredField("timeoutMillis");
        timeoutMillis.setAccessible(true);

        assertThat(Files.readString(Project.root().resolve("docs/week4/03-lost-answers.md")))
                .contains("the default here is " + timeoutMillis.getInt(new Client(0)) / 1000 + " seconds");
    }

    /** Serves connections until the listener is closed, but disconnects instead of sending the first reply. */
    private Void loseFirstReply(ServerSocket listener, AtomicInteger received) throws IOException {
        while (true) {
            try (Socket socket = listener.accept()) {
                Reply reply = commands.handle(requireNonNull(Resp.readCommand(socket.getInputStream())));
                if (received.incrementAndGet() > 1) {
                    Resp.writeReply(socket.getOutputStream(), reply);
                }
            }
        }
    }

    /** Returns the reply or the exception's message, with the chapter's port instead of the real one. */
    private static String callOnce(int port, String line) {
        try (Client client = new Client(port)) {
            return client.handle(command(line)).toString();
        } catch (IOException e) {
            return String.valueOf(e.getMessage()).replace("port " + port, "port 7440");
        }
    }

    private String visits() throws IOException {
        return resultOf(commands, "GET visits").replace("\"", "");
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    }

    private static void assertReplyStarts(WorkedExample example, Socket client, String sent, String start)
            throws IOException {
        client.getOutputStream().write(bytes(sent));
        ByteArrayOutputStream reply = new ByteArrayOutputStream();
        Resp.writeReply(reply, Resp.readReply(client.getInputStream()));
        assertThat(reply.toString(UTF_8)).startsWith(start);
        example.hasRow(escaped(sent), start);
    }

    private static String failureOf(String input) {
        InputStream in = new ByteArrayInputStream(bytes(input));
        return catchThrowable(() -> Resp.readCommand(in)).getClass().getSimpleName();
    }

    private static String escaped(String text) {
        return text.replace("\r\n", "\\r\\n");
    }

    private static final class TracedInput extends ByteArrayInputStream {
        private int reported;

        TracedInput(String text) {
            super(bytes(text));
        }

        /** Returns the bytes that were read since the last call. */
        String consumed() {
            String text = new String(buf, reported, pos - reported, UTF_8);
            reported = pos;
            return escaped(text);
        }
    }
}
