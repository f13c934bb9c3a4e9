package kvstore.cli.process;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import kvstore.io.internal.OperatingSystem;
import org.jspecify.annotations.Nullable;

/** Finds programs as a shell does. */
public final class PathLookup {
    private PathLookup() {}

    /**
     * Returns whether a file with that name exists, executable or not.
     *
     * @param path the value of {@code PATH}; ignored if the name contains a slash
     */
    public static boolean has(String program, @Nullable String path) {
        return isThere(program, path) || (OperatingSystem.isWindows() && isThere(program + ".exe", path));
    }

    private static boolean isThere(String program, @Nullable String path) {
        if (program.contains("/") || program.contains(File.separator) || path == null) {
            return Files.exists(Path.of(program));
        }
        return Stream.of(path.split(File.pathSeparator, -1))
                .anyMatch(directory -> Files.exists(Path.of(directory, program)));
    }
}
