package kvstore.cli.terminal;

import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import kvstore.io.internal.OperatingSystem;
import org.jspecify.annotations.Nullable;

/**
 * The standard streams and environment variables of a command. They are injected so that tests can run commands
 * in-process.
 *
 * <p>Java can only detect whether input and output are <em>both</em> terminals. The launcher checks each stream, and
 * lists the descriptors that are terminals ({@code 0}, {@code 1}, {@code 2}) in the system property {@code
 * kv.terminals}.
 *
 * @param in standard input
 * @param out the stream for data, written through {@link Output}
 * @param err the stream for diagnostics
 * @param variables the environment variables
 * @param terminals which streams are terminals, and whether the terminal supports UTF-8
 */
public record Environment(
        InputStream in, OutputStream out, PrintStream err, Map<String, String> variables, Terminals terminals) {

    /** Which of the streams are a terminal, and whether it shows UTF-8. */
    public record Terminals(boolean in, boolean out, boolean err, boolean utf8) {
        /** No stream is a terminal. */
        public static Terminals none() {
            return new Terminals(false, false, false, true);
        }
    }

    private static final int OUTPUT_BUFFER_BYTES = 1 << 16;

    /** Returns the environment of this process. Its standard output is buffered, and must be flushed. */
    public static Environment ofProcess() {
        return new Environment(
                new StandardInput(new FileInputStream(FileDescriptor.in)),
                new BufferedOutputStream(new FileOutputStream(FileDescriptor.out), OUTPUT_BUFFER_BYTES),
                new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8),
                System.getenv(),
                terminalsOfProcess());
    }

    /** An environment variable that is set and not empty, or {@code null}. */
    public @Nullable String variable(String name) {
        String value = variables.get(name);
        return value == null || value.isEmpty() ? null : value;
    }

    /** Returns a flag's value if it was given, otherwise the variable's value, otherwise the default. */
    public String setting(@Nullable String flag, String variable, String fallback) {
        String value = flag == null ? variable(variable) : flag;
        return value == null ? fallback : value;
    }

    /** Returns whether standard output is a colour terminal and {@code NO_COLOR} is not set. */
    public boolean showsColours() {
        return terminals.out() && variable("NO_COLOR") == null && !"dumb".equals(variables.get("TERM"));
    }

    /** Returns whether lines on standard error can be erased, as progress indicators require. */
    public boolean erasesLines() {
        return terminals.err() && !"dumb".equals(variables.get("TERM"));
    }

    /** Detects the terminals. Without the launcher, Java tells only whether both input and output are terminals. */
    @SuppressWarnings("SystemConsoleNull")
    private static Terminals terminalsOfProcess() {
        String said = System.getProperty("kv.terminals");
        boolean utf8 = showsUtf8(System.getProperty("kv.locale", OperatingSystem.isWindows() ? "a code page" : ""));
        if (said == null) {
            boolean both = System.console() != null;
            return new Terminals(both, both, both, utf8);
        }
        return new Terminals(said.contains("0"), said.contains("1"), said.contains("2"), utf8);
    }

    /** An empty locale counts as UTF-8, the long-standing default of terminals. */
    static boolean showsUtf8(String locale) {
        String lower = locale.toLowerCase(Locale.ROOT);
        return lower.isEmpty() || lower.contains("utf-8") || lower.contains("utf8");
    }
}
