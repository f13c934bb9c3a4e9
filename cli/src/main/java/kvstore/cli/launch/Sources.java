package kvstore.cli.launch;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Detects changes to the program's source files, to decide whether a rebuild is needed. */
public final class Sources {
    private static final Pattern NOT_IN_THE_PROGRAM = Pattern.compile("integration-tests(/.*)?|benchmarks/.*");

    private Sources() {}

    /**
     * Returns whether a source file is newer than the build. Future timestamps are ignored, or every run would rebuild.
     */
    public static boolean haveChanged(Path repository, FileTime built) throws IOException {
        for (Path source : of(repository)) {
            FileTime now = FileTime.from(Instant.now());
            try (Stream<Path> changed = Files.find(
                    source,
                    Integer.MAX_VALUE,
                    (path, file) -> file.lastModifiedTime().compareTo(built) > 0
                            && file.lastModifiedTime().compareTo(now) <= 0)) {
                if (changed.findAny().isPresent()) {
                    return true;
                }
            }
        }
        return false;
    }

    private static List<Path> of(Path repository) throws IOException {
        List<Path> modules = new ArrayList<>(List.of(repository));
        for (Path module : modulesIn(repository)) {
            modules.add(module);
            modules.addAll(modulesIn(module));
        }
        return modules.stream()
                .filter(module -> !NOT_IN_THE_PROGRAM
                        .matcher(repository.relativize(module).toString().replace(File.separatorChar, '/'))
                        .matches())
                .flatMap(module -> Stream.of(module.resolve("pom.xml"), module.resolve("src/main")))
                .filter(Files::exists)
                .toList();
    }

    private static List<Path> modulesIn(Path directory) throws IOException {
        try (Stream<Path> children = Files.list(directory)) {
            return children.filter(child -> Files.isDirectory(child.resolve("src")))
                    .toList();
        }
    }
}
