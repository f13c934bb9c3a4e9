package kvstore.bench.report;

import java.util.Locale;
import java.util.OptionalDouble;

/** Formats numbers for reports, with about three significant digits. Absent values become empty strings. */
public final class Numbers {
    private Numbers() {}

    /** Formats a rate, such as {@code 84.8k} or {@code 1.61M}. */
    public static String rate(OptionalDouble rate) {
        if (rate.isEmpty()) {
            return "";
        }
        double value = rate.getAsDouble();
        if (value >= 1e6) {
            return String.format(Locale.ROOT, "%.2fM", value / 1e6);
        }
        if (value >= 1e3) {
            return String.format(Locale.ROOT, value >= 1e5 ? "%.0fk" : "%.1fk", value / 1e3);
        }
        return plain(rate);
    }

    public static String plain(OptionalDouble number) {
        return number.isEmpty() ? "" : plain(number.getAsDouble());
    }

    /** Formats a number multiplied by a unit conversion factor. */
    public static String plain(OptionalDouble number, double factor) {
        return number.isEmpty() ? "" : plain(number.getAsDouble() * factor);
    }

    /** Formats a number, such as {@code 123}, {@code 12.3} or {@code 1.23}. */
    public static String plain(double value) {
        return String.format(Locale.ROOT, value >= 100 ? "%.0f" : value >= 10 ? "%.1f" : "%.2f", value);
    }

    /** Formats a sample's median as {@link #rate} does, followed by its spread if it has several values. */
    public static String withSpread(Sample sample) {
        String spread =
                sample.size() > 1 ? " ±" + Math.round(100 * sample.spread().orElse(0)) + "%" : "";
        return rate(sample.median()) + spread;
    }

    public static String ratio(OptionalDouble ratio) {
        return ratio.isEmpty() ? "" : String.format(Locale.ROOT, "%.2f", ratio.getAsDouble());
    }
}
