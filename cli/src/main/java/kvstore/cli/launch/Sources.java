package kvstore.cli.launch;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells {@code kv.cmd} whether to build. The inputs are the POM, {@code src/main} and {@code src/support} of each module. */
public final class Sources {
    private static final Pattern NOT_IN_THE_PROGRAM =
            Pattern.compile("integration-tests(/.*)?|benchmarks/.*|client|embedded|kafka-streams");

    /** Matches the files that editors and file managers create. */
    private static final Pattern NOT_AN_INPUT = Pattern.compile("[.#].*|.*~|Thumbs\\.db|desktop\\.ini");

    private Sources() {}

    /**
     * Returns whether an input is newer than the build. Directories count too, because their times reveal deletions.
     * Future timestamps are ignored, or every run would rebuild.
     */
    public static boolean haveChanged(Path repository, FileTime built) throws IOException {
        Instant now = Instant.now();
        return modificationTimes(repository).stream()
                .anyMatch(time -> time.compareTo(built) > 0 && !time.toInstant().isAfter(now));
    }

    private static List<FileTime> modificationTimes(Path repository) throws IOException {
        List<FileTime> found = new ArrayList<>();
        SimpleFileVisitor<Path> collector = new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                found.add(attributes.lastModifiedTime());
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (!NOT_AN_INPUT.matcher(String.valueOf(file.getFileName())).matches()) {
                    found.add(attributes.lastModifiedTime());
                }
                return FileVisitResult.CONTINUE;
            }

            // A module may have no sources, and an editor may delete a file during the scan.
            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                return failure instanceof NoSuchFileException
                        ? FileVisitResult.CONTINUE
                        : super.visitFileFailed(file, failure);
            }
        };
        Files.walkFileTree(repository.resolve("pom.xml"), collector);
        Files.walkFileTree(repository.resolve("versions.xml"), collector);
        for (String module : modules(repository)) {
            Files.walkFileTree(repository.resolve(module + "/pom.xml"), collector);
            Files.walkFileTree(repository.resolve(module + "/src/main"), collector);
            Files.walkFileTree(repository.resolve(module + "/src/support"), collector);
        }
        return found;
    }

    /** Returns the relative paths of the program's modules. */
    private static List<String> modules(Path repository) throws IOException {
        List<Path> modules = new ArrayList<>(modulesIn(repository.resolve("store")));
        modules.addAll(modulesIn(repository.resolve("packages")));
        for (Path module : modulesIn(repository)) {
            modules.add(module);
            modules.addAll(modulesIn(module));
        }
        return modules.stream()
                .map(module -> name(repository, module))
                .filter(module -> !NOT_IN_THE_PROGRAM.matcher(module).matches())
                .toList();
    }

    private static List<Path> modulesIn(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> children = Files.list(directory)) {
            return children.filter(child -> Files.isDirectory(child.resolve("src")))
                    .toList();
        }
    }

    private static String name(Path repository, Path file) {
        return repository.relativize(file).toString().replace(File.separatorChar, '/');
    }
}
