package kvstore.net.link;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.helpers.MessageFormatter;

/** Rate-limited warnings about limits that clients have reached: each kind at most once a minute. Thread-safe. */
public final class LimitLog {
    private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Consumer<String> warnings;
    private final LongSupplier nanoTime;
    private final Map<String, Long> loggedNanos = new ConcurrentHashMap<>();

    public LimitLog(Consumer<String> warnings) {
        this(warnings, System::nanoTime);
    }

    LimitLog(Consumer<String> warnings, LongSupplier nanoTime) {
        this.warnings = warnings;
        this.nanoTime = nanoTime;
    }

    /**
     * Logs a warning unless one of its kind is recent, and returns whether it was logged.
     *
     * @param pattern a constant with SLF4J's placeholders, which identifies the kind
     */
    public boolean warn(String pattern, @Nullable Object... arguments) {
        long now = nanoTime.getAsLong();
        Long last = loggedNanos.putIfAbsent(pattern, now);
        boolean isDue = last == null || (now - last >= INTERVAL_NANOS && loggedNanos.replace(pattern, last, now));
        if (isDue) {
            warnings.accept(MessageFormatter.basicArrayFormat(pattern, arguments));
        }
        return isDue;
    }
}
