package kvstore;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Statistics of a store at one moment, in a stable order: {@code memtable_size} (bytes), {@code num_sstables}, and then
 * those of the engine. A statistic that is not measured is absent. Immutable.
 */
public final class StoreStats {
    /** A statistic with its name, value and unit, such as {@code bytes}. */
    public record Stat(String name, long value, String unit) {}

    private final List<Stat> stats;

    private StoreStats(List<Stat> stats) {
        this.stats = List.copyOf(stats);
    }

    public static StoreStats of(long memtableSizeBytes, long numSstables) {
        return new StoreStats(List.of(
                new Stat("memtable_size", memtableSizeBytes, "bytes"), new Stat("num_sstables", numSstables, "files")));
    }

    /** Returns no statistics, for a store that does not know its memtables and tables. */
    public static StoreStats none() {
        return new StoreStats(List.of());
    }

    /** Returns a copy with one more statistic appended. */
    public StoreStats with(String name, long value, String unit) {
        List<Stat> more = new ArrayList<>(stats);
        more.add(new Stat(name, value, unit));
        return new StoreStats(more);
    }

    public List<Stat> all() {
        return stats;
    }

    /** Returns the value of a statistic, or empty if this engine does not report it. */
    public OptionalLong value(String name) {
        return stats.stream()
                .filter(stat -> stat.name().equals(name))
                .mapToLong(Stat::value)
                .findFirst();
    }

    @Override
    public String toString() {
        return stats.toString();
    }
}
