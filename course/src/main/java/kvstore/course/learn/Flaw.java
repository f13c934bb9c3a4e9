package kvstore.course.learn;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The bug in a program that a student must debug. Its exercise region spans the whole program, so that the markers do
 * not locate the bug. A copy gets that region instead of a stub, with other code in each line that ends like this:
 *
 * <pre>
 * return left &lt;= right; // flaw: return left &lt; right;
 * </pre>
 *
 * <p>If no code follows the colon, the line is left out.
 */
final class Flaw {
    private static final Pattern LINE = Pattern.compile("(\\s*)\\S.* // flaw: ?(.*)");

    private Flaw() {}

    static boolean isIn(Solution reference) {
        return reference.lines().stream().anyMatch(LINE.asMatchPredicate());
    }

    /** Returns the lines of a region as the student receives them. */
    static List<String> plantIn(Solution reference) {
        return plantIn(reference.lines());
    }

    /** Returns whether a student's region is still the broken program of a reference, which may be an older one. */
    static boolean isUntouched(Part reference, Part own) {
        return reference.body().stream().anyMatch(LINE.asMatchPredicate())
                && Layout.ignore(own.body()).equals(Layout.ignore(plantIn(reference.body())));
    }

    private static List<String> plantIn(List<String> reference) {
        return reference.stream()
                .<String>mapMulti((line, lines) -> {
                    Matcher flaw = LINE.matcher(line);
                    if (!flaw.matches()) {
                        lines.accept(line);
                    } else if (!flaw.group(2).isEmpty()) {
                        lines.accept(flaw.group(1) + flaw.group(2));
                    }
                })
                .toList();
    }

    /** Returns whether a source still has the broken program exactly as it was handed over. */
    static boolean isUntouched(List<Solution> reference, String source) {
        return reference.stream()
                .filter(Flaw::isIn)
                .anyMatch(part -> Layout.contains(Exercises.lines(source), plantIn(part)));
    }
}
