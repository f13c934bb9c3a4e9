package kvstore.cli.shell;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import kvstore.io.internal.OperatingSystem;
import org.jline.keymap.KeyMap;
import org.jline.reader.LineReader;
import org.jline.reader.Widget;
import org.jline.reader.impl.LineReaderImpl;
import org.jline.terminal.Attributes;
import org.jline.terminal.Terminal;

/** Handles Ctrl-Z at a prompt, where JLine's raw mode keeps the terminal from sending SIGTSTP. */
final class SuspendKey {
    private SuspendKey() {}

    /** Binds the key. Call it before the first line is read, while the terminal is in its normal mode. */
    static void bind(LineReader reader) {
        if (!OperatingSystem.isWindows()) {
            Attributes normal = reader.getTerminal().getAttributes();
            Widget suspend = () -> press(reader, normal);
            Objects.requireNonNull(reader.getKeyMaps().get(LineReader.MAIN)).bind(suspend, KeyMap.ctrl('Z'));
        }
    }

    private static boolean press(LineReader reader, Attributes normal) {
        Terminal terminal = reader.getTerminal();
        setBracketedPaste(terminal, LineReaderImpl.BRACKETED_PASTE_OFF);
        terminal.setAttributes(normal);
        try {
            // Java cannot send this signal. Like the terminal, this stops the whole process group until it is resumed.
            new ProcessBuilder("/bin/sh", "-c", "kill -s TSTP 0")
                    .start()
                    .onExit()
                    .join();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot suspend the shell", e);
        } finally {
            terminal.enterRawMode(); // JLine redraws the line on SIGCONT
            setBracketedPaste(terminal, LineReaderImpl.BRACKETED_PASTE_ON);
        }
        return true;
    }

    private static void setBracketedPaste(Terminal terminal, String sequence) {
        if (!terminal.getType().startsWith(Terminal.TYPE_DUMB)) {
            terminal.writer().write(sequence);
            terminal.flush();
        }
    }
}
