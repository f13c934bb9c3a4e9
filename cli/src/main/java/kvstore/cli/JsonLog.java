package kvstore.cli;

import com.google.gson.JsonObject;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import kvstore.net.Audit;

/** Formats log records as JSON Lines, for log collectors. */
public final class JsonLog {
    /** The system property that enables JSON logging. */
    public static final String PROPERTY = "kv.log.json";

    /** Field names for the parameters of an {@link Audit} record. */
    private static final List<String> OF_AUDIT = List.of("who", "from", "what", "result");

    private JsonLog() {}

    public static String line(Level level, String message) {
        return object(Instant.now(), level, message).toString();
    }

    public static String line(LogRecord record, String message) {
        JsonObject object = object(record.getInstant(), record.getLevel(), message);
        if (Audit.LOGGER.equals(record.getLoggerName())) {
            for (int i = 0; i < OF_AUDIT.size(); i++) {
                object.addProperty(OF_AUDIT.get(i), String.valueOf(record.getParameters()[i]));
            }
        }
        return object.toString();
    }

    private static JsonObject object(Instant time, Level level, String message) {
        JsonObject object = new JsonObject();
        object.addProperty("time", time.truncatedTo(ChronoUnit.MILLIS).toString());
        object.addProperty(
                "level", level.equals(Level.SEVERE) ? "error" : level.getName().toLowerCase(Locale.ROOT));
        object.addProperty("message", message);
        return object;
    }
}
