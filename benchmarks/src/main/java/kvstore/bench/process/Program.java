package kvstore.bench.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A command line that a benchmark runs. Every process of a benchmark starts here. */
public final class Program {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final ProcessBuilder builder;

    private Program(List<String> command) {
        builder = new ProcessBuilder(command);
        environment().remove("KV_JAVA_OPTS"); // the results must be those of the defaults
    }

    public static Program of(String... command) {
        return new Program(List.of(command));
    }

    public static Program of(List<String> command) {
        return new Program(command);
    }

    /** Returns the repository's {@code ./kv} with the given arguments. */
    public static Program kv(String... arguments) {
        return of(Stream.concat(Stream.of(launcher()), Stream.of(arguments)).toList());
    }

    public static String launcher() {
        return Path.of(System.getProperty("kvstore.home"), "kv").toString();
    }

    /** Returns the first version number that a program on the path prints for {@code --version}. */
    public static String versionOf(String program) throws IOException, InterruptedException {
        String text = of(program, "--version").output();
        return Pattern.compile("\\d+\\.\\d+\\.\\d+")
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .findFirst()
                .orElseThrow(() -> new IOException(program + " --version printed no version: " + text.strip()));
    }

    public Program in(Path directory) {
        builder.directory(directory.toFile());
        return this;
    }

    /** Returns the program's environment variables, for the caller to change. */
    public Map<String, String> environment() {
        return builder.environment();
    }

    /** The exit status of a program, and what it printed. */
    public record Result(int status, String output) {}

    /** Runs the program to its end, and collects both of its output streams. */
    public Result run() throws IOException, InterruptedException {
        Process process = builder.redirectErrorStream(true).start();
        return await(process, process.getInputStream());
    }

    /** Like {@link #run}, but throws with the output if the program fails. */
    public String output() throws IOException, InterruptedException {
        return requireSuccess(run());
    }

    /** Like {@link #output}, but discards standard output, so that reading it does not count as the program's time. */
    public void runSilently() throws IOException, InterruptedException {
        Process process = builder.redirectOutput(Redirect.DISCARD).start();
        requireSuccess(await(process, process.getErrorStream()));
    }

    private static Result await(Process process, InputStream output) throws IOException, InterruptedException {
        try (output) {
            String text = new String(output.readAllBytes(), UTF_8);
            return new Result(process.waitFor(), text);
        }
    }

    private String requireSuccess(Result result) throws IOException {
        if (result.status() != 0) {
            throw new IOException(String.join(" ", builder.command()) + " failed: " + result.output());
        }
        return result.output();
    }

    /** Starts the program with pipes as its standard streams. The caller must end it. */
    Process start() throws IOException {
        return builder.start();
    }

    /** Starts a server, which is killed when it is closed or this JVM exits. */
    public Server serve(Path log) throws IOException {
        Process process =
                builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        return new Server(
                process,
                log,
                AtExit.closing(() -> process.destroyForcibly().onExit().join()));
    }

    @FunctionalInterface
    public interface Readiness {
        boolean isReady() throws IOException, InterruptedException;
    }

    /** A running server, and the file that has its output. */
    public record Server(Process process, Path log, Closeable killer) implements Closeable {
        /** Waits until the server is ready. Kills one that takes too long. */
        public void await(Readiness readiness) throws IOException, InterruptedException {
            long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
            while (!readiness.isReady()) {
                if (process.waitFor(POLL_INTERVAL) || System.nanoTime() - deadline > 0) {
                    close();
                    throw new IOException("the server did not start: " + output());
                }
            }
        }

        /** Waits until the server has printed a match of a pattern, and returns the match. */
        public MatchResult awaitOutput(String regex) throws IOException, InterruptedException {
            Pattern pattern = Pattern.compile(regex);
            await(() -> pattern.matcher(output()).find());
            return pattern.matcher(output()).results().findFirst().orElseThrow();
        }

        private String output() throws IOException {
            return new String(Files.readAllBytes(log), UTF_8); // the last character may be incomplete
        }

        @Override
        public void close() throws IOException {
            killer.close();
        }
    }
}
