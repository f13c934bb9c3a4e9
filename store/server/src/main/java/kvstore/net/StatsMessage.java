package kvstore.net;

import kvstore.StoreStats;
import kvstore.net.v1.Figure;
import kvstore.net.v1.Figures;

/** Converts store statistics to their protocol message. */
public final class StatsMessage {
    private StatsMessage() {}

    public static Figures of(StoreStats stats) {
        Figures.Builder metrics = Figures.newBuilder();
        for (StoreStats.Stat stat : stats.all()) {
            metrics.addFigures(Figure.newBuilder()
                    .setName(stat.name())
                    .setValue(stat.value())
                    .setUnit(stat.unit()));
        }
        return metrics.build();
    }
}
