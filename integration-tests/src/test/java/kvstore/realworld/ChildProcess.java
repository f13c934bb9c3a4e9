package kvstore.realworld;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import kvstore.programs.ShortLivedJvm;

/** The exit status and output of a finished child process. */
record ChildProcess(int status, String output) {
    /** The exit status after {@code kill -9}, as a shell reports it. */
    static final int KILLED = 137;

    /** The timeout after which a process counts as hung; generous, because the machine may be busy. */
    private static final long MINUTES = 30;

    static ChildProcess run(List<String> command) throws IOException {
        Path output = Files.createTempFile("kv-child", ".txt");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            if (!process.waitFor(MINUTES, TimeUnit.MINUTES)) {
                throw new AssertionError("it hangs: " + command + "\n" + Files.readString(output));
            }
            return new ChildProcess(process.exitValue(), Files.readString(output));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for " + command, e);
        } finally {
            process.destroyForcibly();
            Files.deleteIfExists(output);
        }
    }

    static ChildProcess run(String... command) throws IOException {
        return run(List.of(command));
    }

    /** Returns the command that runs a class from this class path in a JVM tuned for fast startup. */
    static List<String> java(Class<?> main, String... arguments) {
        return javaWith(System.getProperty("java.class.path"), main, arguments);
    }

    /** Builds a Java command line with the given class path. */
    static List<String> javaWith(String classPath, Class<?> main, String... arguments) {
        List<String> command =
                ShortLivedJvm.command("-Xshare:auto", "-Xmx256m", "-ea", "-cp", classPath, main.getName());
        command.addAll(List.of(arguments));
        return command;
    }

    /** Runs a tool that has to succeed. */
    static String require(String... command) throws IOException {
        ChildProcess process = run(command);
        if (process.status() != 0) {
            throw new IOException(
                    String.join(" ", command) + " failed with status " + process.status() + ": " + process.output());
        }
        return process.output();
    }

    /** Whether a command can be run, and succeeds. */
    static boolean works(String... command) {
        try {
            return run(command).status() == 0;
        } catch (IOException e) {
            return false; // there is no such command
        }
    }
}
