package kvstore.course.compare.engines;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import kvstore.course.compare.engines.ComparisonResult.Entrant;
import kvstore.bench.workload.KeyChoice;
import kvstore.bench.workload.Workload;

/** Describes the settings of a comparison. Every report begins with them. */
final class ReportSettings {
    private ReportSettings() {}

    /** Returns the workload, and then one phrase per topic. Settings that no contender uses are omitted. */
    static List<String> of(ComparisonResult outcome) {
        LoadSettings load = outcome.load();
        List<String> lines =
                new ArrayList<>(List.of(workload(load), ReportLabels.counted(load.threads(), "thread", "threads")));
        if (load.keys() != KeyChoice.USUAL) {
            lines.add(load.keys().name().toLowerCase(Locale.ROOT) + " keys");
        }
        List<Entrant> local = outcome.contenders().stream()
                .filter(entrant -> !entrant.remote())
                .toList();
        if (!local.isEmpty()) {
            lines.add(durability(local, outcome.load()));
            lines.add(outcome.machine().fileSystem() + javaOptions(outcome, local.get(0)));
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
            lines.add("values " + load.compressiblePercent() + " % compressible");
        }
        outcome.contenders().stream()
                .filter(Entrant::remote)
                .forEach(entrant -> lines.add(entrant.name() + ": its server's settings, including durability"));
        return lines;
    }

    private static String workload(LoadSettings load) {
        List<String> verbs = load.workloads().stream()
                .filter(workload -> workload.compareTo(Workload.FILLRANDOM) > 0)
                .map(workload -> switch (workload) {
                    case READRANDOM, READHOT, READMISSING -> "get";
                    case READSEQ -> "scan";
                    case SEEKRANDOM -> "seek";
                    case DELETERANDOM -> "delete";
                    default -> workload.id();
                })
                .distinct()
                .toList();
        return String.format(
                Locale.ROOT,
                "Workload: put %s with %,d-byte values%s",
                ReportLabels.sizes(load.sizes()),
                load.valueBytes(),
                verbs.isEmpty() ? "" : ", then " + ReportLabels.list(verbs));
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
