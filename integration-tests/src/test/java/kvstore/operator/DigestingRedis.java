package kvstore.operator;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A Redis client that reduces each value to its digest. */
record DigestingRedis(Socket socket, InputStream in, OutputStream out) implements Closeable {
    static DigestingRedis connect(int port) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        return new DigestingRedis(
                socket,
                new BufferedInputStream(socket.getInputStream()),
                new BufferedOutputStream(socket.getOutputStream()));
    }

    static String digest(byte @Nullable [] value) {
        return value == null ? "absent" : value.length + " bytes with hash " + Arrays.hashCode(value);
    }

    static byte[] bytes(String text) {
        return text.getBytes(US_ASCII);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    String ask(Object... words) throws IOException {
        return pipeline(Stream.<Object[]>of(words)).getFirst();
    }

    List<String> pipeline(Stream<Object[]> commands) throws IOException {
        List<Object[]> all = commands.toList();
        send(all);
        return replies(all.size());
    }

    void send(List<Object[]> all) throws IOException {
        for (Object[] words : all) {
            out.write(bytes("*" + words.length + "\r\n"));
            for (Object word : words) {
                byte[] raw = word instanceof byte[] value ? value : bytes(Objects.toString(word));
                out.write(bytes("$" + raw.length + "\r\n"));
                out.write(raw);
                out.write(bytes("\r\n"));
            }
        }
        out.flush();
    }

    private List<String> replies(int count) throws IOException {
        List<String> replies = new ArrayList<>();
        while (replies.size() < count) {
            String line = line();
            if (line.startsWith("*")) {
                replies.add(replies(Integer.parseInt(line.substring(1))).toString());
            } else if (line.equals("$-1")) {
                replies.add(digest(null));
            } else if (line.startsWith("$")) {
                replies.add(digest(in.readNBytes(Integer.parseInt(line.substring(1)))));
                in.skipNBytes(2);
            } else {
                replies.add(line);
            }
        }
        return replies;
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the server has closed the connection");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }
}
