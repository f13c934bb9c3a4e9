package kvstore.history;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A client request.
 *
 * @param condition the precondition, or {@code null} for none
 * @param changes the new values by key, with {@code null} for a deletion; empty for a read. Values must be unique
 *     within a history
 * @param touched the key whose TTL is to be reset, or {@code null}
 * @param timeToLiveNanos the TTL of the keys put or touched; {@link #FOR_EVER} for none
 */
public record Request(
        @Nullable KeyState condition,
        Map<String, @Nullable String> changes,
        @Nullable String touched,
        long timeToLiveNanos) {
    public static final long FOR_EVER = Long.MAX_VALUE;

    /** A read-only request. */
    public static final Request READ = new Request(null, Map.of(), null, FOR_EVER);

    public Request {
        changes = Collections.unmodifiableMap(new TreeMap<>(changes));
    }

    public static Request put(String key, String value) {
        return new Request(null, Map.of(key, value), null, FOR_EVER);
    }

    public static Request delete(String key) {
        Map<String, @Nullable String> changes = new TreeMap<>();
        changes.put(key, null);
        return new Request(null, changes, null, FOR_EVER);
    }

    public static Request touch(String key, long timeToLiveNanos) {
        return new Request(null, Map.of(), key, timeToLiveNanos);
    }

    /** Returns a copy with a precondition. */
    public Request onlyIf(KeyState needed) {
        return new Request(needed, changes, touched, timeToLiveNanos);
    }

    /** Returns a copy with a TTL. */
    public Request expiringAfter(long nanos) {
        return new Request(condition, changes, touched, nanos);
    }

    boolean deletes(String key) {
        return changes.containsKey(key) && changes.get(key) == null;
    }

    @Override
    public String toString() {
        String what = changes.entrySet().stream()
                .map(change -> change.getValue() == null
                        ? "delete " + change.getKey()
                        : "put " + change.getKey() + "=" + change.getValue())
                .collect(Collectors.joining(", "));
        if (touched != null) {
            what = "touch " + touched;
        }
        return (what.isEmpty() ? "get" : what)
                + (timeToLiveNanos == FOR_EVER ? "" : " for " + TimeUnit.NANOSECONDS.toMillis(timeToLiveNanos) + " ms")
                + (condition == null ? "" : " if " + condition);
    }
}
