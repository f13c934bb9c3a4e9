package kvstore.cli;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs {@code kv} on a pseudo-terminal created by util-linux {@code script}, with expect-style waiting and typing. */
final class PseudoTerminal implements Closeable {
    private static final Path SCRIPT = Path.of("/usr/bin/script");

    private final Process process;
    private final Reader screen;
    private final char[] block = new char[8192];
    private final StringBuilder raw = new StringBuilder();
    private int awaitedFrom;

    private PseudoTerminal(Process process) {
        this.process = process;
        this.screen = new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8);
    }

    static boolean isThere() {
        return Files.isExecutable(SCRIPT);
    }

    /** Starts the interactive shell. */
    static PseudoTerminal start(KvProcess kv) throws IOException {
        return start(kv, "");
    }

    /** Starts a command. */
    static PseudoTerminal start(KvProcess kv, String arguments) throws IOException {
        return running(kv, "\"$KV\" " + arguments);
    }

    /** Starts a shell with job control, in which {@code $KV} is the launcher. */
    static PseudoTerminal startBash(KvProcess kv) throws IOException {
        return running(kv, "bash --norc +o history");
    }

    private static PseudoTerminal running(KvProcess kv, String command) throws IOException {
        // Tests started as a background job ignore SIGINT, and their children would inherit that. The second "exec"
        // leaves no shell between the terminal and kv: Ctrl-C would kill that shell, and its status would hide kv's.
        return new PseudoTerminal(kv.startShell("exec env --default-signal=INT,QUIT SHELL=/bin/sh " + SCRIPT
                + " -qec 'exec " + command + "' /dev/null 2>&1"));
    }

    /** Reads until an empty prompt appears at the start of a line. */
    void awaitPrompt() throws IOException {
        while (!withoutSequences(raw.substring(awaitedFrom)).matches("(?s).*\\n> ")) {
            readOn();
        }
    }

    /** Reads until the text appears in the output since the last input. */
    void await(String text) throws IOException {
        while (!withoutSequences(raw.substring(awaitedFrom)).contains(text)) {
            readOn();
        }
    }

    private void readOn() throws IOException {
        if (!hasReadOn()) {
            throw new IOException("ended without what was waited for: " + shown());
        }
    }

    /**
     * Reads all available output, because an animated display draws faster than it could be checked character by
     * character.
     */
    private boolean hasReadOn() throws IOException {
        int length = screen.read(block);
        raw.append(block, 0, Math.max(0, length));
        return length >= 0;
    }

    void type(String line) throws IOException {
        press(line + "\r");
    }

    void press(String keys) throws IOException {
        pressBytes(keys.getBytes(StandardCharsets.UTF_8));
    }

    /** Sends bytes that may not be UTF-8. */
    void pressBytes(byte[] keys) throws IOException {
        awaitedFrom = raw.length();
        process.getOutputStream().write(keys);
        process.getOutputStream().flush();
    }

    /** Reads to the end of the output and returns the exit status. */
    int awaitEnd() throws IOException, InterruptedException {
        while (hasReadOn()) {}
        return process.waitFor();
    }

    /** Returns all output without cursor movement sequences. */
    String shown() {
        return withoutSequences(raw.toString());
    }

    private static String withoutSequences(String text) {
        return text.replaceAll("(?md)^.*\r\u001b\\[K", "") // drop the redrawn versions of a line
                .replaceAll("\u001b\\[[?0-9;$]*[a-zA-Z]|\u001b[=>]|\r", "");
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
