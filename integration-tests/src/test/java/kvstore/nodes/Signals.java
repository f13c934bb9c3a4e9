package kvstore.nodes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import kvstore.admin.cluster.LocalNode;

/** Sends signals to processes, and reads their effect from Linux's {@code /proc}. */
public final class Signals {
    private Signals() {}

    /** Stops the process, as if its machine were suspended. */
    public static void pause(LocalNode node) throws IOException, InterruptedException {
        signal("-STOP", node.pid().orElseThrow());
    }

    public static void resume(LocalNode node) throws IOException, InterruptedException {
        signal("-CONT", node.pid().orElseThrow());
    }

    public static void signal(String name, long process) throws IOException, InterruptedException {
        if (new ProcessBuilder("kill", name, Long.toString(process))
                        .inheritIO()
                        .start()
                        .waitFor()
                != 0) {
            throw new IOException("kill " + name + " " + process + " has failed");
        }
    }

    /** Returns whether a process exists and is not stopped by a signal. */
    static boolean isAwake(ProcessHandle process) {
        String state = read(Path.of("/proc", Long.toString(process.pid()), "stat"));
        return !state.isEmpty() && !state.matches("(?s).*\\) T .*");
    }

    /** Returns whether the process got a termination signal, for which the JVM starts a thread. Works only on Linux. */
    static boolean isEnding(ProcessHandle process) {
        Path threads = Path.of("/proc", Long.toString(process.pid()), "task");
        String[] ids = threads.toFile().list();
        return ids != null
                && Stream.of(ids)
                        .map(thread -> read(threads.resolve(thread).resolve("comm")))
                        .anyMatch("SIGTERM handler"::equals);
    }

    /** Reads a status file of a process or thread; empty if it has exited. */
    private static String read(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException gone) {
            return "";
        }
    }
}
