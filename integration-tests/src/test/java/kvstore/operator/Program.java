package kvstore.operator;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import kvstore.nodes.BuiltJar;
import kvstore.programs.ShortLivedJvm;

/**
 * Runs {@code kv} in its own directory. Commands run sequentially in a {@link Commands} process, which exits when a
 * command is interrupted. The nodes that they start keep running.
 */
final class Program implements AutoCloseable {
    /** Smaller than the preloaded data, so that the cache does not hide a corrupt table. */
    static final String SMALL_CACHE = "--cache-size=4MB";

    private final ProcessBuilder builder;

    /** The command that starts a JVM, without a class path. */
    private final List<String> jvm;

    private final String jar;
    private Process process;

    /**
     * The result of a command.
     *
     * @param status -1 if it was interrupted
     */
    record Ended(int status, String out, String err) {
        private static final Ended INTERRUPTED = new Ended(-1, "", "interrupted");

        boolean isDone() {
            return status == 0;
        }

        boolean isInterrupted() {
            return status == -1;
        }

        /** Returns the output as one line. */
        @Override
        public String toString() {
            return "exit status " + status + ": "
                    + (out + err).lines().map(String::strip).collect(Collectors.joining(" | "));
        }
    }

    /**
     * Uses this repository's program, or the configured jar.
     *
     * @param variables environment variables, which the nodes inherit
     */
    Program(Path directory, Map<String, String> variables) throws IOException, InterruptedException {
        List<String> command = BuiltJar.jvm("-Xshare:auto", "-Xmx128m");
        jvm = List.copyOf(command);
        jar = BuiltJar.path();
        Path classes = Path.of(URI.create(Commands.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString()));
        command.addAll(List.of("-cp", jar + File.pathSeparator + classes, Commands.class.getName(), jar));
        builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("JDK_JAVA_OPTIONS", String.join(" ", ShortLivedJvm.OPTIONS)); // for the nodes
        builder.environment().putAll(variables);
        process = builder.start();
    }

    /**
     * Runs the command of a step.
     *
     * @param options additional arguments
     * @param deadline when it is interrupted at the latest
     */
    Ended run(Step step, String options, Deadline deadline) throws IOException, InterruptedException {
        String line = ("cluster " + step.line() + " " + options).strip();
        return run(
                line,
                step.isInterrupted() ? Deadline.after(step.millis()) : deadline,
                step.ending() == Step.Ending.KILLED);
    }

    /**
     * Runs any command.
     *
     * @param line the arguments of {@code kv}
     * @param kill whether to kill it on timeout instead of terminating it gracefully
     */
    Ended run(String line, Deadline deadline, boolean kill) throws IOException, InterruptedException {
        return await(begin(line), line, deadline, kill);
    }

    /** Starts a command. Call {@link #await} before starting the next one. */
    Future<Ended> begin(String line) throws IOException {
        DataOutputStream lines = new DataOutputStream(process.getOutputStream());
        lines.writeUTF(line);
        lines.flush();
        DataInputStream answers = new DataInputStream(process.getInputStream());
        return CompletableFuture.supplyAsync(() -> read(answers));
    }

    Ended await(Future<Ended> answer, String line, Deadline deadline, boolean kill)
            throws IOException, InterruptedException {
        while (true) {
            try {
                return answer.get(deadline.remainingMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                if (deadline.hasPassed()) {
                    interrupt(line, kill);
                    return Ended.INTERRUPTED;
                }
            } catch (ExecutionException e) {
                throw new IOException("the process of 'kv " + line + "' has ended", e);
            }
        }
    }

    /** Starts {@code kv node} in its own process, with the same environment as the other nodes. */
    Process startNode(Path directory, Path log, List<String> options) throws IOException {
        List<String> command = new ArrayList<>(jvm);
        command.addAll(List.of("-Xmx512m", "-cp", jar, "kvstore.cli.Main"));
        command.addAll(List.of("node", "--data", directory.toString(), "--experiments", "--no-redis", SMALL_CACHE));
        command.addAll(options);
        Files.createDirectories(directory);
        ProcessBuilder node =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        node.environment().putAll(builder.environment());
        return node.start();
    }

    private static Ended read(DataInputStream answers) {
        try {
            return new Ended(answers.readInt(), answers.readUTF(), answers.readUTF());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The JVM handles SIGTERM like Ctrl-C, which may be ignored when tests run in the background. */
    private void interrupt(String line, boolean kill) throws IOException, InterruptedException {
        if (kill) {
            process.destroyForcibly();
        } else {
            process.destroy();
        }
        if (!process.waitFor(1, TimeUnit.MINUTES)) {
            throw new AssertionError("'kv " + line + "' does not end after Ctrl-C");
        }
        process = builder.start();
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
