package kvstore.production.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import kvstore.net.Address;
import kvstore.net.Login;
import kvstore.net.link.BlockingConnection;
import kvstore.waiting.Eventually;

/** A line-based TLS client, like redis-cli or curl. */
final class TlsLineClient implements Closeable {
    private static final int TIMEOUT_MILLIS = 120_000;

    private final BlockingConnection wire;
    private final BufferedReader in;

    TlsLineClient(String address, Login login) throws Exception {
        this.wire = Eventually.present(() -> connect(Address.parse(address), login));
        wire.socket().setSoTimeout(TIMEOUT_MILLIS);
        this.in = new BufferedReader(new InputStreamReader(wire.in(), UTF_8));
    }

    /** The handshake timeout between nodes is short, and a busy machine may exceed it. */
    private static Optional<BlockingConnection> connect(Address address, Login login) throws IOException {
        try {
            return Optional.of(
                    BlockingConnection.connect(address, Duration.ofMillis(TIMEOUT_MILLIS), login.encryption()));
        } catch (SocketTimeoutException e) {
            return Optional.empty();
        }
    }

    /** Pipelines Redis commands and returns the first line of each reply. */
    List<String> ask(String... commands) throws IOException {
        wire.out().write((String.join("\r\n", commands) + "\r\n").getBytes(UTF_8));
        List<String> answers = new ArrayList<>();
        for (int i = 0; i < commands.length; i++) {
            answers.add(answer());
        }
        return answers;
    }

    private String answer() throws IOException {
        String line = in.readLine();
        for (int i = 0; line.startsWith("*") && i < Integer.parseInt(line.substring(1)); i++) {
            answer();
        }
        return line.startsWith("$") && !line.equals("$-1") ? in.readLine() : line;
    }

    /**
     * Sends a node's greeting and the start of an 8 MiB message, for which the server must not allocate memory. Returns
     * the whole response.
     */
    String sendToLog() throws IOException {

        wire.out().write("kvlog 1\n".getBytes(UTF_8));
        wire.out().write(ByteBuffer.allocate(9).putInt(8 << 20).array());
        return in.lines().collect(Collectors.joining("\n"));
    }

    /** Returns the whole response to an HTTP request. */
    static String get(String address, String path, Login login) throws Exception {
        try (TlsLineClient dialogue = new TlsLineClient(address, login)) {
            String header = login.authorization().isEmpty() ? "" : "Authorization: " + login.authorization() + "\r\n";
            dialogue.wire.out().write(("GET " + path + " HTTP/1.1\r\n" + header + "\r\n").getBytes(UTF_8));
            return dialogue.in.lines().collect(Collectors.joining("\n"));
        }
    }

    @Override
    public void close() throws IOException {
        wire.close();
    }
}
