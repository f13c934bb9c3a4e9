package kvstore.net.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import kvstore.CorruptionException;
import kvstore.codec.Printable;
import kvstore.fields.FieldSink;
import kvstore.fields.FieldSplitter;
import kvstore.fields.FieldType;
import kvstore.fields.Validity;
import kvstore.io.ReadFile;

/**
 * Dissects a capture of RESP2 or RESP3 server traffic into fields for display. A reply is one value, including all
 * nested values of an array.
 */
public final class ReplyFields {
    private static final int LINE_END_BYTES = 2;
    private static final int SHORT_LINE_BYTES = 64;

    private final Path path;
    private final ReadFile file;
    private final long size;
    private final FieldSplitter splitter;
    private long replies;

    /** The number of values still missing from the current reply. */
    private long missing;

    private ReplyFields(Path path, ReadFile file, FieldSink sink) throws IOException {
        this.path = path;
        this.file = file;
        this.size = file.size();
        this.splitter = new FieldSplitter(sink);
    }

    /**
     * Dissects a file.
     *
     * @param file an open file, which is left open
     * @return the number of replies, and whether the last one is complete
     * @throws CorruptionException if the file contains a malformed reply; thrown after all fields have been emitted
     */
    public static Validity split(Path path, ReadFile file, FieldSink sink) throws IOException {
        return new ReplyFields(path, file, sink).split();
    }

    private Validity split() throws IOException {
        boolean whole = true;
        while (whole && splitter.position() < size) {
            if (missing == 0) {
                missing = 1;
                replies++;
                splitter.part("reply " + replies);
            }
            whole = splitValue();
        }
        if (whole && missing == 0) {
            return Validity.intact(replies(replies));
        }
        splitter.field(size - splitter.position(), "incomplete", FieldType.TEXT);
        return new Validity(
                Validity.Kind.NONE,
                replies(replies - 1) + ", and the beginning of another one: the rest has not arrived");
    }

    private static String replies(long count) {
        return count + (count == 1 ? " reply" : " replies");
    }

    /** Emits one line and any payload whose length it gives. Returns {@code false} if they are incomplete. */
    private boolean splitValue() throws IOException {
        long begin = splitter.position();
        Optional<String> arrived = line(begin);
        if (arrived.isEmpty()) {
            return false;
        }
        String line = arrived.get();
        char type = line.isEmpty() ? '\r' : line.charAt(0);
        long end = begin + line.length() + LINE_END_BYTES;
        String title = title(type);
        if (title.isEmpty()) {
            throw damaged(begin, "a reply, which begins with one of + - : $ * _ # , ( = ! ~ > % |", line);
        }
        long number = "$=!*~>%|".indexOf(type) < 0 ? 0 : number(begin, line);
        if ("$=!".indexOf(type) >= 0 && number >= 0) {
            if (end + number + LINE_END_BYTES > size) {
                return false;
            }
            splitter.field(end - begin, title, FieldType.LINE);
            splitter.field(number + LINE_END_BYTES, "value", FieldType.LINE);
        } else {
            splitter.field(end - begin, number < 0 ? "nothing" : title, FieldType.LINE);
            missing += Math.max(0, type == '%' || type == '|' ? 2 * number : number);
        }
        missing -= type == '|' ? 0 : 1; // an attribute precedes a value
        return true;
    }

    private static String title(char type) {
        return switch (type) {
            case '+' -> "simple string";
            case '-' -> "error";
            case ':' -> "integer";
            case '$', '=', '!' -> "length";
            case '*' -> "array";
            case '~' -> "set";
            case '>' -> "push";
            case '%' -> "map";
            case '|' -> "attribute";
            case '_' -> "nothing";
            case '#' -> "boolean";
            case ',' -> "double";
            case '(' -> "big number";
            default -> "";
        };
    }

    private long number(long at, String line) throws IOException {
        if (!line.substring(1).matches("-1|[0-9]{1,9}")) {
            throw damaged(at, "a type and a number", line);
        }
        return Long.parseLong(line.substring(1));
    }

    /** Returns the line at an offset without its terminator; empty if it is unterminated. */
    private Optional<String> line(long at) throws IOException {
        int length = (int) Math.min(CommandReader.MAX_LINE_BYTES, size - at);
        int some = Math.min(SHORT_LINE_BYTES, length);
        while (true) {
            byte[] bytes = new byte[some];
            file.read(at, bytes, 0, some);
            String text = new String(bytes, ISO_8859_1);
            int end = text.indexOf("\r\n");
            if (end >= 0) {
                return Optional.of(text.substring(0, end));
            }
            if (some == length) {
                return Optional.empty();
            }
            some = length;
        }
    }

    /** Emits the rest of the file as unparsed bytes, and returns the exception to throw. */
    private CorruptionException damaged(long at, String expected, String line) throws IOException {
        byte[] found =
                line.substring(0, Math.min(SHORT_LINE_BYTES, line.length())).getBytes(ISO_8859_1);
        CorruptionException damage = new CorruptionException(path, at, expected, "'" + Printable.of(found) + "'");
        splitter.damage(damage);
        splitter.bytesTo(size, "bytes", Validity.none());
        return damage;
    }
}
