package kvstore.cli.transfer.csv;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Options for reading a table.
 *
 * @param delimiter the field separator; if empty, it is that of the header
 * @param header whether a row has the column names; otherwise the columns are named 1, 2 and so on. If empty, one has
 * @param quotes whether quotes enclose cells, or are ordinary characters. If empty, they enclose cells, but tab-separated
 *     text that suggests otherwise is rejected
 * @param key the column of the keys
 * @param value the column of the values
 * @param skipSpaces whether spaces around unquoted cells are dropped; if empty, the header decides
 * @param skipLines the number of lines at the start of the file that are ignored
 */
public record CsvOptions(
        Optional<Character> delimiter,
        Optional<Boolean> header,
        Optional<Boolean> quotes,
        Optional<String> key,
        Optional<String> value,
        Optional<Boolean> skipSpaces,
        int skipLines) {

    boolean hasHeader() {
        return header.orElse(true);
    }

    boolean hasQuotes() {
        return quotes.orElse(true);
    }

    /** Returns the selected columns, except numbers, which may select an unnamed column and would match a row of data. */
    List<String> namesInHeader() {
        Optional<String> values = key.isPresent() ? value : value.or(() -> Optional.of("value"));
        return Stream.concat(Stream.of(key.orElse("key")), values.stream())
                .filter(name -> !name.matches("\\d+"))
                .toList();
    }
}
