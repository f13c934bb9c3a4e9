package kvstore.course.learn;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Formats the score of a bug hunt. For a surviving bug, shows what it breaks but not its location. */
final class BugHuntText {
    private static final int MAX_FAILURE_LINES = 10;

    private final BugHunt.Result result;

    BugHuntText(BugHunt.Result result) {
        this.result = result;
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        int tests = result.sound().size();
        lines.add(tests + (tests == 1 ? " test of yours passes" : " tests of yours pass") + " on our sources.");
        lines.add("");
        int width = result.fates().stream()
                .mapToInt(fate -> fate.bug().name().length())
                .max()
                .orElse(0);
        for (BugHunt.Fate fate : result.fates()) {
            String name =
                    String.format(Locale.ROOT, "%-" + width + "s", fate.bug().name());
            if (fate.killer().isPresent()) {
                lines.add("killed    " + name + "  by " + fate.killer().get().test());
            } else {
                lines.add("survived  " + name + "  " + fate.bug().breaks());
                lines.add("            " + fate.bug().effect());
            }
        }
        lines.add("");
        long killed = result.fates().stream()
                .filter(fate -> fate.killer().isPresent())
                .count();
        int bugs = result.fates().size();
        lines.add("Score: " + killed + " of " + bugs + (bugs == 1 ? " bug" : " bugs") + " killed.");
        result.fates().stream()
                .filter(fate -> fate.killer().isEmpty())
                .findFirst()
                .ifPresent(fate ->
                        lines.add("To see how our tests find it: " + fate.bug().shown()));
        return lines;
    }

    /** Returns the report for the case that the student has no tests, or that they fail without any bug. */
    List<String> redOnSound() {
        if (result.sound().isEmpty()) {
            return List.of("Your classes have no tests, so no bug was planted; a test is a method with @Test.");
        }
        List<String> lines = new ArrayList<>();
        lines.add("Your tests fail on our sources, which have none of these bugs, so no bug was planted:");
        for (TestResult verdict : result.sound()) {
            if (verdict.isRed()) {
                lines.add("  " + verdict.test());
                verdict.text()
                        .lines()
                        .limit(MAX_FAILURE_LINES)
                        .forEach(line -> lines.addAll(FailureText.wrapped("    " + line)));
            }
        }
        return List.copyOf(lines);
    }
}
