package kvstore.cli.transfer.csv;

import java.util.Optional;

/**
 * Options for reading a table.
 *
 * @param delimiter the field separator; if empty, it is that of the header
 * @param hasHeader whether a row has the column names; otherwise the columns are named 1, 2 and so on
 * @param key the column of the keys
 * @param value the column of the values
 * @param skipSpaces whether spaces around unquoted cells are dropped; if empty, the header decides
 * @param skipLines the number of lines at the start of the file that are ignored
 */
public record CsvOptions(
        Optional<Character> delimiter,
        boolean hasHeader,
        Optional<String> key,
        Optional<String> value,
        Optional<Boolean> skipSpaces,
        int skipLines) {}
