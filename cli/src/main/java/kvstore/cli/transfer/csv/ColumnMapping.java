package kvstore.cli.transfer.csv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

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

/** Maps the columns of a CSV file to keys and values. */
final class ColumnMapping {
    private static final int WHOLE_ROW = -1;
    private static final int MAX_LISTED = 20;

    private final List<String> names;
    private final int key;
    private final int value;

    /**
     * Resolves the selected columns. The defaults are {@code key} and {@code value}, or the two columns of a file
     * without a header.
     *
     * @param firstRow the header, or else the first entry
     * @throws IllegalArgumentException if a column is missing or ambiguous
     */
    ColumnMapping(List<String> firstRow, CsvOptions options) {
        names = names(firstRow, options.hasHeader());
        boolean isPair = !options.hasHeader() && names.size() == 2;
        key = find(options.key().orElse(isPair ? "1" : "key"));
        boolean isWholeRow = isWholeRow(options);
        value = isWholeRow ? WHOLE_ROW : find(options.value().orElse(isPair ? "2" : "value"));
        if (isWholeRow && new HashSet<>(names).size() < names.size()) {
            throw new IllegalArgumentException(
                    "two columns have the same name; choose the values with --value: " + listed());
        }
    }

    /** Returns whether a row has the names of the selected columns. */
    static boolean areNamedIn(List<String> row, CsvOptions options) {
        return isNamedIn(row, options.key().orElse("key"))
                && (isWholeRow(options) || isNamedIn(row, options.value().orElse("value")));
    }

    private static boolean isNamedIn(List<String> row, String name) {
        return row.stream()
                .anyMatch(cell -> name.equalsIgnoreCase(new String(cell.getBytes(ISO_8859_1), UTF_8).strip()));
    }

    private static boolean isWholeRow(CsvOptions options) {
        return options.key().isPresent() && options.value().isEmpty();
    }

    private static List<String> names(List<String> firstRow, boolean hasHeader) {
        List<String> names = new ArrayList<>();
        for (String cell : firstRow) {
            String name = hasHeader ? text(cell).strip() : "";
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
                    + "; choose with --key and --value, by number if the file has no header row (--no-header)"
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
        String first = String.join(", ", names.subList(0, Math.min(names.size(), MAX_LISTED)));
        return names.size() > MAX_LISTED ? first + " and " + (names.size() - MAX_LISTED) + " more" : first;
    }

    /**
     * Converts a row to an entry.
     *
     * @throws IllegalArgumentException if the row is invalid
     */
    ImportEntry entry(List<String> cells) throws IOException {
        if (cells.size() != names.size()) {
            throw new IllegalArgumentException("the number of columns is " + cells.size() + ", and " + names.size()
                    + " in the first row; a cell that has a separator or a line end in it needs quotes");
        }
        return new ImportEntry(bytes(cells.get(key)), value == WHOLE_ROW ? json(cells) : bytes(cells.get(value)));
    }

    private byte[] json(List<String> cells) throws IOException {
        StringWriter json = new StringWriter();
        JsonWriter writer = new JsonWriter(json);
        writer.beginObject();
        for (int column = 0; column < cells.size(); column++) {
            writer.name(names.get(column)).value(text(cells.get(column)));
        }
        writer.endObject();
        return json.toString().getBytes(UTF_8);
    }

    private static byte[] bytes(String cell) {
        return text(cell).getBytes(UTF_8);
    }

    private static String text(String cell) {
        return Utf8.decode(cell.getBytes(ISO_8859_1)).orElseThrow(() -> TextFile.notUtf8("the row"));
    }
}
