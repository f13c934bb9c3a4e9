package kvstore.cli.terminal;

import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses durations such as {@code 500ms}, {@code 30s}, {@code 5m}, {@code 2h} or {@code 7d}. */
public final class TimeSpan {
    private static final Pattern FORM = Pattern.compile("([0-9]{1,9})(ms|s|m|h|d)");
    private static final Map<String, Duration> UNITS = Map.of(
            "ms", Duration.ofMillis(1),
            "s", Duration.ofSeconds(1),
            "m", Duration.ofMinutes(1),
            "h", Duration.ofHours(1),
            "d", Duration.ofDays(1));

    private TimeSpan() {}

    /**
     * Parses a positive duration.
     *
     * @param option the option's name, for the error message
     */
    public static Duration parse(String option, String text) {
        Matcher parts = FORM.matcher(text);
        Duration unit = parts.matches() ? UNITS.get(parts.group(2)) : null;
        Duration time = unit == null ? Duration.ZERO : unit.multipliedBy(Long.parseLong(parts.group(1)));
        if (time.isZero()) {
            throw new IllegalArgumentException(
                    option + " takes a time such as 500ms, 30s, 5m, 2h or 7d, not '" + text + "'");
        }
        return time;
    }

    /** Formats a positive duration in the largest unit that divides it, so that {@link #parse} accepts the result. */
    public static String format(Duration time) {
        Map.Entry<String, Duration> unit = UNITS.entrySet().stream()
                .filter(candidate -> time.toMillis() % candidate.getValue().toMillis() == 0)
                .max(Map.Entry.comparingByValue())
                .orElseThrow();
        return time.dividedBy(unit.getValue()) + unit.getKey();
    }
}
