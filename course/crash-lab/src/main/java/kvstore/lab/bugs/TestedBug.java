package kvstore.lab.bugs;

import java.util.List;
import kvstore.lab.Promise;

/**
 * A deliberate bug in a module other than an engine, detected by a test.
 *
 * @param test the test, as {@code class#method}
 * @param testModule the directory of the test's module
 * @param seenAs text expected in the test's failure; a failure alone proves nothing, since any test fails on a
 *     completely broken module
 */
public record TestedBug(
        String name,
        String what,
        String cost,
        Promise promise,
        String test,
        String testModule,
        String seenAs,
        List<SourceChange> changes)
        implements Bug {
    public TestedBug {
        changes = List.copyOf(changes);
    }

    /** Returns all bugs in non-engine modules, in the order of {@code bugs.txt}. */
    public static List<TestedBug> ofModules() {
        return Bug.all().stream()
                .filter(TestedBug.class::isInstance)
                .map(TestedBug.class::cast)
                .toList();
    }

    /** Returns whether the test failure contains this bug's expected text, ignoring differences in whitespace. */
    public boolean explains(String failure) {
        return inOneLine(failure).contains(inOneLine(seenAs));
    }

    private static String inOneLine(String text) {
        return text.strip().replaceAll("\\s+", " ");
    }

    /** The module's directory. */
    public String module() {
        return moduleOf(changes);
    }

    static String moduleOf(List<SourceChange> changes) {
        String file = changes.get(0).file();
        return file.substring(0, file.indexOf("/src/"));
    }

    @Override
    public List<String> places() {
        return List.of(module());
    }

    /** Returns the test's name without its package. */
    @Override
    public String finder() {
        return test.substring(test.lastIndexOf('.') + 1);
    }
}
