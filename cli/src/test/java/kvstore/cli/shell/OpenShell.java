package kvstore.cli.shell;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import kvstore.KeyValueStore;
import kvstore.cli.terminal.Output;
import kvstore.cli.terminal.Style;
import org.jspecify.annotations.Nullable;

/** A shell that stays open between lines, so that a test can interleave several sessions. */
final class OpenShell implements LineSource {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final Session session;
    private final Shell shell;
    private boolean pasting;

    OpenShell(KeyValueStore store, ShellOutput.Listener listener) {
        ShellOutput answers =
                new ShellOutput(new Output(out), new PrintStream(out, true, UTF_8), Style.PLAIN, listener);
        session = new Session(store, answers, this);
        shell = new Shell(session);
    }

    String prompt() {
        return session.transaction().prompt();
    }

    /** Runs the lines, and returns their output and errors. */
    String type(String... lines) throws IOException {
        out.reset();
        for (String line : lines) {
            shell.runLine(line.getBytes(UTF_8));
            session.answers().flush();
        }
        return out.toString(UTF_8);
    }

    void paste(String... lines) throws IOException {
        pasting = true;
        type(lines);
        pasting = false;
    }

    @Override
    public boolean hasPastedLines() {
        return pasting;
    }

    @Override
    public byte @Nullable [] next() {
        return null;
    }

    @Override
    public boolean mayWait() {
        return true;
    }

    @Override
    public void close() throws IOException {
        session.transaction().close();
    }
}
