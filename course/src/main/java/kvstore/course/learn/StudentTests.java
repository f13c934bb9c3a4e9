package kvstore.course.learn;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The student's own tests: test sources that exist in the working copy but not in the repository. */
final class StudentTests {
    static final Pattern PACKAGE = Pattern.compile("^package ([A-Za-z0-9_.]+);", Pattern.MULTILINE);

    private static final String TESTS = "src/test/java";

    private final Origins ours;
    private final Path copy;

    /** @param copy the module's directory in the working copy */
    StudentTests(Origins ours, Path copy) {
        this.ours = ours;
        this.copy = copy;
    }

    /** The source files, including helper classes. */
    List<Path> sources() throws IOException {
        return files().map(copy::resolve).toList();
    }

    /** The qualified names of the test classes. */
    List<String> classes() throws IOException {
        List<String> classes = new ArrayList<>();
        for (String file : files().filter(file -> file.endsWith("Test.java")).toList()) {
            String name = file.substring(TESTS.length() + 1, file.length() - ".java".length())
                    .replace('/', '.');
            Matcher declared = PACKAGE.matcher(Files.readString(copy.resolve(file)));
            if (!name.equals(
                    (declared.find() ? declared.group(1) + "." : "") + name.substring(name.lastIndexOf('.') + 1))) {
                throw new IOException("the package in " + copy.resolve(file)
                        + " does not fit its directory, so its tests would not be found; change one of them");
            }
            classes.add(name);
        }
        return classes;
    }

    /** Compiles the tests against the reference code, with any reference tests they use. Returns the errors. */
    List<String> compile(List<Path> classPath, Path into) throws IOException {
        return Compilation.compileWithNeeded(sources(), List.of(ours.directory(TESTS)), classPath, into, copy);
    }

    private Stream<String> files() throws IOException {
        return Exercises.sources(copy, TESTS).stream()
                .filter(file -> file.endsWith(".java") && !ours.has(ours.week().module() + "/" + file));
    }
}
