package kvstore.course.learn;

import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/** The indentation and line separator that an editor has given to a file. */
record Layout(boolean tabs, boolean crlf) {
    private static final String INDENT = "    ";
    private static final Pattern INDENTATION = Pattern.compile("(?md)^[ \t]+");
    private static final Pattern WHITESPACE = Pattern.compile("\\s+");

    static Layout of(String text) {
        long withTabs = text.lines().filter(line -> line.startsWith("\t")).count();
        long withSpaces = text.lines().filter(line -> line.startsWith(INDENT)).count();
        return new Layout(withTabs > withSpaces, text.contains("\r\n"));
    }

    /** Converts a text to the repository's layout: spaces and line feeds. */
    static String normalize(String text) {
        return (of(text).tabs ? reindent(text, "\t", INDENT) : text).replace("\r\n", "\n");
    }

    /** Converts a normalized text to this layout. */
    String apply(String text) {
        String indented = tabs ? reindent(text, INDENT, "\t") : text;
        return crlf ? indented.replace("\n", "\r\n") : indented;
    }

    /** Returns lines without indentation and repeated whitespace, for comparisons. */
    static List<String> ignore(List<String> lines) {
        return lines.stream()
                .map(line -> WHITESPACE.matcher(line.strip()).replaceAll(" "))
                .toList();
    }

    /** Returns whether {@code part} occurs in {@code lines}, apart from whitespace. */
    static boolean contains(List<String> lines, List<String> part) {
        return Collections.indexOfSubList(ignore(lines), ignore(part)) >= 0;
    }

    private static String reindent(String text, String from, String to) {
        return INDENTATION.matcher(text).replaceAll(found -> found.group().replace(from, to));
    }
}
