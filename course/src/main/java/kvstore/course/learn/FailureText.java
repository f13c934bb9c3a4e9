package kvstore.course.learn;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import kvstore.cli.terminal.WordWrap;

/** Formats the message of a failed test for a terminal. */
final class FailureText {
    static final int COLUMNS = 100;

    /** The number of characters that are kept at each end of a very long line. */
    private static final int KEPT_CHARACTERS = 200;

    private static final String CONTINUATION = "    ";

    /** Lines that are only for maintainers, such as the rerun command and the default seed. */
    private static final Pattern FOR_MAINTAINERS =
            Pattern.compile("  again: .*|  seed [0-9]+|  promise: (\\w+\\(.*\\)|repetition [0-9]+ of [0-9]+)");

    /** Stack frames of the JDK and the test libraries, which some assertion messages contain. */
    private static final Pattern FRAMEWORK_FRAME = Pattern.compile(
            "\\s*at (java|jdk|sun|org\\.(junit|assertj|opentest4j)|kvstore\\.(fork|repeat))\\.\\S+\\(.*\\)");

    /** The exception class name that precedes an assertion message. */
    private static final Pattern ASSERTION =
            Pattern.compile("^(org\\.opentest4j|java\\.lang)\\.Assertion(Failed)?Error: ");

    /** Stack frames and commands, which must stay on one line so that an IDE can link them and a user can copy them. */
    private static final Pattern UNBREAKABLE = Pattern.compile("^\\s*at \\S+\\(.*\\)$|\\./kv ");

    private FailureText() {}

    /**
     * Returns the beginning of a failure message, with long lines wrapped.
     *
     * @param indent the prefix of each returned line
     * @param maxLines the maximum number of message lines, counted before wrapping
     */
    static List<String> lines(String message, String indent, int maxLines) {
        List<String> all = message.lines()
                .filter(line -> !FOR_MAINTAINERS.matcher(line).matches())
                .filter(line -> !FRAMEWORK_FRAME.matcher(line).matches())
                .map(line -> line.replace("\t", "  "))
                .map(line -> ASSERTION.matcher(line).replaceFirst(""))
                .dropWhile(String::isBlank)
                .toList();
        List<String> lines = new ArrayList<>();
        all.stream().limit(maxLines).forEach(line -> lines.addAll(wrapped(indent + line)));
        if (all.size() > maxLines) {
            lines.add(indent + "[more lines omitted]");
        }
        return lines;
    }

    /** Formats what a test printed. Control characters, as in binary keys, must not reach the terminal. */
    static List<String> output(String printed) {
        return printed.lines()
                .map(line -> "  | " + abbreviated(line.replace("\t", "  ").replaceAll("\\p{Cc}", "?")))
                .toList();
    }

    /** Wraps a line at spaces, with a hanging indent. The middle of a very long line is omitted. */
    static List<String> wrapped(String line) {
        if (line.length() <= COLUMNS || UNBREAKABLE.matcher(line).find()) {
            return List.of(line);
        }
        String text = line.stripLeading();
        String indent = line.substring(0, line.length() - text.length());
        String hanging = indent + CONTINUATION;
        List<String> lines = new ArrayList<>(WordWrap.lines(abbreviated(text), hanging, COLUMNS));
        lines.set(0, indent + lines.get(0).substring(hanging.length()));
        return List.copyOf(lines);
    }

    private static String abbreviated(String text) {
        int omitted = text.length() - 2 * KEPT_CHARACTERS;
        if (omitted < COLUMNS) {
            return text;
        }
        return text.substring(0, KEPT_CHARACTERS) + " [" + omitted + " characters omitted] "
                + text.substring(KEPT_CHARACTERS + omitted);
    }
}
