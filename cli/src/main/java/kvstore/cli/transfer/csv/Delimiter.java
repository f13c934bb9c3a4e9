package kvstore.cli.transfer.csv;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The field separator of a CSV file. Spreadsheets use a semicolon in locales with a decimal comma.
 *
 * @param character the separator
 * @param isDeclared whether the first line is a {@code sep=} declaration
 */
record Delimiter(char character, boolean isDeclared) {
    private static final String COMMON = ",;\t|";

    private static final Pattern DECLARATION = Pattern.compile("sep=(.)[\r\n]");
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"");

    /**
     * Detects the separator from the first row.
     *
     * @param text the beginning of the file
     * @param given the user's choice, which overrides detection
     * @throws IllegalArgumentException if the separator is ambiguous
     */
    static Delimiter of(String text, Optional<Character> given) {
        Optional<Character> declared = declaredIn(text);
        return new Delimiter(given.or(() -> declared).orElseGet(() -> inFirstRow(text)), declared.isPresent());
    }

    static Optional<Character> declaredIn(String text) {
        Matcher declaration = DECLARATION.matcher(text);
        return declaration.lookingAt() ? Optional.of(declaration.group(1).charAt(0)) : Optional.empty();
    }

    /**
     * Returns whether the first row has a space after every separator, as in {@code id, name}.
     *
     * @param text the beginning of the file
     */
    boolean isFollowedBySpaces(String text) {
        String firstRow = QUOTED.matcher(text)
                .replaceAll("\"\"")
                .lines()
                .skip(isDeclared ? 1 : 0)
                .filter(line -> !line.isBlank())
                .findFirst()
                .orElse("");
        String[] cells = firstRow.split(Pattern.quote(String.valueOf(character)), -1);
        return cells.length > 1 && Stream.of(cells).skip(1).allMatch(cell -> cell.startsWith(" "));
    }

    /** Returns the characters that may separate the first row; at least one. */
    static List<Character> candidates(String text) {
        TreeSet<Character> found = new TreeSet<>();
        boolean isQuoted = false;
        for (int at = 0; at < text.length(); at++) {
            char character = text.charAt(at);
            if (character == '"') {
                isQuoted = !isQuoted;
            } else if (!isQuoted && (character == '\n' || character == '\r')) {
                break;
            } else if (!isQuoted && COMMON.indexOf(character) >= 0) {
                found.add(character);
            }
        }
        return found.isEmpty() ? List.of(',') : List.copyOf(found);
    }

    private static char inFirstRow(String text) {
        List<Character> found = candidates(text);
        if (found.size() > 1) {
            throw new IllegalArgumentException("the first row has more than one character that may separate"
                    + " its columns; specify the delimiter, as in --delimiter ';'");
        }
        return found.get(0);
    }
}
