package kvstore.repeat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Locates the project and its modules from the working directory of a test. */
public final class Project {
    private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");

    private Project() {}

    /** Returns the absolute path of the project's directory. */
    public static Path root() {
        for (Path at = Path.of("").toAbsolutePath(); at != null; at = at.getParent()) {
            if (Files.exists(at.resolve("common/pom.xml"))) {
                return at;
            }
        }
        throw new IllegalStateException("cannot find common/pom.xml; run the tests in the project's directory");
    }

    /** Returns the script {@code kv}. Restores its executable bit, which a copy from a ZIP file may lack. */
    public static Path launcher() {
        Path launcher = root().resolve("kv");
        if (!Files.isExecutable(launcher) && !launcher.toFile().setExecutable(true)) {
            throw new IllegalStateException(launcher + " is not executable; run 'chmod +x kv' as its owner");
        }
        return launcher;
    }

    /** Returns the directories of all modules, including nested modules and those that only a profile builds. */
    public static List<Path> modules() {
        Path root = root();
        try {
            return MODULE.matcher(Files.readString(root.resolve("pom.xml")))
                    .results()
                    .map(module -> root.resolve(module.group(1)))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a path relative to the project's directory, with forward slashes. */
    public static String relative(Path path) {
        return root().relativize(path.toAbsolutePath()).toString().replace(File.separatorChar, '/');
    }
}
