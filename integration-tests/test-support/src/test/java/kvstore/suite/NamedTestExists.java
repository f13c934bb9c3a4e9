package kvstore.suite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kvstore.repeat.Project;
import org.junit.jupiter.api.Test;

/**
 * Rejects a mistyped name in {@code mvn test -Dtest=NAME} without {@code -pl}. Surefire can only require a match in
 * every module or in none, so {@code pom.xml} requires none and runs this class first.
 */
class NamedTestExists {
    @Test
    void someModuleHasTheTest() throws IOException {
        String names = System.getProperty("test", "*");
        // Commands pass -Dtest=NONE with this property to run only integration tests.
        if (System.getProperty("surefire.failIfNoSpecifiedTests") == null && !exists(names)) {
            throw new AssertionError("no source file matches -Dtest=" + names
                    + "; correct the name or add -pl MODULE, and try again: mvn test -Dtest=NAME");
        }
    }

    /** Returns whether a source matches any of Surefire's patterns. Exclusions and regular expressions always match. */
    static boolean exists(String names) throws IOException {
        if (names.contains("!") || names.contains("%regex")) {
            return true;
        }
        for (Path module : Project.modules()) {
            Path tests = module.resolve("src/test/java");
            try (Stream<Path> files = Files.isDirectory(tests) ? Files.walk(tests) : Stream.empty()) {
                for (Path source : files.filter(Files::isRegularFile).toList()) {
                    if (matches(source, names)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private static boolean matches(Path source, String names) throws IOException {
        String declared = "." + TestId.ofSource(source).name();
        for (String name : names.split(",", -1)) {
            String[] classAndMethods = name.strip().split("#", 2);
            String type = classAndMethods[0]
                    .replaceAll("\\$.*|\\.java$", "")
                    .replace("**/", "*")
                    .replace('/', '.');
            String methods = classAndMethods.length == 1 ? "" : "void (" + regex(classAndMethods[1]) + ")\\(";
            if ((type.isEmpty() || declared.matches(".*\\." + regex(type)))
                    && Pattern.compile(methods)
                            .matcher(Files.readString(source))
                            .find()) {
                return true;
            }
        }
        return false;
    }

    private static String regex(String glob) {
        return Pattern.quote(glob)
                .replace("*", "\\E.*\\Q")
                .replace("?", "\\E.\\Q")
                .replace("+", "\\E|\\Q");
    }
}
