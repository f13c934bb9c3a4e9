package kvstore.bench.process;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A child JVM that measures one store. Results are parsed from its output; the remaining output is used to diagnose a
 * failure.
 *
 * @param jvmArguments the JVM options; without {@code -cp}, the child has the class path of this process
 * @param main the main class
 * @param arguments the program arguments
 */
public record ChildJvm(List<String> jvmArguments, Class<?> main, List<String> arguments) {
    /** A timeout that is effectively unlimited. */
    public static final long NO_LIMIT = TimeUnit.DAYS.toSeconds(1);

    /** The message that a child prints before halting because its parent has exited. */
    public static final String ORPHANED = "the process that has started this one is gone";

    /** The failure reason of a child whose heap was full. */
    public static final String OUT_OF_MEMORY = "out of memory";

    private static final int MAX_LINES = 200;

    public ChildJvm {
        jvmArguments = List.copyOf(jvmArguments);
        arguments = List.copyOf(arguments);
    }

    /**
     * Runs the child to completion.
     *
     * @throws IOException if the child fails or times out; the message gives the reason in one line
     */
    public void run(Measurements into, long maxSeconds) throws IOException {
        start(into, maxSeconds, false);
    }

    /** Runs the child until it prints a line that is not a result, then kills it. */
    void killAtFirstWord(Measurements into) throws IOException {
        start(into, NO_LIMIT, true);
    }

    private void start(Measurements into, long maxSeconds, boolean kill) throws IOException {
        Running running = launch();
        Process process = running.process;
        AtomicBoolean late = new AtomicBoolean();
        CompletableFuture.delayedExecutor(maxSeconds, TimeUnit.SECONDS).execute(() -> {
            if (process.isAlive()) {
                late.set(true);
                process.destroyForcibly();
            }
        });
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            List<String> said = new ArrayList<>();
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (into.take(line)) {
                    continue;
                }
                if (kill) {
                    return; // the finally block kills the child
                }
                if (said.size() < MAX_LINES) {
                    said.add(line);
                }
            }
            int status = process.waitFor();
            if (late.get()) {
                throw new IOException("not done after " + maxSeconds + " s");
            }
            if (status != 0 || kill) {
                throw running.failure(said);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            running.close();
        }
    }

    /** Starts the child, which is killed at the latest when this process shuts down. */
    Running launch() throws IOException {
        return AtExit.make(() -> Running.start(program()), started -> started.whenStopped);
    }

    /**
     * Checks that a JVM starts with the given arguments.
     *
     * @param option the command-line option that supplied the arguments
     * @throws IllegalArgumentException with the JVM's error message, if it does not start
     */
    public static void requireStarting(String option, List<String> jvmArguments) throws IOException {
        List<String> command = new ArrayList<>(java(jvmArguments));
        command.add("-version");
        try {
            Program.Result result = Program.of(command).run();
            if (result.status() != 0) {
                throw new IllegalArgumentException(option + ": "
                        + reason(result.status(), result.output().lines().toList()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /**
     * Called in the child: blocks until the parent exits, then halts. Standard input closes even if the parent is
     * killed.
     */
    public static void haltWithParent() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
            System.err.println(ORPHANED);
        } catch (IOException e) {
            System.err.println(ORPHANED + ": " + e.getMessage());
        }
        Runtime.getRuntime().halt(1);
    }

    private Program program() {
        List<String> command = new ArrayList<>(java(jvmArguments));
        if (!jvmArguments.contains("-cp")) {
            command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        }
        command.add(main.getName());
        command.addAll(arguments);
        Program program = Program.of(command);
        LargePages.extend(program.environment(), jvmArguments);
        return program;
    }

    private static List<String> java(List<String> jvmArguments) {
        List<String> java = new ArrayList<>();
        java.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        // Redirects JVM warnings to stderr. On stdout, one would be mistaken for the line that triggers the kill.
        java.addAll(List.of("-Xlog:disable", "-Xlog:all=warning:stderr"));
        java.add("--enable-native-access=ALL-UNNAMED"); // as in ./kv; otherwise LZ4 runs in Java
        java.addAll(jvmArguments);
        return java;
    }

    /** Derives a failure reason from a process's exit status and output. */
    static String reason(int status, List<String> said) {
        if (said.stream().anyMatch(line -> line.contains("OutOfMemoryError"))) {
            return OUT_OF_MEMORY;
        }
        if (said.stream().anyMatch(line -> line.contains("Could not create the Java Virtual Machine"))) {
            return "Java does not start: "
                    + said.stream()
                            .filter(line -> !line.contains("Could not create the Java Virtual Machine")
                                    && !line.contains("A fatal exception has occurred"))
                            .map(String::strip)
                            .collect(Collectors.joining("; "));
        }
        if (status == 128 + 9) {
            return "killed by the system";
        }
        return said.stream()
                .filter(line -> line.contains("Exception") || line.contains("Error"))
                .findFirst()
                .or(() -> said.stream().reduce((first, second) -> second))
                .map(line -> line.replaceFirst("^Exception in thread \"[^\"]*\" ", "")
                        .strip())
                .orElse("ended with status " + status);
    }

    /**
     * A running child. Its stderr is drained concurrently so that it never blocks, and kept in memory because the disk
     * may be full.
     */
    static final class Running {
        final Process process;
        private final FutureTask<List<String>> errors;
        private final Runnable whenStopped = this::end;

        private Running(Process process) {
            this.process = process;
            this.errors = new FutureTask<>(() -> firstLines(process.getErrorStream()));
        }

        static Running start(Program program) throws IOException {
            Running running = new Running(program.start());
            Thread reader = new Thread(running.errors, "errors of a measured process");
            reader.setDaemon(true);
            reader.start();
            return running;
        }

        /** Waits for the child to exit, and returns the reason that its output gives. */
        IOException failure(List<String> output) {
            try {
                int status = process.waitFor();
                return new IOException(reason(
                        status,
                        Stream.concat(output.stream(), errors.get().stream()).toList()));
            } catch (ExecutionException e) {
                return new IOException("cannot read what a process says", e.getCause());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return new IOException("interrupted", e);
            }
        }

        void close() {
            end();
            AtExit.forget(whenStopped);
        }

        private void end() {
            process.destroyForcibly();
            try {
                process.waitFor(10, TimeUnit.SECONDS); // it must stop writing before its directory is deleted
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private static List<String> firstLines(InputStream stream) throws IOException {
            List<String> first = new ArrayList<>();
            try (BufferedReader lines = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    if (first.size() < MAX_LINES) {
                        first.add(line);
                    }
                }
            }
            return first;
        }
    }
}
