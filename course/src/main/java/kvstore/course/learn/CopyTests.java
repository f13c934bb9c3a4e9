package kvstore.course.learn;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import kvstore.raft.Rule;

/** Finds the tests of a working copy, and what their sources say about them. */
record CopyTests(Week week, WorkingCopy copy) {
    private static final Pattern RULE = Pattern.compile("@DisplayName\\(\\s*\"rule ([0-9]+): ");

    /**
     * Returns a test's location as {@code file:line}; empty if the test is inherited or not in the copy.
     *
     * @param test as {@code class#method}
     */
    Optional<String> placeOf(String test) throws IOException {
        OptionalInt line = lineOf(test);
        return line.isPresent() ? Optional.of(copy.shown(fileOf(test)) + ":" + line.getAsInt()) : Optional.empty();
    }

    /** Returns the Raft rule named in a test's display name, if any. */
    Optional<Rule> ruleOf(String test) throws IOException {
        OptionalInt line = lineOf(test);
        if (line.isEmpty()) {
            return Optional.empty();
        }
        List<String> before =
                Exercises.lines(Files.readString(copy.file(fileOf(test)))).subList(0, line.getAsInt() - 1);
        String annotations = String.join("\n", before.subList(before.lastIndexOf("") + 1, before.size()));
        Matcher rule = RULE.matcher(annotations);
        return rule.find()
                ? Optional.of(List.of(Rule.values()).get(Integer.parseInt(rule.group(1)) - 1))
                : Optional.empty();
    }

    /** Returns the one-based line number of a test method. */
    private OptionalInt lineOf(String test) throws IOException {
        Path file = copy.file(fileOf(test));
        if (!Files.exists(file)) {
            return OptionalInt.empty();
        }
        List<String> lines = Exercises.lines(Files.readString(file));
        String method = " " + test.substring(test.indexOf('#') + 1) + "(";
        return IntStream.rangeClosed(1, lines.size())
                .filter(number -> lines.get(number - 1).contains(method))
                .findFirst();
    }

    String fileOf(String test) {
        return week.module() + "/src/test/java/" + classOf(test).replace('.', '/') + ".java";
    }

    private static String classOf(String test) {
        return test.split("#", 2)[0];
    }

    /** Returns the reference test files that differ in the copy. */
    List<String> changed() throws IOException {
        List<String> changed = new ArrayList<>();
        for (String name : copy.files().list(week.module() + "/src/test")) {
            if (copy.origins().has(name)
                    && !Layout.normalize(copy.files().unstamped(name))
                            .equals(Layout.normalize(
                                    Baseline.read(copy.origins().path(name))))) {
                changed.add(name);
            }
        }
        return changed;
    }

    /** Returns the reference test classes: all of them, or only the exercises' if the rest would take too long. */
    List<String> classes() throws IOException {
        if (!week.hasEngine()) {
            return classesOf(TaskFile.of(week));
        }
        String tests = week.module() + "/src/test/java/";
        return copy.origins().names(Origins.Kind.WEEK).stream()
                .filter(name -> name.startsWith(tests) && name.endsWith("Test.java"))
                .map(name -> name.substring(tests.length(), name.length() - ".java".length())
                        .replace('/', '.'))
                .toList();
    }

    static List<String> classesOf(List<Task> tasks) {
        return tasks.stream()
                .flatMap(task -> task.tests().stream())
                .map(CopyTests::classOf)
                .distinct()
                .toList();
    }
}
