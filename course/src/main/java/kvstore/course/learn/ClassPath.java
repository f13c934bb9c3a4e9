package kvstore.course.learn;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The test class path of a module, excluding the module itself. Maven writes it to a file on every build, even if tests
 * are skipped, so nothing is resolved or downloaded here.
 */
final class ClassPath {
    static final String CLASSES = "target/classes";

    private static final String FILE = "target/test.classpath";

    private ClassPath() {}

    /**
     * Returns the class path of a week's working copy. It ends with the production code of each week that it includes,
     * because solutions that were written until version 0.9 may use that.
     *
     * @param root the repository root
     */
    static List<Path> of(Week week, Path root) throws IOException {
        Set<Path> paths = new LinkedHashSet<>(of(week.module(), root));
        List<String> production = new ArrayList<>(DeeperTrack.of(week).modules());
        paths.stream()
                .filter(path -> path.resolveSibling("").endsWith("target"))
                .map(path -> path.getName(path.getNameCount() - 3).toString()) // MODULE/target/JAR
                .forEach(artifact -> production.addAll(DeeperTrack.modulesBeside(artifact)));
        production.forEach(module -> paths.add(root.resolve(module).resolve(CLASSES)));
        return List.copyOf(paths);
    }

    /**
     * Reads the test class path of any module that has such a file.
     *
     * @param module the module's directory name
     */
    static List<Path> of(String module, Path root) throws IOException {
        Path file = root.resolve(module).resolve(FILE);
        if (!Files.exists(file)) {
            throw notBuilt(file + " is missing", root);
        }
        List<Path> paths = new ArrayList<>();
        for (String entry : Files.readString(file).strip().split(File.pathSeparator, -1)) {
            Path path = Path.of(entry);
            if (!Files.exists(path)) {
                throw notBuilt(path + " is missing", root);
            }
            paths.add(path);
        }
        return paths;
    }

    private static IOException notBuilt(String why, Path root) {
        return new IOException("what the tests need is not built: " + why + "; build it with: "
                + MavenFiles.command(System.getenv("PATH"), root, root) + " -Dmaven.test.skip=true package");
    }
}
