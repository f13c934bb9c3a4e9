package kvstore.docs;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kvstore.repeat.Project;

/**
 * A fresh directory that stands for the root of the repository, and mirrors it through symbolic links.
 * Commands read the project's files, but their output stays here. {@code learn} is not linked, because tests must not
 * touch the reader's exercises.
 */
final class Sandbox implements Closeable {
    /** The warning that Java prints when a user's program uses compression; see docs/use/troubleshooting.md. */
    private static final Pattern NATIVE_CODE = Pattern.compile(
            "WARNING: A restricted method .*\\R(WARNING: .*\\R)*WARNING: Restricted methods will be blocked .*\\R(\\R)?");

    private static final String TOOLS = ".tools";

    /** With only the C1 compiler, a page's program takes two thirds of the time. */
    private static final String JAVA = "\"$JAVA_HOME/bin/java\" -XX:+UseSerialGC -XX:TieredStopAtLevel=1";

    private static final String JAVAC = "\"$JAVA_HOME/bin/javac\"";

    private static final String LAUNCHER = "kv";
    private static final Set<String> NOT_LINKED = Set.of("target", "data", "learn", "run", LAUNCHER);

    /** Formats output as for a terminal. */
    static final String OPTIONS = "-Dkv.terminals=12";

    private static final long TIMEOUT_SECONDS = 60;

    private final Path directory;
    private final List<ShellSession> open = new ArrayList<>();
    private final StringBuilder exports = new StringBuilder();
    private int lastStatus;

    /** Creates a sandbox that runs every command as a process. */
    Sandbox(Path directory) throws IOException {
        this.directory = directory;
        fill();
        Files.createSymbolicLink(directory.resolve(LAUNCHER), Project.launcher());
        writeScript(directory.resolve(TOOLS).resolve("java"), "#!/bin/sh\nexec " + JAVA + " \"$@\"\n");
    }

    /** Creates a sandbox that runs short commands in a resident process. */
    Sandbox(Path directory, ResidentProcess resident) throws IOException {
        this.directory = directory;
        fill();
        writeScript(directory.resolve(LAUNCHER), resident.insteadOf("\"" + Project.launcher() + "\""));
        writeScript(directory.resolve(TOOLS).resolve("java"), resident.insteadOf(JAVA));
        writeScript(directory.resolve(TOOLS).resolve("javac"), resident.insteadOf(JAVAC));
    }

    private void fill() throws IOException {
        try (Stream<Path> files = Files.list(Documentation.root())) {
            for (Path file : files.toList()) {
                String name = String.valueOf(file.getFileName());
                if (!name.startsWith(".") && !NOT_LINKED.contains(name)) {
                    Files.createSymbolicLink(directory.resolve(name), file);
                }
            }
        }
        Files.createDirectory(directory.resolve("learn"));
        Files.createDirectory(directory.resolve(TOOLS));
    }

    static void writeScript(Path file, String script) throws IOException {
        Files.writeString(file, script);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    boolean has(String name) {
        return Files.exists(directory.resolve(name));
    }

    void writeFile(String name, String text) throws IOException {
        Files.writeString(directory.resolve(name), text);
    }

    /** Runs a command line with bash and returns its stdout and stderr. */
    String run(String command) throws IOException, InterruptedException {
        // Each line runs in a new bash, which starts with the page's variables and the previous line's exit status.
        if (command.startsWith("export ")) {
            exports.append(command).append('\n');
        }
        ProcessBuilder builder = bash(exports + "(exit " + lastStatus + ")\n" + command);
        builder.redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        lastStatus = await(process);
        if (command.startsWith("kill ")) {
            awaitKilled();
        }
        return NATIVE_CODE.matcher(output).replaceAll("");
    }

    /** Waits for killed processes to exit, which they would do before a reader types the next command. */
    private void awaitKilled() {
        CompletableFuture.anyOf(
                        open.stream().map(shell -> shell.process().onExit()).toArray(CompletableFuture[]::new))
                .join();
        open.removeIf(shell -> !shell.process().isAlive());
    }

    /** Types lines into a shell, closes it, and returns its output. */
    String talk(Transcript transcript) throws IOException, InterruptedException {
        try (ShellSession dialogue = new ShellSession(shell(transcript))) {
            dialogue.type(transcript.typed());
            String output = dialogue.hangUp();
            lastStatus = await(dialogue.process());
            return output;
        }
    }

    /** Like {@link #talk}, but leaves the shell open. */
    String talkAndStay(Transcript transcript) throws IOException, InterruptedException {
        ShellSession dialogue = new ShellSession(shell(transcript));
        open.add(dialogue);
        dialogue.type(transcript.typed());
        return dialogue.awaitAnswers(transcript.typed().size());
    }

    /** Leaves the directory empty, for the next page. */
    @Override
    public void close() throws IOException {
        for (ShellSession dialogue : open) {
            dialogue.close();
            dialogue.process().onExit().join();
        }
        try (Stream<Path> below = Files.walk(directory)) {
            for (Path path : below.sorted(Comparator.reverseOrder()).toList()) {
                if (!path.equals(directory)) {
                    Files.delete(path);
                }
            }
        }
    }

    private Process shell(Transcript transcript) throws IOException {
        ProcessBuilder builder = bash("exec " + transcript.command());
        builder.environment().put("KV_JAVA_OPTS", "-Dkv.terminals=012"); // simulates an interactive terminal
        return builder.start();
    }

    private ProcessBuilder bash(String script) {
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", script);
        builder.directory(directory.toFile()).redirectErrorStream(true);
        Map<String, String> environment = builder.environment();
        environment.keySet().removeIf(name -> name.startsWith("KV_") || name.equals("NO_COLOR"));
        useEnglish(environment);
        environment.put("TERM", "dumb");
        environment.put("KV_JAVA_OPTS", OPTIONS);
        environment.put("XDG_STATE_HOME", directory.resolve(".state").toString());
        String java = System.getProperty("java.home");
        environment.put("JAVA_HOME", java);
        environment.put("PATH", directory.resolve(TOOLS) + ":" + Path.of(java, "bin") + ":" + environment.get("PATH"));
        return builder;
    }

    /** Selects the language of the system errors that the pages show. */
    static void useEnglish(Map<String, String> environment) {
        environment.put("LC_ALL", "C.UTF-8");
        environment.remove("LANGUAGE");
    }

    private static int await(Process process) throws IOException, InterruptedException {
        if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new IOException("no end after " + TIMEOUT_SECONDS + " s");
        }
        return process.exitValue();
    }
}
