package kvstore.admin.doctor;

import java.io.IOException;
import java.util.List;
import kvstore.cli.launch.Launcher;
import kvstore.cli.terminal.Environment;
import kvstore.io.internal.OperatingSystem;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;

/**
 * Checks the terminal's capabilities and the handling of non-ASCII characters.
 *
 * @param type the value of {@code TERM}
 * @param columns the width; 0 if there is no terminal or the width is unknown
 * @param encoding the encoding that the JVM uses for arguments and file names
 */
record TerminalCheck(Environment environment, String type, int columns, String encoding) {
    private static final int COLUMNS = 80;

    static TerminalCheck look(Environment environment) throws IOException {
        String type = environment.variable("TERM");
        return new TerminalCheck(
                environment,
                type == null ? "" : type,
                environment.terminals().out() ? width() : 0,
                System.getProperty("sun.jnu.encoding", "?"));
    }

    private static int width() throws IOException {
        try (Terminal terminal = TerminalBuilder.builder().system(true).build()) {
            return terminal.getSize().getColumns();
        }
    }

    List<Finding> findings() {
        return List.of(terminal(), letters());
    }

    private Finding terminal() {
        if (!environment.terminals().out()) {
            return Finding.fine("terminal", "none: the output goes to a pipe or a file, byte for byte");
        }
        String found = "TERM=" + type + ", " + (columns == 0 ? "of unknown width" : columns + " columns") + ", "
                + (environment.showsColours() ? "with colours" : "without colours");
        if (columns > 0 && columns < COLUMNS) {
            return Finding.note("terminal", found, "make it " + COLUMNS + " columns wide, as wide as the tables")
                    .with("columns", columns);
        }
        if (type.isEmpty() || type.equals("dumb")) {
            return Finding.note(
                            "terminal",
                            found + ": lines cannot be edited while you type",
                            "if the terminal supports editing, run: export TERM=xterm-256color")
                    .with("columns", columns);
        }
        return Finding.fine("terminal", found).with("columns", columns);
    }

    private Finding letters() {
        if (OperatingSystem.isWindows()) {
            return System.getProperty("kv.stamp") == null
                    ? Finding.note(
                            "letters",
                            "arguments with characters outside " + encoding + " are refused",
                            "start it with kv.cmd")
                    : Finding.fine("letters", "kv.cmd preserves all characters");
        }
        if (!encoding.equalsIgnoreCase("UTF-8")) {
            return Finding.warning(
                    "letters",
                    "Java reads arguments as " + encoding
                            + ", and replaces all other characters with question marks:"
                            + " two keys may become the same",
                    "start it with " + Launcher.command() + ", or with LC_ALL=C.UTF-8");
        }
        if (!environment.terminals().utf8()) {
            return Finding.note(
                    "letters",
                    "arguments are read as UTF-8, but the terminal's locale is not UTF-8: words replace emoji",
                    "export LC_ALL=C.UTF-8, if the terminal shows UTF-8");
        }
        return Finding.fine("letters", "UTF-8");
    }
}
