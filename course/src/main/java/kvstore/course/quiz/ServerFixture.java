package kvstore.course.quiz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.net.link.Sockets;
import kvstore.net.link.Timeouts;
import kvstore.simple.server.Command;
import kvstore.simple.server.Commands;
import kvstore.simple.server.Resp;
import kvstore.simple.server.Server;

/** Week 4's server on a free loopback port, backed by a store on a simulated disk. */
final class ServerFixture implements Closeable {
    private static final int TIMEOUT_MILLIS = 20_000;

    private final KeyValueStore store;
    private final Server server;

    ServerFixture() throws IOException {
        store = EngineFixture.of(EngineFixture.WEEK1, Durability.OS).open();
        server = Server.start(0, new Commands(store));
    }

    /**
     * Connects, sends the bytes in a single write, reads the replies and disconnects.
     *
     * @param replies the number of replies to read: one per complete command
     * @return each reply as readable text
     */
    List<String> exchange(String bytes, int replies) throws IOException {
        try (Socket client = Sockets.connect(Sockets.loopback(server.port()), Timeouts.CONNECT)) {
            client.setSoTimeout(TIMEOUT_MILLIS);
            client.getOutputStream().write(bytes.getBytes(UTF_8));
            BufferedReader in = new BufferedReader(new InputStreamReader(client.getInputStream(), ISO_8859_1));
            List<String> read = new ArrayList<>();
            while (read.size() < replies) {
                read.add(reply(in));
            }
            return read;
        }
    }

    /** Encodes a command in RESP. */
    static String bytes(String... words) {
        StringBuilder bytes = new StringBuilder("*" + words.length + "\r\n");
        for (String word : words) {
            bytes.append('$').append(word.getBytes(UTF_8).length).append("\r\n");
            bytes.append(word).append("\r\n");
        }
        return bytes.toString();
    }

    /** Returns the complete commands that the server's decoder finds in some bytes. */
    static List<String> decode(String bytes) throws IOException {
        InputStream in = new ByteArrayInputStream(bytes.getBytes(UTF_8));
        List<String> commands = new ArrayList<>();
        try {
            for (Command command = Resp.readCommand(in); command != null; command = Resp.readCommand(in)) {
                commands.add(String.join(
                        " ", command.words().stream().map(EngineFixture::text).toList()));
            }
            return commands;
        } catch (EOFException e) { // on a connection, the decoder would wait here
            return commands;
        }
    }

    private static String reply(BufferedReader in) throws IOException {
        String line = line(in);
        return switch (line.charAt(0)) {
            case '$' -> line.equals("$-1") ? EngineFixture.NOTHING : line(in);
            case '-' -> "error";
            default -> line.substring(1);
        };
    }

    private static String line(BufferedReader in) throws IOException {
        String line = in.readLine();
        if (line == null) {
            throw new EOFException("the server has closed the connection");
        }
        return line;
    }

    @Override
    public void close() throws IOException {
        try (store;
                server) {
            return;
        }
    }
}
