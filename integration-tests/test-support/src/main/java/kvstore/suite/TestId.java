package kvstore.suite;

import java.net.URI;
import java.nio.file.Path;
import kvstore.repeat.Project;

/**
 * Identifies a test or a group of tests. It includes the module, because several modules share packages.
 *
 * @param module the module's directory, relative to the project's
 * @param name a package, a qualified class name, or such a name followed by {@code #} and a method
 */
public record TestId(String module, String name) {
    /** Identifies the class of a file below a module's {@code src/test/java}. */
    public static TestId ofSource(Path source) {
        String[] moduleAndFile = Project.relative(source).split("/src/test/java/", 2);
        return new TestId(
                moduleAndFile[0], moduleAndFile[1].replaceFirst("\\.java$", "").replace('/', '.'));
    }

    static TestId of(Class<?> type) {
        Path classes = Path.of(URI.create(
                type.getProtectionDomain().getCodeSource().getLocation().toString()));
        return new TestId(Project.relative(classes).replaceFirst("/target/.*", ""), type.getName());
    }

    TestId method(String method) {
        return new TestId(module, name + "#" + method);
    }

    /** Returns whether the other test is this one or a member of this package or class. */
    public boolean contains(TestId other) {
        return module.equals(other.module)
                && other.name.startsWith(name)
                && (other.name.equals(name) || ".$#".indexOf(other.name.charAt(name.length())) >= 0);
    }
}
