package kvstore.docs;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** The {@link ResidentKv} process, and the scripts that substitute for the launcher, {@code java} and {@code javac}. */
final class ResidentProcess implements Closeable {
    /** The response for a command that must run in a separate process. */
    static final String OWN_PROCESS = "own";

    /**
     * Commands in another directory, with a server's password or with JVM options, including every interactive shell of
     * a page, run in a separate process.
     */
    // The subshell and "read -u" avoid redirections that would briefly replace the script's own stdin or stdout.
    @SuppressWarnings("InlineFormatString") // a script of its own
    private static final String SCRIPT = """
            #!/bin/bash
            [ "$KV_JAVA_OPTS $PWD$STORE_PASSWORD" = "%2$s" ] || exec %1$s "$@"
            exec 9<>/dev/tcp/127.0.0.1/%3$s
            (echo $$ >&9)
            read -r -u 9 status
            exec 9>&-
            [ "$status" != own ] || exec %1$s "$@"
            exit "$status"
            """;

    private final Process process;
    private final String surroundings;
    private final String port;

    private ResidentProcess(Process process, String surroundings, String port) {
        this.process = process;
        this.surroundings = surroundings;
        this.port = port;
    }

    /**
     * Starts the resident process. The program must have been built.
     *
     * @param directory the working directory of all commands that it serves
     * @param options the {@code KV_JAVA_OPTS} of those commands
     */
    static ResidentProcess start(Path directory, String options) throws IOException {
        Path root = Documentation.root();
        ProcessBuilder builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "--enable-native-access=ALL-UNNAMED", // as in ./kv; the LZ4 in Java writes other sizes
                        options,
                        "-Dkv.locale=C.UTF-8",
                        "-Dkvstore.home=" + root,
                        "-cp",
                        root.resolve("cli/target/kv.jar")
                                + File.pathSeparator
                                + root.resolve("integration-tests/target/test-classes"),
                        ResidentKv.class.getName())
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD); // progress bars
        Sandbox.useEnglish(builder.environment());
        Process process = builder.start();
        String port = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.US_ASCII))
                .readLine();
        return new ResidentProcess(process, options + " " + directory.toRealPath(), port);
    }

    /** Returns the substitute for a program: a script of the same name that forwards its command. */
    String insteadOf(String program) {
        return SCRIPT.formatted(program, surroundings, port);
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
