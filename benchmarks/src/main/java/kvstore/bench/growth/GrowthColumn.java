package kvstore.bench.growth;

import java.util.Locale;
import java.util.OptionalDouble;

/**
 * An extra table column with a statistic of this project's engines that explains changes in throughput.
 *
 * @param figure the metric's name in {@code Measurements}
 * @param beginning the prefix of the column title, followed by the store's name
 * @param factor the multiplier applied for display
 */
record GrowthColumn(String figure, String beginning, double factor) {
    /** Returns the column that accompanies a plot's throughput table. */
    static GrowthColumn beside(GrowthPlot figure) {
        return figure.name().equals("fillrandom")
                ? new GrowthColumn("tables", "tables of ", 1)
                : new GrowthColumn(figure.name() + ".hits", "blocks from the cache, %, ", 100);
    }

    String title(String store) {
        return beginning + store;
    }

    String cell(OptionalDouble value) {
        return value.isEmpty() ? "–" : String.format(Locale.ROOT, "%.0f", value.getAsDouble() * factor);
    }
}
