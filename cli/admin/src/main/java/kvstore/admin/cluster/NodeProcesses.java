package kvstore.admin.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.cli.process.ProcessState;
import kvstore.io.internal.OperatingSystem;

/** Starts nodes as detached processes that outlive this JVM. */
public final class NodeProcesses {
    private static final Path SETSID = Path.of("/usr/bin/setsid");

    /** By default, glibc keeps the compilers' freed memory in up to eight arenas per processor. */
    private static final String MALLOC_ARENAS = "2";

    private static final String ERROR = "kv: ";
    private static final int LINES_OF_TROUBLE = 5;

    private final List<String> program;

    /** @param program the command line that runs this program, without the arguments for {@code kv} */
    public NodeProcesses(List<String> program) {
        this.program = List.copyOf(program);
    }

    /** Returns a launcher with this JVM's Java installation, class path and class data sharing (CDS) archive. */
    public static NodeProcesses ofThisProgram() {
        return ofThisProgram("");
    }

    /**
     * Like {@link #ofThisProgram()}, with additional JVM options.
     *
     * @param javaOptions separated by spaces, as in KV_JAVA_OPTS; they override the defaults
     */
    public static NodeProcesses ofThisProgram(String javaOptions) {
        return of(System.getProperty("java.class.path"), System.getProperty("kv.archive", ""), javaOptions);
    }

    /**
     * Returns a launcher for the program on a class path.
     *
     * @param archive a CDS archive for faster startup; empty if there is none
     * @param javaOptions override the default JVM options
     */
    public static NodeProcesses of(String classPath, String archive, String javaOptions) {
        List<String> program = new ArrayList<>();
        if (Files.isExecutable(SETSID)) {
            program.add(SETSID.toString()); // new session, so nodes survive Ctrl-C and a closed terminal
        }
        program.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        program.addAll(List.of("-Xlog:disable", "-Xlog:all=error,cds*=off:stderr"));
        if (!archive.isEmpty()) {
            program.addAll(List.of("-Xshare:auto", "-XX:SharedArchiveFile=" + archive));
        }
        program.addAll(NodeJvmOptions.with(javaOptions, System.getenv()));
        program.addAll(List.of("-cp", classPath, "kvstore.cli.Main"));
        return new NodeProcesses(program);
    }

    /** Returns a launcher that runs another main class than that of {@code kv}. */
    public NodeProcesses withMainClass(Class<?> main) {
        List<String> command = new ArrayList<>(program);
        command.set(command.size() - 1, main.getName());
        return new NodeProcesses(command);
    }

    /** Returns a launcher with further JVM options, which may contain spaces. */
    public NodeProcesses withJavaOptions(List<String> options) {
        List<String> command = new ArrayList<>(program);
        command.addAll(command.size() - 1, options);
        return new NodeProcesses(command);
    }

    StartingNodes begin() {
        return new StartingNodes(this);
    }

    /**
     * Starts another instance of this program.
     *
     * @param arguments the arguments after {@code kv}
     * @param log receives the process's output; an existing file is replaced
     */
    public Process start(List<String> arguments, Path log) throws IOException {
        List<String> command = new ArrayList<>(program);
        command.addAll(arguments);
        Files.deleteIfExists(log);
        ProcessBuilder process = new ProcessBuilder(command);
        process.environment().remove("KV_CERTS"); // a new node without TLS would refuse to start
        process.environment().putIfAbsent("MALLOC_ARENA_MAX", MALLOC_ARENAS);
        return process.redirectInput(ProcessBuilder.Redirect.from(ProcessBuilder.Redirect.DISCARD.file()))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    /**
     * Extracts the reason for a process's exit from its log: the last line if it is a {@code kv} error, otherwise the
     * last few lines, because JVM errors can span several.
     */
    public static String lastWords(Path log, int status) {
        try {
            List<String> lines = Files.readAllLines(log);
            if (lines.isEmpty()) {
                return "it exited with status " + status + " and no output";
            }
            String last = lines.getLast();
            return last.startsWith(ERROR)
                    ? last.substring(ERROR.length())
                    : String.join(" ", lines.subList(Math.max(0, lines.size() - LINES_OF_TROUBLE), lines.size()));
        } catch (IOException | UncheckedIOException e) {
            return "see " + log;
        }
    }

    /** Waits for a process that has been signalled to exit. On timeout, kills the process and throws. */
    public static void awaitEnd(ProcessHandle process, long seconds) throws IOException, InterruptedException {
        if (!ProcessState.awaitEnd(process, seconds)) {
            process.destroyForcibly();
            throw new IOException("process " + process.pid() + " did not exit within " + seconds
                    + " seconds, and was killed; no acknowledged write is lost");
        }
    }

    /**
     * Sends a signal to a process.
     *
     * @param name such as {@code STOP}
     */
    public static void signal(String name, ProcessHandle process) throws IOException, InterruptedException {
        if (OperatingSystem.isWindows()) {
            throw new UnsupportedOperationException("pausing a process needs Linux or macOS;"
                    + " kill it instead, or partition it with 'kv cluster cut'");
        }
        Process kill = new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())
                .redirectErrorStream(true)
                .start();
        String said = new String(kill.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (kill.waitFor() != 0) {
            throw new IOException("cannot send SIG" + name + " to process " + process.pid() + ": " + said);
        }
    }
}
