package kvstore.cli.launch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Handles the changes that Maven misses, because it compiles a source only if that is newer than its class file. */
final class StaleClasses {
    private StaleClasses() {}

    /**
     * Returns the sources that an older file has replaced since their compilation, as {@code mv A.java.bak A.java} does.
     * Finds none on Windows, where Java does not provide a file's status change time.
     */
    static List<String> replacedSources(Path repository, Collection<String> inputs) throws IOException {
        List<String> replaced = new ArrayList<>();
        if (repository.getFileSystem().supportedFileAttributeViews().contains("unix")) {
            for (String input : inputs) {
                Optional<Path> compiled = classFile(repository, input);
                if (compiled.isPresent()
                        && wasMovedAfter(repository.resolve(input), Files.getLastModifiedTime(compiled.get()))) {
                    replaced.add(input);
                }
            }
        }
        return replaced;
    }

    /** Makes the next Maven run compile these inputs. The class files remain, because the current run may need them. */
    static void expire(Path repository, Collection<String> inputs) throws IOException {
        for (String input : inputs) {
            Optional<Path> compiled = classFile(repository, input);
            if (compiled.isPresent()) {
                Files.setLastModifiedTime(compiled.get(), FileTime.fromMillis(0));
            }
        }
    }

    /** A move changes both the directory and the file's status. A swap file or {@code chmod} changes only one of them. */
    private static boolean wasMovedAfter(Path source, FileTime time) throws IOException {
        return Files.getLastModifiedTime(source.resolveSibling("")).compareTo(time) > 0
                && ((FileTime) Files.getAttribute(source, "unix:ctime")).compareTo(time) > 0
                && Files.getLastModifiedTime(source).compareTo(time) <= 0;
    }

    private static Optional<Path> classFile(Path repository, String input) {
        String name = input.replaceFirst("/src/(?:main|support)/java/(.*)\\.java$", "/target/classes/$1.class");
        return name.equals(input)
                ? Optional.empty()
                : Optional.of(repository.resolve(name)).filter(Files::exists);
    }
}
