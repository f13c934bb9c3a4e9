package kvstore.course.learn;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;

/** Generates an example test, as a starting point for the student's own tests. */
final class FirstTest {

    private FirstTest() {}

    /** Writes the test, if the week has planted bugs. It is in the module's package, for package-private access. */
    static void writeTo(Path module, Week week) throws IOException {
        if (HiddenBug.of(week).isEmpty()) {
            return;
        }
        String source = WeekFile.text(week + ".first-test");
        Matcher named = StudentTests.PACKAGE.matcher(source);
        if (!named.find()) {
            throw new IllegalStateException("the first test has no package: week=" + week);
        }
        Path directory = module.resolve("src/test/java").resolve(named.group(1).replace('.', '/'));
        Files.createDirectories(directory);
        Path file = directory.resolve("FirstTest.java");
        if (!Files.exists(file)) {
            Files.writeString(file, source);
        }
    }

    /** Returns whether a file is the example test of any week. */
    static boolean isUnchanged(Path file) throws IOException {
        if (file.endsWith("FirstTest.java")) {
            String text = Layout.normalize(Baseline.decode(Baseline.read(file)));
            for (Week week : Week.values()) {
                if (!HiddenBug.of(week).isEmpty() && text.equals(WeekFile.text(week + ".first-test"))) {
                    return true;
                }
            }
        }
        return false;
    }
}
