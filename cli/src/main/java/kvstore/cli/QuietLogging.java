package kvstore.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.logging.ConsoleHandler;
import java.util.logging.Formatter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import kvstore.base.Reasons;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.Failures;
import kvstore.net.Audit;

/**
 * Logging configuration, set as {@code java.util.logging.config.class}: prints warnings and errors to standard error.
 * It is instantiated on first use of logging, so it costs nothing until then.
 */
public final class QuietLogging {
    /** Strong references: the log manager forgets an unreferenced logger and its level. */
    private static final List<Logger> SILENT = List.of(
            // Warnings about unsaved history or missing terminal capabilities, which the user cannot fix.
            Logger.getLogger("org.jline"),
            // Warns for each response that a disconnecting client has not read.
            Logger.getLogger("io.grpc.netty.shaded.io.grpc.netty.NettyServerHandler"),
            // Logs a stack trace for an unknown host, which the command already reports in one line.
            Logger.getLogger("io.grpc.internal.ManagedChannelImpl"),
            // A container without a network has no hardware address, and needs none.
            Logger.getLogger("io.grpc.netty.shaded.io.netty.util.internal.MacAddressUtil"));

    /** Ratis logs every failed message to an unreachable node. 'kv node' reports unreachable nodes itself. */
    private static final Logger RATIS = Logger.getLogger("org.apache.ratis");

    private static final Logger AUDIT = Logger.getLogger(Audit.LOGGER);

    /** Enables the Ratis log, which explains each vote. Tests keep it to diagnose failures. */
    private static final boolean WITH_RATIS = Boolean.getBoolean("kv.log.ratis");

    /** Called by the log manager. */
    public QuietLogging() {
        ConsoleHandler handler = new ConsoleHandler();
        handler.setFormatter(new WithReason());
        Logger root = Logger.getLogger("");
        root.setLevel(Level.WARNING);
        root.addHandler(handler);
        SILENT.forEach(logger -> logger.setLevel(Level.OFF));
        AUDIT.setLevel(Level.INFO);
        RATIS.setLevel(WITH_RATIS ? Level.INFO : Level.OFF);
    }

    /**
     * Formats a record as one line with its cause. Unchecked exceptions and errors indicate bugs, and get a stack
     * trace.
     */
    static final class WithReason extends Formatter {
        @Override
        public String format(LogRecord record) {
            String time = WITH_RATIS ? String.format(Locale.ROOT, "%tT.%<tL ", record.getMillis()) : "";
            if (Audit.LOGGER.equals(record.getLoggerName())) {
                time = record.getInstant().truncatedTo(ChronoUnit.SECONDS) + " ";
            }
            String message = Escaping.visible(Reasons.withoutClassNames(formatMessage(record)));
            Throwable cause = record.getThrown();
            if (cause instanceof RuntimeException || cause instanceof Error) {
                StringWriter trace = new StringWriter();
                cause.printStackTrace(new PrintWriter(trace, true));
                message += trace.toString()
                        .lines()
                        .map(line -> System.lineSeparator() + "  " + Escaping.visible(line.strip()))
                        .collect(Collectors.joining());
            } else if (cause != null) {
                message += ": " + Failures.message(cause);
            }
            return (Boolean.getBoolean(JsonLog.PROPERTY) ? JsonLog.line(record, message) : "kv: " + time + message)
                    + System.lineSeparator();
        }
    }
}
