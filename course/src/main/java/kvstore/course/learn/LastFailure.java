package kvstore.course.learn;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generates a JUnit test in a copy that repeats the first failure of the latest check, so that any editor can debug it
 * with one click. It is build output: Git, updates and exports ignore it, and its name keeps Maven from running it.
 */
final class LastFailure {
    /** Matches the paths of the generated files. */
    static final Pattern FILES = Pattern.compile("(.*/)?debug/(LastFailure\\.java|\\.gitignore)");

    private static final String DIRECTORY = "/src/test/java/debug/";
    private static final String NAME = "LastFailure.java";

    private LastFailure() {}

    /** Returns the test's name in a copy. */
    static String file(Week week) {
        return week.module() + DIRECTORY + NAME;
    }

    /**
     * @param test as {@code class#method}
     * @param properties the system properties of its run, as {@code name=value}
     */
    static void write(Week week, WorkingCopy copy, String test, List<String> properties) throws IOException {
        String settings = Stream.concat(Stream.of(TestRun.GRADING.substring("-D".length())), properties.stream())
                .filter(property -> !property.startsWith(TestRun.BASE_DIRECTORY))
                .map(property -> "        System.setProperty(\"" + property.replaceFirst("=", "\", \"") + "\");\n")
                .collect(Collectors.joining());
        String[] names = test.split("#", 2);
        copy.files().addLines(week.module() + DIRECTORY + ".gitignore", List.of("/.gitignore", "/" + NAME));
        copy.files()
                .write(
                        file(week),
                        WeekFile.text("LastFailure.template")
                                .replace("{{class}}", names[0])
                                .replace("{{method}}", names[1])
                                .replace("{{properties}}", settings));
    }
}
