package kvstore.cli.transfer;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import kvstore.Limits;
import kvstore.cli.terminal.LineInput;
import org.jspecify.annotations.Nullable;

/** Reads the line formats of {@code kv export} and {@code kv scan}: JSON objects and tab-separated pairs. */
public final class EntryLines implements EntrySource {
    private static final int SHORT_HEAD_BYTES = 1 << 10;
    private static final int MAX_ESCAPED_KEY_BYTES = 4 * Limits.MAX_KEY_BYTES;

    private final TextFile file;
    private final LineInput lines;
    private final @Nullable SpreadsheetHeuristics signs;

    /**
     * Creates a reader for a file.
     *
     * @param trusted whether tab-separated lines are known to come from {@code kv scan} rather than from a spreadsheet
     */
    public EntryLines(TextFile file, boolean trusted) {
        this.file = file;
        this.lines = new LineInput(file.text(), EntryLimit::check);
        this.signs = trusted ? null : new SpreadsheetHeuristics();
    }

    /** Returns whether the first line that is not blank may be in one of these formats. Consumes no input. */
    public static boolean mayRead(TextFile file) throws IOException {
        // Usually a few bytes suffice, so a slow pipe does not delay the import.
        return beginsWithEntry(file.peek(SHORT_HEAD_BYTES)) || beginsWithEntry(file.peek(MAX_ESCAPED_KEY_BYTES + 1));
    }

    private static boolean beginsWithEntry(String head) {
        return Stream.of(head.split("\n", -1))
                .map(line -> line.getBytes(StandardCharsets.ISO_8859_1))
                .filter(line -> !isBlank(line))
                .limit(1)
                .anyMatch(line -> JsonLine.isBegun(line) || TabLine.indexOfTab(line) >= 0);
    }

    @Override
    public @Nullable ImportEntry next() throws IOException {
        byte[] line = lines.next();
        while (line != null && (isBlank(line) || hasNoValue(line))) {
            line = lines.next();
        }
        if (line == null || JsonLine.isBegun(line)) {
            return line == null ? null : JsonLine.decode(line);
        }
        ImportEntry entry = TabLine.decode(line);
        if (signs != null) {
            signs.check(line, TabLine.indexOfTab(line), lines.lineNumber());
        }
        return entry;
    }

    /** Detects the NULL marker of a database dump; such lines are skipped. */
    private boolean hasNoValue(byte[] line) {
        return signs != null && signs.checkNull(line, TabLine.indexOfTab(line), lines.lineNumber());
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

    @Override
    public List<String> remarks() {
        return signs == null ? List.of() : signs.remarks();
    }
}
