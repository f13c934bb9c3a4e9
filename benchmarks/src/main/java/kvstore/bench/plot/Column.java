package kvstore.bench.plot;

import java.util.List;
import java.util.Locale;

/**
 * One metric for all contenders.
 *
 * @param values one value per contender; NaN if it was not measured
 */
public record Column(String title, List<Double> values) {
    public Column {
        values = List.copyOf(values);
    }

    /** Returns a row's value as a fraction of the column's maximum. */
    double share(int row) {
        double most = values.stream()
                .mapToDouble(Double::doubleValue)
                .filter(Double::isFinite)
                .max()
                .orElse(0);
        return most == 0 || values.get(row).isNaN() ? 0 : values.get(row) / most;
    }

    /** Formats a row's value compactly: {@code 1.21M}, {@code 84k}, {@code 23.4}. */
    String cell(int row) {
        double value = values.get(row);
        if (Double.isNaN(value)) {
            return "–";
        }
        if (value >= 1e6) {
            return String.format(Locale.ROOT, "%.2fM", value / 1e6);
        }
        if (value >= 1e3) {
            return String.format(Locale.ROOT, value >= 1e4 ? "%.0fk" : "%.1fk", value / 1e3);
        }
        return String.format(Locale.ROOT, value >= 100 ? "%.0f" : "%.1f", value);
    }
}
