package kvstore.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import kvstore.programs.ChildProcess;
import kvstore.programs.PrivateNetwork;

/**
 * Runs {@code sh} command lines in a directory, without the variables that would reveal the repository or its JDK.
 *
 * @param wrapper the command that starts the shell in other namespaces; empty for none
 */
record Shell(Path directory, List<String> wrapper) {
    static final Path REPOSITORY = Path.of("..").toAbsolutePath().normalize();

    /** The command timeout. It is only meant to catch hangs, since the machine may be very busy. */
    private static final Duration TIMEOUT = Duration.ofMinutes(15);

    Shell(Path directory) {
        this(directory, List.of());
    }

    /** Returns a shell on the switch of a private network. */
    static Shell in(PrivateNetwork network, Path directory) {
        return new Shell(directory, network.command(List.of("env", "--chdir=" + directory)));
    }

    /** Runs a command line, asserts that it succeeds, and returns its output. */
    String run(String line) throws IOException {
        ChildProcess ended = attempt(line);
        assertThat(ended.status())
                .as("status of %s, which has printed: %s", line, ended.output())
                .isZero();
        return ended.output();
    }

    ChildProcess attempt(String line) throws IOException {
        return ChildProcess.run(builder(line), TIMEOUT);
    }

    Process start(String line, Path output) throws IOException {
        return ChildProcess.start(builder(line), output);
    }

    private ProcessBuilder builder(String line) {
        ProcessBuilder builder = new ProcessBuilder("sh", "-ec", line).directory(directory.toFile());
        builder.command().addAll(0, wrapper);
        builder.environment().keySet().removeIf(name -> !name.equals("PATH"));
        builder.environment().put("KV_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -Xmx256m");
        return builder;
    }

    /** Quotes a word for the shell. */
    static String quoted(Object word) {
        return "'" + word.toString().replace("'", "'\\''") + "'";
    }
}
