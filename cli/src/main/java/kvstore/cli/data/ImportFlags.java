package kvstore.cli.data;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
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
final class ImportFlags {
    private static final List<String> FORMATS = List.of("lines", "csv", "tsv");

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "lines, csv or tsv. Default lines, or csv with a CSV option or the header key,value.")
    @Nullable
    String format;

    @Option(names = "--key", paramLabel = "COLUMN", description = "csv: column of the keys. Default key.")
    @Nullable
    String key;

    @Option(
            names = "--value",
            paramLabel = "COLUMN",
            description = "csv: column of the values. Default value; with --key alone, the whole row as a JSON object.")
    @Nullable
    String value;

    @Option(
            names = "--no-header",
            description = "csv: the first row is data, and the columns are named 1, 2 and so on.")
    boolean noHeader;

    @Option(
            names = "--delimiter",
            paramLabel = "CHARACTER",
            description = "csv: separator of the columns. Default the comma, semicolon or tab of the first row.")
    @Nullable
    String delimiter;

    @Option(
            names = "--skip-spaces",
            negatable = true,
            description =
                    "csv: drop spaces after a separator. Default yes if the first row has one after each separator.")
    @Nullable
    Boolean skipSpaces;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description = "Encoding of the text, such as windows-1252. Default UTF-8, or that of its byte order mark.")
    @Nullable
    String encoding;

    /** Returns a reader for the file's entries in the selected format. */
    EntrySource open(InputStream in, String name) throws IOException {
        boolean forCsv = key != null || value != null || noHeader || delimiter != null || skipSpaces != null;
        String chosen = format == null ? (forCsv ? "csv" : "lines") : format;
        if (!FORMATS.contains(chosen)) {
            throw new IllegalArgumentException("there is no format '" + chosen + "', only " + String.join(", ", FORMATS)
                    + Suggestion.phrase(chosen, FORMATS));
        }
        if (chosen.equals("lines") && forCsv) {
            throw new IllegalArgumentException(
                    "--key, --value, --no-header, --delimiter and --skip-spaces are for --format csv");
        }
        Optional<Character> separator = chosen.equals("tsv") && delimiter == null ? Optional.of('\t') : separator();
        TextFile file = TextFile.open(in, name, Optional.ofNullable(encoding).map(ImportFlags::charset));
        CsvOptions csv = new CsvOptions(
                separator,
                !noHeader,
                Optional.ofNullable(key),
                Optional.ofNullable(value),
                Optional.ofNullable(skipSpaces));
        boolean isCsv = !chosen.equals("lines")
                || (format == null && !EntryLines.mayRead(file) && CsvEntries.hasHeader(file, csv));
        return isCsv ? new CsvEntries(file, csv) : new EntryLines(file, format != null);
    }

    private Optional<Character> separator() {
        if (delimiter == null) {
            return Optional.empty();
        }
        if (delimiter.length() != 1 || delimiter.charAt(0) >= 0x80 || "\"\r\n".contains(delimiter)) {
            throw new IllegalArgumentException(
                    "--delimiter takes one ASCII character, not '" + delimiter + "'; for a tab, use --format tsv");
        }
        return Optional.of(delimiter.charAt(0));
    }

    private static Charset charset(String name) {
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
