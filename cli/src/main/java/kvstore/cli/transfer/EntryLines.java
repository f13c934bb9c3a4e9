package kvstore.cli.transfer;

import java.io.IOException;
import java.util.function.Function;
import kvstore.cli.terminal.LineInput;
import org.jspecify.annotations.Nullable;

/** Reads a format that has one entry per line. Blank lines are skipped. */
public final class EntryLines implements EntrySource {
    private final TextFile file;
    private final LineInput lines;
    private final Function<byte[], ImportEntry> decoder;

    private EntryLines(TextFile file, LineInput.Limit limit, Function<byte[], ImportEntry> decoder) {
        this.file = file;
        this.lines = new LineInput(file.text(), limit);
        this.decoder = decoder;
    }

    /** Reads the JSON lines that {@code kv export} writes. */
    public static EntrySource ofExport(TextFile file) {
        return new EntryLines(file, EntryLimit::checkJson, JsonLine::decode);
    }

    /** Reads the escaped lines that {@code kv scan} writes. */
    public static EntrySource ofScan(TextFile file) {
        return new EntryLines(file, EntryLimit::checkTabLine, TabLine::decode);
    }

    @Override
    public @Nullable ImportEntry next() throws IOException {
        byte[] line = lines.next();
        while (line != null && isBlank(line)) {
            line = lines.next();
        }
        return line == null ? null : decoder.apply(line);
    }

    private static boolean isBlank(byte[] line) {
        for (byte b : line) {
            if (b != ' ' && b != '\r') {
                return false;
            }
        }
        return true;
    }

    @Override
    public long lineNumber() {
        return lines.lineNumber();
    }

    @Override
    public long bytesRead() {
        return file.bytesRead();
    }
}
