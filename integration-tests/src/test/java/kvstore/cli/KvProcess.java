package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import kvstore.repeat.Project;

/** Runs the launcher in a separate process, as a user does. */
final class KvProcess {
    private static final long TIMEOUT_SECONDS = 120;

    private static boolean launcherPrepared;

    private final Path workingDirectory;
    private final ProcessBuilder builder = new ProcessBuilder();
    private byte[] input = new byte[0];

    /** The exit status and output of a process. */
    record Ended(int status, String out, String err) {}

    /** Starts processes in the given directory, which then holds {@code ./data}. */
    KvProcess(Path workingDirectory) {
        this(workingDirectory, true);
    }

    /** For tests that run their own copy of the launcher, and need not wait for the real one to be prepared. */
    static KvProcess withoutLauncher(Path workingDirectory) {
        return new KvProcess(workingDirectory, false);
    }

    private KvProcess(Path workingDirectory, boolean usesLauncher) {
        this.workingDirectory = workingDirectory;
        Map<String, String> environment = builder.environment();
        environment
                .keySet()
                .removeIf(name -> name.startsWith("KV_") || name.startsWith("LC_") || name.equals("NO_COLOR"));
        environment.put("KV_JAVA_OPTS", "-XX:TieredStopAtLevel=1"); // also for servers, which are short-lived here
        environment.put("LANG", "C.UTF-8");
        environment.put("TERM", "xterm");
        environment.put("XDG_STATE_HOME", workingDirectory.resolve("state").toString());
        if (usesLauncher) {
            prepareLauncher(environment);
        }
    }

    /** Runs the launcher once, so that no test sees its notices about a build or a class data archive. */
    private static synchronized void prepareLauncher(Map<String, String> environment) {
        if (launcherPrepared) {
            return;
        }
        ProcessBuilder first = new ProcessBuilder(command("--version"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        first.environment().clear();
        first.environment().putAll(environment);
        try {
            assertThat(first.start().onExit().join().exitValue()).isZero();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        launcherPrepared = true;
    }

    KvProcess variable(String name, String value) {
        builder.environment().put(name, value);
        return this;
    }

    KvProcess input(String text) {
        input = text.getBytes(StandardCharsets.UTF_8);
        return this;
    }

    /** Runs {@code kv} with arguments. */
    Ended kv(String... arguments) throws IOException, InterruptedException {
        return run(command(arguments));
    }

    /** Runs a line in {@code sh}, in which {@code $KV} is the launcher. */
    Ended shell(String line) throws IOException, InterruptedException {
        builder.environment().put("KV", launcher().toString());
        return run(List.of("sh", "-c", line));
    }

    /** Starts {@code kv} and leaves it running. */
    Process start(String... arguments) throws IOException {
        return builder.command(command(arguments))
                .directory(workingDirectory.toFile())
                .start();
    }

    /** Starts a line in {@code sh}, in which {@code $KV} is the launcher, and leaves it running. */
    Process startShell(String line) throws IOException {
        builder.environment().put("KV", launcher().toString());
        return builder.command("sh", "-c", line)
                .directory(workingDirectory.toFile())
                .start();
    }

    private Ended run(List<String> command) throws IOException, InterruptedException {
        Path err = Files.createTempFile(workingDirectory, "stderr", "");
        Process process = builder.command(command)
                .directory(workingDirectory.toFile())
                .redirectError(err.toFile())
                .start();
        Thread feeder = new Thread(() -> feed(process));
        feeder.start();
        try (InputStream out = process.getInputStream()) {
            byte[] output = out.readAllBytes();
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new AssertionError("still running: " + command);
            }
            return new Ended(process.exitValue(), new String(output, StandardCharsets.UTF_8), Files.readString(err));
        } finally {
            feeder.join();
            Files.delete(err);
        }
    }

    private void feed(Process process) {
        try (OutputStream in = process.getOutputStream()) {
            in.write(input);
        } catch (IOException e) {
            System.out.println("the process did not read all its input: " + e); // the test judges its status and output
        }
    }

    private static List<String> command(String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(launcher().toString());
        command.addAll(List.of(arguments));
        return command;
    }

    /** Returns the launcher at the root of the repository that contains the working directory. */
    static Path launcher() {
        return Project.launcher();
    }
}
