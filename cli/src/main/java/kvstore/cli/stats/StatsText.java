package kvstore.cli.stats;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import kvstore.StoreStats;

/** Formats statistics as lines of {@code name: value}. What is not measured is a dash. */
public final class StatsText {
    /** The statistics that are always listed, although a student's own design need not report them. */
    static final List<String> MAIN = List.of("memtable_size", "num_sstables");

    private static final String NOT_MEASURED = "-";

    private StatsText() {}

    /** Returns the main statistics, without units. A store that is observed at the disk adds the cost of its I/O. */
    public static List<String> main(StoreStats stats) {
        List<String> lines = new ArrayList<>();
        MAIN.forEach(name -> lines.add(line(stats, name)));
        if (stats.value("get_files_read").isPresent()) {
            lines.addAll(List.of(
                    filesPer("get", stats),
                    filesPer("seek", stats),
                    line(stats, "bytes_written"),
                    line(stats, "fsyncs")));
        }
        return lines;
    }

    /** Returns every statistic with its unit. */
    public static List<String> all(StoreStats stats) {
        List<String> lines = new ArrayList<>();
        MAIN.stream().filter(name -> stats.value(name).isEmpty()).forEach(name -> lines.add(line(stats, name)));
        stats.all().forEach(stat -> lines.add(stat.name() + ": " + stat.value() + " " + stat.unit()));
        return lines;
    }

    private static String line(StoreStats stats, String name) {
        OptionalLong value = stats.value(name);
        return name + ": " + (value.isPresent() ? Long.toString(value.getAsLong()) : NOT_MEASURED);
    }

    private static String filesPer(String operation, StoreStats stats) {
        long count = stats.value(operation + "s").orElse(0);
        double files = stats.value(operation + "_files_read").orElse(0);
        return "files_per_" + operation + ": "
                + (count == 0 ? NOT_MEASURED : String.format(Locale.ROOT, "%.2f", files / count));
    }
}
