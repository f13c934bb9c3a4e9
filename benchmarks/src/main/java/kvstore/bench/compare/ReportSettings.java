package kvstore.bench.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import kvstore.bench.compare.ComparisonResult.Entrant;
import kvstore.bench.workload.Keys;
import kvstore.bench.workload.Workload;

/** Describes the settings of a comparison. Every report begins with them. */
final class ReportSettings {
    private ReportSettings() {}

    /** Returns one line per topic. Settings that no contender uses are omitted. */
    static List<String> of(ComparisonResult outcome) {
        List<String> lines = new ArrayList<>(List.of(load(outcome.load(), outcome.runs())));
        if (outcome.load().hasSeveralSizes()) {
            lines.add("trends also use stores of "
                    + ReportLabels.sizes(outcome.load().smallerSizes()));
        }
        List<Entrant> local = outcome.contenders().stream()
                .filter(entrant -> !entrant.remote())
                .toList();
        if (!local.isEmpty()) {
            lines.add(durability(local, outcome.load()));
            lines.add("file system " + outcome.machine().fileSystem() + javaOptions(outcome, local.get(0)));
        }
        List<Entrant> flushing =
                local.stream().filter(entrant -> entrant.week() >= 2).toList();
        shared(flushing, "memtable", entrant -> size(entrant.memtableBytes())).forEach(lines::add);
        List<Entrant> tuned = local.stream()
                .filter(entrant -> entrant.week() >= 3 && !entrant.isSimple())
                .toList();
        List<String> tables = Stream.of(
                        shared(tuned, "cache", entrant -> size(entrant.cacheBytes())),
                        shared(tuned, "compaction", Entrant::compaction),
                        shared(tuned, "compression", Entrant::compression),
                        shared(tuned, "filter", entrant -> entrant.filterBitsPerKey() + " bits"))
                .flatMap(Function.identity())
                .toList();
        if (!tables.isEmpty()) {
            lines.add(ReportLabels.list(
                            tuned.stream().map(Entrant::plainName).distinct().toList()) + ": "
                    + String.join(", ", tables));
        }
        outcome.contenders().stream()
                .filter(Entrant::remote)
                .forEach(entrant -> lines.add(entrant.name() + ": its server's settings, including durability"));
        return lines;
    }

    private static String load(LoadSettings load, int runs) {
        return String.format(
                Locale.ROOT,
                "%,d keys of %d bytes, values of %,d%s, %s%s; %s",
                load.entries(),
                Keys.BYTES,
                load.valueBytes(),
                load.compressiblePercent() == 0 ? "" : " (" + load.compressiblePercent() + " % compressible)",
                ReportLabels.counted(load.threads(), "thread", "threads"),
                load.keys() == KeyChoice.USUAL ? "" : ", " + load.keys().name().toLowerCase(Locale.ROOT) + " keys",
                ReportLabels.counted(runs, "run", "runs"));
    }

    private static String javaOptions(ComparisonResult outcome, Entrant entrant) {
        List<String> options = outcome.runsOf(entrant.name()).stream()
                .limit(1)
                .flatMap(run -> run.found().javaArguments().stream())
                .filter(Comparison::isTuningOption)
                .toList();
        return options.isEmpty() ? "" : "; Java options " + String.join(" ", options);
    }

    private static String durability(List<Entrant> local, LoadSettings load) {
        String mode = local.get(0).durability();
        if (mode.equals("sync") || load.workloads().equals(List.of(Workload.FILLSYNC))) {
            return "durability sync: every write waits for an fsync";
        }
        boolean simpleSyncs = mode.equals("interval") && local.stream().anyMatch(Entrant::isSimple);
        return "durability " + mode + ": writes do not wait for an fsync"
                + (load.workloads().contains(Workload.FILLSYNC) ? ", except in fillsync" : "")
                + (simpleSyncs ? "; the simple engines lack this mode, and fsync every write" : "");
    }

    /** Describes a setting of those contenders whose names do not already show it. */
    private static Stream<String> shared(List<Entrant> entrants, String setting, Function<Entrant, String> value) {
        return entrants.stream()
                .filter(entrant -> !entrant.name().contains(":" + setting + "="))
                .map(entrant -> setting + " " + value.apply(entrant))
                .distinct();
    }

    private static String size(long bytes) {
        if (bytes % (1 << 20) == 0) {
            return (bytes >> 20) + "MiB";
        }
        return bytes % (1 << 10) == 0 ? (bytes >> 10) + "KiB" : bytes + "B";
    }
}
