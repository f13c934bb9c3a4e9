package kvstore.programs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** Finds and runs external programs that may not be installed. */
public final class Programs {
    /** Where integration-tests/install-tools puts the JavaScript libraries. */
    public static final Path NODE_MODULES = Path.of("../integration-tests/clients/node_modules")
            .toAbsolutePath()
            .normalize();

    private static final int MAX_SECONDS = 60;

    private Programs() {}

    /** Skips the calling test, with a message, if the program is not installed. */
    public static void require(String program, String test) {
        if (all(program).findAny().isEmpty()) {
            skip(test, "there is no " + program + " on PATH; integration-tests/install-tools installs it");
        }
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
    public static boolean succeeds(Path directory, String... command) throws IOException, InterruptedException {
        return start(directory, List.of(command)).waitFor() == 0;
    }

    /** Runs a command and returns its output. Fails the test on a timeout or a non-zero exit status. */
    public static String run(Path directory, String... command) throws IOException, InterruptedException {
        Process process = start(directory, List.of(command));
        try {
            process.getOutputStream().close();
            boolean ended = process.waitFor(MAX_SECONDS, TimeUnit.SECONDS);
            if (!ended || process.exitValue() != 0) {
                throw new AssertionError((ended ? "status " + process.exitValue() : "no end") + " of "
                        + List.of(command) + ", which has printed " + printed(directory));
            }
            return printed(directory);
        } finally {
            process.destroyForcibly();
        }
    }

    private static Process start(Path directory, List<String> command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("printed").toFile());
        builder.environment().put("NODE_PATH", NODE_MODULES.toString());
        return builder.start();
    }

    private static String printed(Path directory) throws IOException {
        return Files.readString(directory.resolve("printed"), UTF_8);
    }
}
