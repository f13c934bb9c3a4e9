package kvstore.fork;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Locates the first difference between two long values. It compares their texts, which are all that AssertJ retains. */
final class FirstDifference {
    private static final int SHOWN_CHARACTERS = 80;
    private static final String END = "(the end)";

    private FirstDifference() {}

    /** Returns a description, or empty if the texts are equal, or short enough to be compared by eye. */
    static Optional<String> between(String expected, String actual) {
        if (expected.equals(actual) || Math.max(expected.length(), actual.length()) <= 2 * SHOWN_CHARACTERS) {
            return Optional.empty();
        }
        if (!isList(expected) || !isList(actual)) {
            return Optional.of("first difference:\n" + excerpts(expected, actual));
        }
        List<String> wanted = elements(expected);
        List<String> found = elements(actual);
        int index = Arrays.mismatch(wanted.toArray(), found.toArray());
        if (index < 0) {
            return Optional.empty();
        }
        return Optional.of("first difference at index " + index + " (expected size " + wanted.size() + ", actual size "
                + found.size() + "):\n"
                + (index == 0 ? "" : "   after: " + excerpt(wanted.get(index - 1), 0) + "\n")
                + excerpts(
                        index < wanted.size() ? wanted.get(index) : END,
                        index < found.size() ? found.get(index) : END));
    }

    private static boolean isList(String text) {
        return text.startsWith("[") && text.endsWith("]");
    }

    /** AssertJ prints a line for each element, except for short lists and arrays of primitives. */
    private static List<String> elements(String list) {
        String text = list.substring(1, list.length() - 1);
        if (text.contains("\n")) {
            return List.of(text.split(",\\R +", -1));
        }
        List<String> elements = new ArrayList<>();
        int start = 0;
        int depth = 0;
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) == '[') {
                depth++;
            } else if (text.charAt(i) == ']') {
                depth--;
            } else if (depth <= 0 && text.startsWith(", ", i)) {
                elements.add(text.substring(start, i));
                start = i + 2;
            }
        }
        if (!text.isEmpty()) {
            elements.add(text.substring(start));
        }
        return List.copyOf(elements);
    }

    private static String excerpts(String expected, String actual) {
        int mismatch = Arrays.mismatch(expected.toCharArray(), actual.toCharArray());
        int from = mismatch < SHOWN_CHARACTERS * 3 / 4 ? 0 : mismatch - SHOWN_CHARACTERS / 2;
        return "expected: " + excerpt(expected, from) + "\n but was: " + excerpt(actual, from);
    }

    private static String excerpt(String text, int from) {
        int to = Math.min(text.length(), from + SHOWN_CHARACTERS);
        String part = text.substring(from, to).replace("\r", "\\r").replace("\n", "\\n");
        return (from > 0 ? "..." : "") + part + (to < text.length() ? "..." : "");
    }
}
