package kvstore.linearizable;

import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One call in a concurrent history. In a correct store it takes effect atomically between its invocation and its
 * response.
 *
 * @param thread the calling thread
 * @param call the operation's display name, such as {@code put} or {@code scan}
 * @param kind the type of operation
 * @param entries the entries written or observed; a {@code null} value is a deletion or an absent key
 * @param expected for {@link Kind#SWAP}, the previous values; otherwise empty
 * @param called the invocation time, on a clock shared by all threads
 * @param returned the response time, or {@link #NEVER}
 */
public record Event(
        int thread,
        String call,
        Kind kind,
        Map<String, @Nullable String> entries,
        Map<String, @Nullable String> expected,
        long called,
        long returned) {
    /**
     * The response time of a write or swap with an unknown outcome, which may take effect at any later time or never.
     */
    public static final long NEVER = Long.MAX_VALUE;

    private static final int SHOWN_LENGTH = 24;

    /** The effect of a call on its entries. */
    public enum Kind {
        /** Writes all entries atomically. */
        WRITE,
        /** Reads all entries atomically. */
        READ,
        /** A successful compare-and-set: the expected values matched, and all entries were written atomically. */
        SWAP,
        /** A failed compare-and-set: the stored values differed from these entries, and nothing changed. */
        REFUSED;

        boolean changes() {
            return this == WRITE || this == SWAP;
        }
    }

    public Event {
        if (returned < called) {
            throw new IllegalArgumentException("ends before it begins: called=" + called + " returned=" + returned);
        }
        entries = Collections.unmodifiableMap(new TreeMap<>(entries));
        expected = Collections.unmodifiableMap(new TreeMap<>(expected));
        if (!expected.keySet().equals(kind == Kind.SWAP ? entries.keySet() : Set.of())) {
            throw new IllegalArgumentException(
                    "a swap expects a value of each key that it sets: kind=" + kind + " expected=" + expected);
        }
    }

    /** Creates an event without expected values. */
    public Event(
            int thread, String call, Kind kind, Map<String, @Nullable String> entries, long called, long returned) {
        this(thread, call, kind, entries, Map.of(), called, returned);
    }

    /** Returns the projection of this call onto one key. */
    Event of(String key) {
        return new Event(thread, call, kind, only(key, entries), only(key, expected), called, returned);
    }

    private static Map<String, @Nullable String> only(String key, Map<String, @Nullable String> entries) {
        Map<String, @Nullable String> entry = new TreeMap<>(entries);
        entry.keySet().retainAll(Set.of(key));
        return entry;
    }

    /** Returns whether this call's result could depend on the key having had this value. */
    boolean dependsOn(String key, @Nullable String value) {
        return switch (kind) {
            case WRITE -> false;
            case READ -> entries.containsKey(key) && Objects.equals(entries.get(key), value);
            case SWAP -> expected.containsKey(key) && Objects.equals(expected.get(key), value);
            case REFUSED -> entries.containsKey(key) && !Objects.equals(entries.get(key), value);
        };
    }

    boolean isOptional() {
        return returned == NEVER;
    }

    /** Describes the call, such as {@code put k1=7}, with long values shortened. */
    String describe() {
        return switch (kind) {
            case WRITE -> call + " " + shown(entries);
            case READ -> call + " saw " + shown(entries);
            case SWAP -> call + " " + shown(entries) + " in place of " + shown(expected);
            case REFUSED -> call + " did not see " + shown(entries);
        };
    }

    private static String shown(Map<String, @Nullable String> entries) {
        return entries.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + shown(entry.getValue()))
                .collect(Collectors.joining(" "));
    }

    private static String shown(@Nullable String value) {
        if (value == null) {
            return "none";
        }
        int end = value.indexOf(':') < 0 ? value.length() : value.indexOf(':');
        return value.substring(0, Math.min(end, SHOWN_LENGTH));
    }
}
