package kvstore.course.learn;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kvstore.lab.bugs.BugInjector;
import kvstore.lab.bugs.Mutation;
import kvstore.lab.bugs.SourceTree;

/** Builds a class path on which the classes with a planted bug shadow the originals. */
final class BuggyClasses {
    private BuggyClasses() {}

    /** @param directory where the class files may be written */
    static List<Path> before(List<Path> sound, Mutation bug, SourceTree tree, Path directory) throws IOException {
        Path changed = directory.resolve("bugs").resolve(bug.name());
        for (Map.Entry<String, byte[]> entry :
                new BugInjector(tree).classes(bug).entrySet()) {
            Path file = changed.resolve(entry.getKey().replace('.', '/') + ".class");
            Files.createDirectories(file.getParent());
            Files.write(file, entry.getValue());
        }
        List<Path> classPath = new ArrayList<>(List.of(changed));
        classPath.addAll(sound);
        // The mutated classes refer to libraries by the names that the running program uses.
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(entry -> Path.of(entry).toAbsolutePath())
                .forEach(classPath::add);
        return classPath;
    }
}
