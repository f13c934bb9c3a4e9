package kvstore.programs;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The exit status and output of a finished child process. */
public record ChildProcess(int status, String output) {
    /** The exit status after {@code kill -9}, as a shell reports it. */
    public static final int KILLED = 137;

    /** The timeout after which a process counts as hung; generous, because the machine may be busy. */
    static final Duration TIMEOUT = Duration.ofMinutes(30);

    /** Runs a command whose standard input stays open, so that its end tells the child that this JVM has exited. */
    public static ChildProcess run(List<String> command) throws IOException {
        return run(new ProcessBuilder(command), TIMEOUT, false);
    }

    public static ChildProcess run(String... command) throws IOException {
        return run(List.of(command));
    }

    /** Runs a process without input, and merges its standard error into its output. Fails the test on a timeout. */
    public static ChildProcess run(ProcessBuilder builder, Duration timeout) throws IOException {
        return run(builder, timeout, true);
    }

    private static ChildProcess run(ProcessBuilder builder, Duration timeout, boolean closeInput) throws IOException {
        Path file = Files.createTempFile("kv-child", ".txt");
        try {
            Process process =
                    closeInput ? start(builder, file) : redirect(builder, file).start();
            try {
                boolean exited = process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
                String output = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
                if (!exited) {
                    throw new AssertionError(
                            "still running after " + timeout.toSeconds() + " s: " + builder.command() + "\n" + output);
                }
                return new ChildProcess(process.exitValue(), output);
            } finally {
                kill(process);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for " + builder.command(), e);
        } finally {
            Files.deleteIfExists(file);
        }
    }

    /** Starts a process without input, and redirects its standard output and standard error to a file. */
    public static Process start(ProcessBuilder builder, Path output) throws IOException {
        Process process = redirect(builder, output).start();
        process.getOutputStream().close();
        return process;
    }

    private static ProcessBuilder redirect(ProcessBuilder builder, Path output) {
        return builder.redirectErrorStream(true).redirectOutput(output.toFile());
    }

    /** Kills a process and its descendants, unless it has exited. */
    public static void kill(Process process) throws InterruptedException {
        if (process.isAlive()) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().waitFor();
        }
    }

    /** Returns the command that runs a class from this class path in a JVM tuned for fast startup. */
    public static List<String> java(Class<?> main, String... arguments) {
        return javaWith(System.getProperty("java.class.path"), main, arguments);
    }

    /** Builds a Java command line with the given class path. */
    public static List<String> javaWith(String classPath, Class<?> main, String... arguments) {
        List<String> command =
                ShortLivedJvm.command("-Xshare:auto", "-Xmx256m", "-ea", "-cp", classPath, main.getName());
        command.addAll(List.of(arguments));
        return command;
    }

    /** Runs a tool that has to succeed. */
    public static String require(String... command) throws IOException {
        ChildProcess process = run(command);
        if (process.status() != 0) {
            throw new IOException(
                    String.join(" ", command) + " failed with status " + process.status() + ": " + process.output());
        }
        return process.output();
    }

    /** Whether a command can be run, and succeeds. */
    public static boolean works(String... command) {
        try {
            return run(command).status() == 0;
        } catch (IOException e) {
            return false; // there is no such command
        }
    }
}
