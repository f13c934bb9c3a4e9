package kvstore.cli.transfer.csv;

import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import kvstore.cli.terminal.Suggestion;
import kvstore.cli.terminal.Utf8;
import kvstore.cli.transfer.ImportEntry;
import kvstore.cli.transfer.TextFile;

/** Maps the columns of a table to keys and values. */
final class ColumnMapping {
    private static final int WHOLE_ROW = -1;
    private static final int MAX_LISTED_CHARACTERS = 200;
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private final List<String> header;
    private final List<String> names;
    private final int key;
    private final int value;
    private final CsvOptions options;
    private final boolean skipSpaces;

    /** The number of columns, without the unnamed ones that trailing separators add to the header. */
    private final int named;

    /**
     * Resolves the selected columns. The defaults are {@code key} and {@code value}, or the two columns of a file
     * without a header.
     *
     * @param firstRow the header, or else the first entry
     * @throws IllegalArgumentException if a column is missing or ambiguous
     */
    ColumnMapping(Row firstRow, CsvOptions options) {
        this.options = options;
        names = names(firstRow.cells(), options.hasHeader());
        boolean isPair = !options.hasHeader() && names.size() == 2;
        String keyName = options.key().orElse(isPair ? "1" : "key");
        if (options.header().isEmpty() && options.namesInHeader().isEmpty() && isNamedIn(firstRow.cells(), keyName)) {
            throw new IllegalArgumentException("this row has the cell '" + keyName
                    + "', so it may be data or a header; pass --no-header or --header");
        }
        key = find(keyName);
        boolean isWholeRow = isWholeRow(options);
        value = isWholeRow ? WHOLE_ROW : find(options.value().orElse(isPair ? "2" : "value"));
        if (isWholeRow && new HashSet<>(names).size() < names.size()) {
            throw new IllegalArgumentException(
                    "two columns have the same name; choose the values with --value: " + listed());
        }
        skipSpaces = options.skipSpaces().orElse(firstRow.isSpaced());
        if (skipSpaces && options.skipSpaces().isEmpty() && !options.hasHeader()) {
            throw ambiguousSpace("a cell");
        }
        int columns = names.size();
        while (options.hasHeader()
                && columns > 1
                && firstRow.cells().get(columns - 1).isBlank()) {
            columns--;
        }
        named = columns;
        header = firstRow.cells().stream().map(String::strip).toList();
    }

    /** Returns whether a row has the names of the selected columns. */
    static boolean areNamedIn(List<String> row, CsvOptions options) {
        return options.namesInHeader().stream().allMatch(name -> isNamedIn(row, name));
    }

    private static boolean isNamedIn(List<String> row, String name) {
        for (String cell : row) {
            if (name.equalsIgnoreCase(cell.strip())) {
                return true;
            }
        }
        return false;
    }

    private static boolean isWholeRow(CsvOptions options) {
        return options.key().isPresent() && options.value().isEmpty();
    }

    private static List<String> names(List<String> firstRow, boolean hasHeader) {
        List<String> names = new ArrayList<>();
        for (String cell : firstRow) {
            bytes(cell); // validates the encoding
            String name = hasHeader ? cell.strip() : "";
            names.add(name.isEmpty() ? String.valueOf(names.size() + 1) : name);
        }
        return names;
    }

    private int find(String name) {
        List<Integer> found = columns(name::equals);
        if (found.isEmpty()) {
            found = columns(name::equalsIgnoreCase);
        }
        if (found.isEmpty()) {
            throw new IllegalArgumentException("there is no column '" + name + "', only " + listed()
                    + "; choose with --key and --value, or pass --no-header, or --format lines for 'kv scan'"
                    + Suggestion.phrase(name, names));
        }
        if (found.size() > 1) {
            throw new IllegalArgumentException("two columns are called '" + name + "'; rename one of them");
        }
        return found.get(0);
    }

    private List<Integer> columns(Predicate<String> named) {
        return IntStream.range(0, names.size())
                .filter(column -> named.test(names.get(column)))
                .boxed()
                .toList();
    }

    private String listed() {
        String all = String.join(", ", names);
        return all.length() > MAX_LISTED_CHARACTERS ? all.substring(0, MAX_LISTED_CHARACTERS) + "…" : all;
    }

    /**
     * Converts a row to an entry.
     *
     * @throws IllegalArgumentException if the row is invalid or ambiguous
     */
    ImportEntry entry(Row row) throws IOException {
        if (row.size() != names.size() && Header.isComment(row.cells().getFirst())) {
            throw new IllegalArgumentException(
                    "this looks like a comment, but every row below the header is data; delete it");
        }
        if (row.size() != names.size() && row.cells().getFirst().startsWith("```")) {
            throw new IllegalArgumentException(
                    "this is a fence of Markdown, but every row below the header is data; delete it");
        }
        if (row.size() != names.size()) {
            throw new IllegalArgumentException("the number of columns is " + row.size() + ", and " + names.size()
                    + " in the first row; a cell that has a separator or a line end in it needs quotes");
        }
        if (options.skipSpaces().isEmpty() && !skipSpaces && row.beginsWithSpace(key)) {
            throw ambiguousSpace("the key");
        }
        List<String> cells = skipSpaces ? row.trimmed() : row.cells();
        if (cells.get(key).isEmpty()) {
            throw new IllegalArgumentException("the key column '" + names.get(key)
                    + "' is empty; fill in or delete the row, or choose another column with --key");
        }
        if (cells.get(0).startsWith(BYTE_ORDER_MARK) && !row.quoted().get(0)) {
            throw new IllegalArgumentException(
                    "a byte order mark shows that another file begins here; import each file separately");
        }
        if (options.hasHeader() && repeatsHeader(cells)) {
            throw new IllegalArgumentException(
                    "this row repeats the header; delete it, or if it is data, delete the header and pass --no-header");
        }
        return new ImportEntry(bytes(cells.get(key)), bytes(value == WHOLE_ROW ? json(cells) : cells.get(value)));
    }

    /** Runs for each row, where streams would cost more than parsing it. */
    private boolean repeatsHeader(List<String> cells) {
        for (String name : header) {
            if (!isNamedIn(cells, name)) {
                return false;
            }
        }
        return true;
    }

    private static IllegalArgumentException ambiguousSpace(String what) {
        return new IllegalArgumentException(
                what + " begins with a space; --skip-spaces drops such spaces, and --no-skip-spaces keeps them");
    }

    private String json(List<String> cells) throws IOException {
        StringWriter json = new StringWriter();
        JsonWriter writer = new JsonWriter(json);
        writer.beginObject();
        for (int column = 0; column < cells.size(); column++) {
            if (column < named || !cells.get(column).isEmpty()) {
                writer.name(names.get(column)).value(cells.get(column));
            }
        }
        writer.endObject();
        return json.toString();
    }

    private static byte[] bytes(String cell) {
        return Utf8.encode(cell).orElseThrow(() -> TextFile.notUtf8("the row"));
    }
}
