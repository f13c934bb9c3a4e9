package kvstore.cli.transfer.csv;

import de.siegmar.fastcsv.reader.CsvParseException;
import java.io.StringReader;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import kvstore.cli.transfer.TextFile;

/**
 * The first row of a table: the first that names the selected columns, with the separator under which it does.
 *
 * @param linesAbove the number of lines that precede the row
 */
record Header(int linesAbove, char separator, Row row) {
    private static final int MAX_LINES_ABOVE = 100;
    private static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|');

    /** Excel's declaration of the separator. */
    private static final Pattern DECLARATION = Pattern.compile("sep=.");

    private static final Pattern EMPTY_ROW = Pattern.compile("[\\s,;|\"]*");

    /** A number sign that is a cell of its own is the name of a column. */
    private static final Pattern COMMENT = Pattern.compile("\\s*(#(?![,;\t|])|//)");

    /**
     * Locates the header. If no row names the columns, returns the first row.
     *
     * @param lines the beginning of the file
     * @throws IllegalArgumentException if the separator is ambiguous, or the file is JSON
     */
    static Header find(List<String> lines, CsvOptions options) {
        Optional<Character> declared = lines.stream()
                .limit(1)
                .filter(DECLARATION.asMatchPredicate())
                .map(line -> line.charAt(line.length() - 1))
                .findFirst();
        List<Character> separators =
                options.delimiter().or(() -> declared).map(List::of).orElse(SEPARATORS);
        int first = declared.isPresent() ? 1 : 0;
        while (first < lines.size() && EMPTY_ROW.matcher(lines.get(first)).matches()) {
            first++;
        }
        if (!options.hasHeader() || options.namesInHeader().isEmpty()) {
            return only(readings(lines, first, separators, options));
        }
        for (int line = first; line < Math.min(lines.size(), first + MAX_LINES_ABOVE); line++) {
            List<Header> named = named(lines, line, separators, options);
            if (!named.isEmpty() && !only(named).isTitle(lines, separators, options)) {
                return only(named);
            }
        }
        if (lines.stream()
                .dropWhile(line -> isComment(line) || line.isBlank())
                .limit(1)
                .anyMatch(TextFile::isJson)) {
            throw new IllegalArgumentException("this is JSON, which can have no comments, and to which the options for"
                    + " tables do not apply; jq selects members: jq -c '{key: (.id|tostring), value: tojson}' FILE");
        }
        return readings(lines, first, separators, options).get(0);
    }

    /** Returns whether this row is a comment or a single word that mentions the columns, and the header follows. */
    private boolean isTitle(List<String> lines, List<Character> separators, CsvOptions options) {
        int next = linesAbove + 1;
        while (next < lines.size()
                && (isComment(lines.get(next))
                        || EMPTY_ROW.matcher(lines.get(next)).matches())) {
            next++;
        }
        boolean isComment = isComment(lines.get(linesAbove));
        return named(lines, next, separators, options).stream()
                .anyMatch(header -> isComment || (row.filled() == 1 && header.row.filled() > 1));
    }

    /** Returns whether a line above this header has the shape of a row of the table. */
    boolean mayBeData(String line, CsvOptions options) {
        Row above = parse(line, separator, options);
        return !isComment(line)
                && above.filled() > 0
                && above.size() >= row.size()
                && above.filled() >= Math.min(2, row.size());
    }

    static boolean isComment(String line) {
        return COMMENT.matcher(line).lookingAt();
    }

    private static List<Header> named(List<String> lines, int line, List<Character> separators, CsvOptions options) {
        return readings(lines, line, separators, options).stream()
                .filter(header -> ColumnMapping.areNamedIn(header.row.cells(), options))
                .toList();
    }

    /** Parses the row that begins on a line with each separator. The reading with the most cells is first. */
    private static List<Header> readings(List<String> lines, int line, List<Character> separators, CsvOptions options) {
        String rest = String.join("\n", lines.subList(line, lines.size()));
        return separators.stream()
                .map(separator -> new Header(line, separator, parse(rest, separator, options)))
                .sorted(Comparator.comparingInt(header -> -header.row.size()))
                .toList();
    }

    private static Header only(List<Header> readings) {
        if (readings.size() > 1 && readings.get(1).row.size() > 1) {
            throw new IllegalArgumentException("the first row has more than one character that may separate its"
                    + " columns; name it, as in --delimiter ';', or --format tsv for a tab");
        }
        return readings.get(0);
    }

    private static Row parse(String text, char separator, CsvOptions options) {
        try {
            Iterator<Row> rows = new Row.Parser().rows(new StringReader(text), separator, options.hasQuotes());
            return rows.hasNext() ? rows.next() : new Row();
        } catch (CsvParseException e) {
            return new Row(); // a title need not be valid CSV
        }
    }
}
