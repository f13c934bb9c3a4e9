package kvstore.net.client;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kvstore.StoreStats;
import kvstore.StoreStats.Stat;

/** Aggregates the statistics of several servers or shards. */
public final class AddedStats {
    private static final List<String> FIRST = List.of("memtable_size", "num_sstables");

    private AddedStats() {}

    /** Sums sizes and counts. For non-additive statistics, such as percentages, takes the maximum. */
    public static StoreStats of(List<StoreStats> all) {
        Map<String, Stat> sums = new LinkedHashMap<>();
        for (StoreStats stats : all) {
            for (Stat stat : stats.all()) {
                sums.merge(stat.name(), stat, AddedStats::merged);
            }
        }
        StoreStats added = StoreStats.of(value(sums, FIRST.get(0)), value(sums, FIRST.get(1)));
        for (Stat stat : sums.values()) {
            if (!FIRST.contains(stat.name())) {
                added = added.with(stat.name(), stat.value(), stat.unit());
            }
        }
        return added;
    }

    /** Other servers send units as text, so the unit strings tested here are part of the protocol. */
    private static Stat merged(Stat one, Stat other) {
        boolean addsUp = !one.unit().startsWith("percent")
                && !one.unit().startsWith("(")
                && !one.unit().endsWith("at most");
        return new Stat(
                one.name(), addsUp ? one.value() + other.value() : Math.max(one.value(), other.value()), one.unit());
    }

    private static long value(Map<String, Stat> sums, String name) {
        Stat stat = sums.get(name);
        return stat == null ? 0 : stat.value();
    }
}
