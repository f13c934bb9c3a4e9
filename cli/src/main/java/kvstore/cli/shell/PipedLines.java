package kvstore.cli.shell;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kvstore.Limits;
import kvstore.cli.terminal.LineInput;
import kvstore.cli.terminal.LocatedFailure;
import kvstore.cli.terminal.TextInput;
import org.jspecify.annotations.Nullable;

/**
 * Reads lines from a pipe or a file, stripping a leading byte order mark and the carriage return of CRLF line endings.
 */
public final class PipedLines implements LineSource {
    /** Maximum line length: with {@code :hex on}, each byte of the key and value takes two digits. */
    private static final int MAX_BYTES = 2 * (Limits.MAX_KEY_BYTES + Limits.MAX_VALUE_BYTES);

    private static final Pattern WORD_AFTER_RETURN = Pattern.compile("\r[ \t]*+(:?[A-Za-z]{3,12})(?=\\s|$)");

    private final InputStream in;
    private final String name;
    private @Nullable LineInput lines;

    /** Lines of standard input. */
    public PipedLines(InputStream in) {
        this(in, "");
    }

    /** @param name the file name, for error messages; empty for standard input */
    PipedLines(InputStream in, String name) {
        this.in = in;
        this.name = name;
    }

    /** @throws LocatedFailure if the line cannot be read */
    @Override
    public byte @Nullable [] next() throws IOException {
        if (lines == null) {
            lines = new LineInput(TextInput.asUtf8(in, StandardCharsets.UTF_8), PipedLines::checkLength);
        }
        try {
            byte[] line = lines.next();
            if (line != null && lines.lineNumber() == 1) {
                requireLineFeeds(line);
            }
            return line == null ? null : withoutCarriageReturn(line);
        } catch (IOException | IllegalArgumentException e) {
            throw new LocatedFailure(place(), e);
        }
    }

    /** Returns the location of the last line read, for error messages. */
    String place() {
        long number = lines == null ? 0 : lines.lineNumber();
        return name.isEmpty() ? "line " + number : name + " line " + number;
    }

    private static void checkLength(byte[] line, int length) {
        if (length > MAX_BYTES) {
            throw new IllegalArgumentException("the line is longer than any command, which has at most " + MAX_BYTES
                    + " bytes; is this a script?");
        }
    }

    /** A value may contain a carriage return, but a command after one shows that it ends a line. */
    private static void requireLineFeeds(byte[] first) {
        Matcher word = WORD_AFTER_RETURN.matcher(new String(first, StandardCharsets.ISO_8859_1));
        while (word.find()) {
            if (Verbs.find(word.group(1)).isPresent()) {
                throw new IllegalArgumentException("the lines end in carriage returns alone, so none was run;"
                        + " convert the script with: tr '\\r' '\\n'");
            }
        }
    }

    private static byte[] withoutCarriageReturn(byte[] line) {
        boolean fromWindows = line.length > 0 && line[line.length - 1] == '\r';
        return fromWindows ? Arrays.copyOf(line, line.length - 1) : line;
    }

    @Override
    public boolean mayWait() {
        return lines == null || lines.mayWait();
    }

    @Override
    public boolean hasUnreadInput() throws IOException {
        return lines != null && lines.hasUnreadInput();
    }

    @Override
    public void close() {
        // Standard input belongs to the process.
    }
}
