package kvstore.simple.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import kvstore.codec.Printable;
import org.jspecify.annotations.Nullable;

/**
 * The codec of RESP, the protocol of Redis. A command is an array.
 *
 * <pre>
 * status   +OK\r\n               bulk    $3\r\nfig\r\n
 * failure  -ERR message\r\n      nil     $-1\r\n
 * integer  :42\r\n               array   *2\r\n, followed by two bulks
 * </pre>
 *
 * <p><i>Errors:</i> a read throws {@link ProtocolException} for malformed or oversized input, and {@link EOFException}
 * if the stream ends inside a message.
 */
public final class Resp {
    static final int MAX_LINE_BYTES = 1024;
    static final int MAX_REPLY_ITEMS = 2 * Commands.MAX_RANGE_KEYS;

    private static final byte[] CRLF = {'\r', '\n'};

    private Resp() {}

    /** Writes a command, without flushing. */
    public static void writeCommand(OutputStream out, Command command) throws IOException {
        writeReply(out, new Reply.Array(command.words()));
    }

    /** Writes a reply, without flushing. */
    public static void writeReply(OutputStream out, Reply reply) throws IOException {
        // exercise week4/simple-encode
        switch (reply) {
            case Reply.Status(String text) -> writeLine(out, "+" + text);
            case Reply.Failure(String message) -> writeLine(out, "-" + message);
            case Reply.Int(long value) -> writeLine(out, ":" + value);
            case Reply.Bulk(byte[] value) -> writeBulk(out, value);
            case Reply.Array(List<byte[]> items) -> {
                writeLine(out, "*" + items.size());
                for (byte[] item : items) {
                    writeBulk(out, item);
                }
            }
        }
        // exercise ends
    }

    private static void writeBulk(OutputStream out, byte @Nullable [] value) throws IOException {
        // exercise week4/simple-encode
        if (value == null) {
            writeLine(out, "$-1");
        } else {
            writeLine(out, "$" + value.length);
            out.write(value);
            out.write(CRLF);
        }
        // exercise ends
    }

    /** Writes text and a CRLF. An error may quote the client's input, so the text is reduced to one short line. */
    private static void writeLine(OutputStream out, String text) throws IOException {
        byte[] line = text.replace('\r', ' ').replace('\n', ' ').getBytes(UTF_8);
        out.write(line, 0, Math.min(line.length, MAX_LINE_BYTES));
        out.write(CRLF);
    }

    /** Reads one command. Returns {@code null} if the stream ends before its first byte. */
    public static @Nullable Command readCommand(InputStream in) throws IOException {
        // exercise week4/simple-decode
        int type = in.read();
        if (type == -1) {
            return null;
        }
        if (type != '*') {
            throw new ProtocolException("a command must start with '*'; use a Redis client");
        }
        return new Command(readItems(in, readNumber(in, 1, Command.MAX_WORDS)));
        // exercise ends
    }

    public static Reply readReply(InputStream in) throws IOException {
        // exercise week4/simple-decode
        return switch (readByte(in)) {
            case '+' -> new Reply.Status(readLine(in));
            case '-' -> new Reply.Failure(readLine(in));
            case ':' -> new Reply.Int(readNumber(in, Long.MIN_VALUE, Long.MAX_VALUE));
            case '*' -> new Reply.Array(readItems(in, readNumber(in, 0, MAX_REPLY_ITEMS)));
            case '$' -> {
                long length = readNumber(in, -1, Command.MAX_WORD_BYTES);
                yield length == -1 ? Reply.nil() : new Reply.Bulk(readValue(in, length));
            }
            default -> throw new ProtocolException("a reply must start with one of + - : * $");
        };
        // exercise ends
    }

    /** Reads the bulks of an array, each from its {@code $}. None may be nil. */
    private static List<byte[]> readItems(InputStream in, long count) throws IOException {
        // exercise week4/simple-decode
        List<byte[]> items = new ArrayList<>();
        while (items.size() < count) {
            expect(in, '$');
            items.add(readValue(in, readNumber(in, 0, Command.MAX_WORD_BYTES)));
        }
        return items;
        // exercise ends
    }

    /** Reads exactly {@code length} bytes, and the CRLF after them. The caller has checked the length. */
    private static byte[] readValue(InputStream in, long length) throws IOException {
        // exercise week4/simple-decode
        // A single read() returns only the bytes that have already arrived.
        byte[] value = in.readNBytes((int) length);
        expect(in, '\r');
        expect(in, '\n');
        return value;
        // exercise ends
    }

    /** Reads the rest of a line as a number from {@code min} to {@code max}, inclusive. */
    private static long readNumber(InputStream in, long min, long max) throws IOException {
        String line = readLine(in);
        try {
            long number = Long.parseLong(line);
            if (number < min || number > max) {
                throw new ProtocolException("expected a length from " + min + " to " + max + ": found=" + line);
            }
            return number;
        } catch (NumberFormatException e) {
            throw new ProtocolException("expected a number: found=" + line);
        }
    }

    /** Reads the rest of a line, and returns it without the CRLF. */
    private static String readLine(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = readByte(in); next != '\r'; next = readByte(in)) {
            if (line.size() == MAX_LINE_BYTES) {
                throw new ProtocolException("a line is longer than " + MAX_LINE_BYTES + " bytes");
            }
            line.write(next);
        }
        expect(in, '\n');
        return line.toString(UTF_8);
    }

    private static void expect(InputStream in, char expected) throws IOException {
        if (readByte(in) != expected) {
            throw new ProtocolException("expected '" + Printable.of(new byte[] {(byte) expected}) + "'");
        }
    }

    private static int readByte(InputStream in) throws IOException {
        int next = in.read();
        if (next == -1) {
            throw new EOFException("the connection was closed");
        }
        return next;
    }
}
