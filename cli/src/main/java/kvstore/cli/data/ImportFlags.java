package kvstore.cli.data;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import kvstore.cli.terminal.Suggestion;
import kvstore.cli.transfer.EntryLines;
import kvstore.cli.transfer.EntrySource;
import kvstore.cli.transfer.TextFile;
import kvstore.cli.transfer.csv.CsvEntries;
import kvstore.cli.transfer.csv.CsvOptions;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The input format options of {@code kv import}. */
public final class ImportFlags {
    private static final List<String> FORMATS = List.of("lines", "csv", "tsv");

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "csv, tsv, or lines for the output of 'kv scan'. Default a table or JSON lines.")
    @Nullable
    String format;

    @Option(names = "--key", paramLabel = "COLUMN", description = "table: column of the keys. Default key.")
    @Nullable
    String key;

    @Option(
            names = "--value",
            paramLabel = "COLUMN",
            description =
                    "table: column of the values. Default value; with --key alone, the whole row as a JSON object.")
    @Nullable
    String value;

    @Option(
            names = "--header",
            negatable = true,
            description = "table: whether a row names the columns; if not, they are 1, 2 and so on. Default yes.")
    @Nullable
    Boolean header;

    @Option(
            names = "--quotes",
            negatable = true,
            description =
                    "table: whether quotes enclose cells, as in CSV. Default yes, unless a TSV file shows otherwise.")
    @Nullable
    Boolean quotes;

    @Option(
            names = "--delimiter",
            paramLabel = "CHARACTER",
            description = "table: separator of the columns. Default the comma, semicolon, tab or | of the header.")
    @Nullable
    String delimiter;

    @Option(
            names = "--skip-spaces",
            negatable = true,
            description = "table: drop spaces around cells. Default yes if the header has one after each separator.")
    @Nullable
    Boolean skipSpaces;

    @Option(names = "--skip-lines", paramLabel = "N", description = "table: ignore the first N lines.")
    int skipLines;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description = "Encoding of a text without a byte order mark, such as windows-1252. Default UTF-8.")
    @Nullable
    String encoding;

    /** Validates the options, before any input is read. */
    void check() {
        if (format != null && !FORMATS.contains(format)) {
            throw new IllegalArgumentException("there is no format '" + format + "', only " + String.join(", ", FORMATS)
                    + Suggestion.phrase(format, FORMATS));
        }
        if ("lines".equals(format) && hasTableOption()) {
            throw new IllegalArgumentException(
                    "--key, --value, --no-header, --no-quotes, --delimiter, --skip-spaces and --skip-lines are for --format csv");
        }
        if (skipLines < 0) {
            throw new IllegalArgumentException("--skip-lines must be 0 or more, not " + skipLines);
        }
    }

    private boolean hasTableOption() {
        return key != null
                || value != null
                || header != null
                || quotes != null
                || delimiter != null
                || skipSpaces != null
                || skipLines > 0;
    }

    boolean isTable(TextFile file) throws IOException {
        return format == null ? hasTableOption() || !file.isJson() : !format.equals("lines");
    }

    /** Returns a reader for the file's entries in the selected format. */
    EntrySource entries(TextFile file) throws IOException {
        if (!isTable(file)) {
            return format == null ? EntryLines.ofExport(file) : EntryLines.ofScan(file);
        }
        return new CsvEntries(
                file,
                new CsvOptions(
                        separator(),
                        Optional.ofNullable(header),
                        Optional.ofNullable(quotes),
                        Optional.ofNullable(key),
                        Optional.ofNullable(value),
                        Optional.ofNullable(skipSpaces),
                        skipLines));
    }

    private Optional<Character> separator() {
        if (delimiter == null) {
            return "tsv".equals(format) ? Optional.of('\t') : Optional.empty();
        }
        if (delimiter.length() != 1 || delimiter.charAt(0) >= 0x80 || "\"\r\n".contains(delimiter)) {
            throw new IllegalArgumentException(
                    "--delimiter takes one ASCII character, not '" + delimiter + "'; for a tab, use --format tsv");
        }
        return Optional.of(delimiter.charAt(0));
    }

    Charset charset() {
        String name = encoding;
        if (name == null) {
            return StandardCharsets.UTF_8;
        }
        try {
            return Charset.forName(name);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "there is no encoding '" + name + "'"
                            + Suggestion.phrase(
                                    name, Charset.availableCharsets().keySet()),
                    e);
        }
    }
}
