package kvstore.cli.shell;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import kvstore.KeyValueStore;
import kvstore.cli.command.Confirmation;
import kvstore.cli.store.StopRequest;
import kvstore.cli.terminal.Environment;
import kvstore.io.RealDisk;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReader.Option;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jline.utils.Signals;
import org.jspecify.annotations.Nullable;

/** Interactive line input with editing, history and completion, based on JLine. */
public final class LineEditor implements LineSource {
    private static final int HISTORY_LINES = 2000;

    private static final Size ASSUMED_SIZE = Size.of(80, 24);

    private static final String INTERRUPT = Terminal.Signal.INT.name();

    /** The conventional exit status of a process killed by SIGINT. */
    private static final int KILLED_BY_INTERRUPT = 130;

    private final Terminal terminal;
    private final LineReader reader;
    private final boolean interruptEnds;
    private final StopRequest stop;
    private final Runnable release;
    private final Queue<String> pasted = new ArrayDeque<>();
    private String prompt = PROMPT;

    /**
     * Installs the handler for Ctrl-C once, for all commands. While a line is read, JLine has its own handler, and
     * restores this one before the line runs.
     *
     * @param release called when the terminal is closed
     */
    LineEditor(Terminal terminal, LineReader reader, boolean interruptEnds, StopRequest stop, Runnable release) {
        this.terminal = terminal;
        this.reader = reader;
        this.interruptEnds = interruptEnds;
        this.stop = stop;
        this.release = release;
        SuspendKey.bind(reader);
        if (!interruptEnds) {
            terminal.handle(Terminal.Signal.INT, signal -> interrupt(stop));
        }
    }

    /** A second Ctrl-C ends the process, in case the command does not react to the first one. */
    private static void interrupt(StopRequest stop) {
        if (stop.isAsked()) {
            Runtime.getRuntime().halt(KILLED_BY_INTERRUPT);
        }
        stop.ask();
    }

    /**
     * Opens the editor on the system terminal.
     *
     * @param store the store whose keys are offered for completion
     * @param stop receives Ctrl-C while a line runs
     */
    public static LineEditor open(Environment environment, KeyValueStore store, StopRequest stop) throws IOException {
        // Whenever JLine replaces its handler, it briefly restores the previous one. If that were the default handler,
        // Ctrl-C at that moment would terminate the process.
        Object found = Signals.register(INTERRUPT, () -> interrupt(stop));
        Terminal terminal = terminal();
        LineReaderBuilder builder = builder(terminal)
                .completer(new VerbAndKeyCompleter(store))
                .option(Option.HISTORY_REDUCE_BLANKS, false)
                .option(Option.CASE_INSENSITIVE, true)
                .variable(LineReader.HISTORY_SIZE, HISTORY_LINES)
                .variable(LineReader.HISTORY_FILE_SIZE, HISTORY_LINES);
        historyFile(environment).ifPresent(file -> builder.variable(LineReader.HISTORY_FILE, file));
        LineReader reader = builder.build();
        TabKey.bind(reader);
        return new LineEditor(terminal, reader, false, stop, () -> Signals.unregister(INTERRUPT, found));
    }

    /** Opens an editor for answering questions: no completion, no history, and Ctrl-C ends the input. */
    public static LineEditor forAnswers() throws IOException {
        Terminal terminal = terminal();
        LineReaderBuilder builder = builder(terminal).variable(LineReader.DISABLE_HISTORY, true);
        return new LineEditor(terminal, builder.build(), true, new StopRequest(), () -> {});
    }

    private static Terminal terminal() throws IOException {
        Terminal terminal = TerminalBuilder.builder()
                .system(true)
                .encoding(StandardCharsets.UTF_8)
                .build();
        if (terminal.getSize().getColumns() <= 0) {
            terminal.setSize(ASSUMED_SIZE); // some pseudo-terminals report no size, and nothing would be drawn
        }
        return terminal;
    }

    private static LineReaderBuilder builder(Terminal terminal) {
        return LineReaderBuilder.builder()
                .terminal(terminal)
                .appName("kv")
                .parser(new VerbatimParser())
                .option(Option.DISABLE_EVENT_EXPANSION, true); // ! and \ are literal in a value
    }

    /**
     * Returns the next line; pasted text is split into lines. At the prompt, Ctrl-D ends the input, and Ctrl-C discards
     * the line or ends the input. While a line runs, Ctrl-C cancels the command and discards the remaining pasted
     * lines.
     */
    @Override
    public byte @Nullable [] next() throws IOException {
        if (stop.isAsked()) {
            pasted.clear();
        }
        while (pasted.isEmpty()) {
            stop.forget();
            try {
                pasted.addAll(List.of(reader.readLine(prompt).split("\n", -1)));
            } catch (UserInterruptException e) {
                pasted.clear();
                if (interruptEnds) {
                    return null;
                }
            } catch (EndOfFileException e) {
                return null;
            }
        }
        stop.forget(); // Ctrl-C at the prompt must not cancel the next command
        return pasted.remove().getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void setPrompt(String prompt) {
        this.prompt = prompt;
    }

    @Override
    public boolean hasPastedLines() {
        return !pasted.isEmpty();
    }

    /** Reads the response from the keyboard, not from pasted lines. Any response but yes also discards those lines. */
    @Override
    public boolean confirm() {
        boolean confirmed;
        reader.setVariable(LineReader.DISABLE_HISTORY, true);
        try {
            confirmed = Confirmation.isYes(reader.readLine(Confirmation.QUESTION));
        } catch (UserInterruptException | EndOfFileException e) {
            confirmed = false;
        } finally {
            reader.setVariable(LineReader.DISABLE_HISTORY, false);
        }
        if (!confirmed) {
            pasted.clear();
        }
        return confirmed;
    }

    @Override
    public boolean mayWait() {
        return true;
    }

    @Override
    public ScanPage page() {
        Size size = terminal.getSize();
        return ScanPage.ofScreen(size.getRows(), size.getColumns());
    }

    @Override
    public void close() throws IOException {
        terminal.close();
        release.run();
    }

    /**
     * Returns the history file, in an owner-only directory because it contains values. Empty without a home directory.
     */
    private static Optional<Path> historyFile(Environment environment) {
        String state = environment.variable("XDG_STATE_HOME");
        String home = environment.variable("HOME");
        if (state == null && home == null) {
            return Optional.empty();
        }
        Path directory = (state == null ? Path.of(home, ".local", "state") : Path.of(state)).resolve("kv");
        try {
            RealDisk.instance().createDirectories(directory);
        } catch (IOException e) {
            return Optional.empty(); // the shell must start even with a read-only home
        }
        return Optional.of(directory.resolve("history"));
    }
}
