package kvstore.programs;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import kvstore.repeat.Project;
import org.junit.jupiter.api.Assumptions;

/** Finds and runs external programs that may not be installed. */
public final class Programs {
    /** Where integration-tests/install-tools puts the JavaScript libraries. */
    public static final Path NODE_MODULES = Project.root()
            .resolve("integration-tests/clients/node_modules")
            .toAbsolutePath()
            .normalize();

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private Programs() {}

    /** Skips the calling test, with a message, if the program is not installed. */
    public static void require(String program, String test) {
        if (all(program).findAny().isEmpty()) {
            skip(test, "there is no " + program + " on PATH; integration-tests/install-tools installs it");
        }
    }

    /** Returns the path of {@code etcd}, {@code etcdctl} or {@code etcdutl} 3.5, or skips the calling test. */
    public static String etcd(String program) {
        return cached("etcd/bin/" + program, "the test with " + program).toString();
    }

    /** Returns a file or directory in the cache of integration-tests/install-tools, or skips the calling test. */
    public static Path cached(String name, String test) {
        Path path = Path.of(System.getProperty("user.home"), ".cache/kvstore", name);
        if (!Files.exists(path)) {
            skip(test, "there is no " + path + "; integration-tests/install-tools installs it");
        }
        return path;
    }

    public static void skip(String test, String why) {
        System.out.println("SKIPPED: " + test + ", because " + why);
        Assumptions.abort(why);
    }

    /** Returns every match on {@code PATH}; a machine may have several, such as for {@code python3}. */
    public static Stream<String> all(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .map(directory -> Path.of(directory, program))
                .filter(Files::isExecutable)
                .map(Path::toString);
    }

    /** Runs a command and returns whether it exits with status 0. */
    public static boolean succeeds(Path directory, String... command) throws IOException {
        return ChildProcess.run(builder(directory, command), ChildProcess.TIMEOUT)
                        .status()
                == 0;
    }

    /** Runs a command and returns its output. Fails the test on a timeout or a non-zero exit status. */
    public static String run(Path directory, String... command) throws IOException {
        ChildProcess process = ChildProcess.run(builder(directory, command), TIMEOUT);
        if (process.status() != 0) {
            throw new AssertionError(
                    List.of(command) + " failed with status " + process.status() + ": " + process.output());
        }
        return process.output();
    }

    private static ProcessBuilder builder(Path directory, String... command) {
        ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
        builder.environment().put("NODE_PATH", NODE_MODULES.toString());
        return builder;
    }
}
