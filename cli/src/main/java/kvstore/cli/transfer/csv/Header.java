package kvstore.cli.transfer.csv;

import de.siegmar.fastcsv.reader.CsvParseException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The first row of a CSV file's table. Titles and comments may precede a header that names the selected columns.
 *
 * @param linesAbove the number of lines to skip
 * @param isSpaced whether the row has a space after every separator
 * @param titleLines the number of skipped lines that contain text other than a {@code sep=} declaration
 */
record Header(int linesAbove, char separator, boolean isSpaced, int titleLines) {
    private static final int MAX_LINES_ABOVE = 100;
    private static final Pattern EMPTY_ROW = Pattern.compile("[\\s,;|\"]*");
    private static final Pattern COMMENT = Pattern.compile("\\s*(#|//)");

    /**
     * Returns the first row of a file, whatever its cells are.
     *
     * @throws IllegalArgumentException if the separator is ambiguous
     */
    static Header firstRow(String text, Optional<Character> separator) {
        Delimiter found = Delimiter.of(text, separator);
        return new Header(found.isDeclared() ? 1 : 0, found.character(), found.isFollowedBySpaces(text), 0);
    }

    /**
     * Returns the first row that names the selected columns, if there is one.
     *
     * @param text the beginning of the file
     * @throws IllegalArgumentException if a row above the header may be data
     */
    static Optional<Header> find(String text, CsvOptions options) {
        // A number selects an unnamed column, and would match a row of data.
        boolean byNumber =
                Stream.concat(options.key().stream(), options.value().stream()).anyMatch(name -> name.matches("\\d+"));
        if (!options.hasHeader() || byNumber) {
            return Optional.empty();
        }
        Optional<Character> declared = Delimiter.declaredIn(text);
        Optional<Character> given = options.delimiter().or(() -> declared);
        List<String> lines = text.lines().toList();
        int first = declared.isPresent() ? 1 : 0;
        for (int line = first; line < lines.size() && line <= MAX_LINES_ABOVE; line++) {
            if (line > first && isBlank(lines.get(line))) {
                continue;
            }
            String rest = String.join("\n", lines.subList(line, lines.size()));
            for (char separator : given.map(List::of).orElseGet(() -> Delimiter.candidates(rest))) {
                List<String> names = cells(rest, separator);
                if (ColumnMapping.areNamedIn(names, options)
                        && !onlyMentionsColumns(lines.subList(line, lines.size()), separator, options)) {
                    Header row = firstRow(rest, given);
                    int titleLines = row.checkTitles(lines.subList(0, line), first, names.size());
                    return Optional.of(new Header(line, separator, row.isSpaced, titleLines));
                }
            }
        }
        return Optional.empty();
    }

    /** Returns whether the first line is a title or comment, and a header with another number of columns follows. */
    private static boolean onlyMentionsColumns(List<String> lines, char separator, CsvOptions options) {
        int columns = cells(lines.get(0), separator).size();
        return (columns == 1 || isComment(lines.get(0)))
                && lines.stream()
                        .skip(1)
                        .filter(line -> !isBlank(line) && !isComment(line))
                        .limit(1)
                        .map(line -> cells(line, separator))
                        .anyMatch(next -> next.size() != columns && ColumnMapping.areNamedIn(next, options));
    }

    private static boolean isComment(String line) {
        return COMMENT.matcher(line).lookingAt();
    }

    /** Counts the lines of text above this header. A blank row ends a block of titles, whatever their shape. */
    private int checkTitles(List<String> above, int first, int columns) {
        for (int line = above.size() - 1; line >= first && !isBlank(above.get(line)); line--) {
            if (mayBeData(above.get(line), columns)) {
                throw new IllegalArgumentException("line " + (above.size() + 1) + " names the columns, but line "
                        + (line + 1) + " above it may be data; if it is a title, begin it with #");
            }
        }
        return (int) above.stream().skip(first).filter(line -> !isBlank(line)).count();
    }

    private static boolean isBlank(String line) {
        return EMPTY_ROW.matcher(line).matches();
    }

    private boolean mayBeData(String line, int columns) {
        List<String> cells = cells(line, separator);
        boolean isPadded = columns > 1 && cells.stream().skip(1).allMatch(String::isBlank);
        boolean isProse = !isSpaced && firstRow(line, Optional.of(separator)).isSpaced;
        return cells.size() == columns && !isPadded && !isProse && !isComment(line);
    }

    /** Returns the cells of the first row that is not blank. */
    private static List<String> cells(String text, char separator) {
        try {
            for (List<String> cells : CsvEntries.parser(separator).build(new RowCollector(false), text)) {
                if (!CsvEntries.isBlank(cells)) {
                    return cells;
                }
            }
            return List.of();
        } catch (CsvParseException e) {
            return List.of(); // a title need not be valid CSV
        }
    }
}
