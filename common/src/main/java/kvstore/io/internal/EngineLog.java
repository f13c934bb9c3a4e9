package kvstore.io.internal;

import java.lang.System.Logger.Level;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * The engines' log. Uses SLF4J if the application has a provider. Otherwise SLF4J would print a complaint and drop all
 * warnings, so they go to {@link System.Logger}.
 */
public final class EngineLog {
    private static final boolean HAS_PROVIDER = hasProvider();

    private final String name;
    private final @Nullable Logger logger;

    public EngineLog(Class<?> source) {
        this.name = source.getName();
        this.logger = HAS_PROVIDER ? LoggerFactory.getLogger(name) : null;
    }

    private static boolean hasProvider() {
        try {
            return System.getProperty("slf4j.provider") != null
                    || ServiceLoader.load(SLF4JServiceProvider.class, LoggerFactory.class.getClassLoader())
                            .iterator()
                            .hasNext();
        } catch (NoClassDefFoundError | ServiceConfigurationError e) {
            return true; // SLF4J 1.7, which has no such service, or a broken provider, which SLF4J reports
        }
    }

    public void debug(String format, @Nullable Object... arguments) {
        log(Level.DEBUG, format, arguments);
    }

    public void warn(String format, @Nullable Object... arguments) {
        log(Level.WARNING, format, arguments);
    }

    public void error(String format, @Nullable Object... arguments) {
        log(Level.ERROR, format, arguments);
    }

    /** As in SLF4J, {@code {}} stands for an argument, and a last argument may be the exception. */
    private void log(Level level, String format, @Nullable Object[] arguments) {
        if (logger == null) {
            FormattingTuple message = MessageFormatter.arrayFormat(format, arguments);
            System.getLogger(name).log(level, message.getMessage(), message.getThrowable());
            return;
        }
        switch (level) {
            case ERROR -> logger.error(format, arguments);
            case WARNING -> logger.warn(format, arguments);
            default -> logger.debug(format, arguments);
        }
    }
}
