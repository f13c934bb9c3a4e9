package kvstore.net.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;

/** A Redis protocol client that sends raw input and returns raw replies. */
final class RawClient implements Closeable {
    final Socket socket;
    private final InputStream in;

    RawClient(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(20_000);
        in = new BufferedInputStream(socket.getInputStream());
    }

    void send(String bytes) throws IOException {
        socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
    }

    /** Sends commands in one write, encoded as client libraries encode them. */
    void sendAll(List<List<String>> commands) throws IOException {
        StringBuilder bytes = new StringBuilder();
        for (List<String> words : commands) {
            bytes.append('*').append(words.size()).append("\r\n");
            words.forEach(word -> bytes.append('$')
                    .append(word.length())
                    .append("\r\n")
                    .append(word)
                    .append("\r\n"));
        }
        send(bytes.toString());
    }

    /** Sends an inline command and returns {@link #reply}. */
    String ask(String typed) throws IOException {
        send(typed + "\r\n");
        return reply();
    }

    /** Returns the next raw reply, with a space for each line ending: {@code *2 $1 a :5}. */
    String reply() throws IOException {
        String line = line();
        char type = line.charAt(0);
        if ("+-:_".indexOf(type) >= 0) {
            return line;
        }
        int length = Integer.parseInt(line.substring(1));
        if (type == '$' || type == '=') {
            return length < 0 ? line : line + " " + bytes(length);
        }
        StringBuilder all = new StringBuilder(line);
        for (int i = 0; i < length * (type == '%' ? 2 : 1); i++) {
            all.append(' ').append(reply());
        }
        return all.toString();
    }

    private String bytes(int length) throws IOException {
        String bytes = new String(in.readNBytes(length + 2), ISO_8859_1);
        if (!bytes.endsWith("\r\n")) {
            throw new EOFException("no end of a line after " + length + " bytes: " + bytes);
        }
        return bytes.substring(0, length);
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the server has closed the connection after: " + line);
            }
            line.append((char) next);
        }
        return line.substring(0, line.length() - 1);
    }

    /** Returns whether the server closed the connection without sending more data. */
    boolean isAtEnd() throws IOException {
        return in.read() < 0;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
