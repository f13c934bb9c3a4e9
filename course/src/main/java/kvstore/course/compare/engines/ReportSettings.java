package kvstore.course.compare.engines;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import kvstore.bench.workload.KeyChoice;
import kvstore.bench.workload.Workload;
import kvstore.course.compare.engines.ComparisonResult.Entrant;

/** Describes the settings of a comparison. Every report begins with them. */
final class ReportSettings {
    private static final String DURABILITY = "durability";
    private static final String MEMTABLE = "memtable";
    private static final List<String> TABLE_SETTINGS = List.of("filter", "compression", "compaction", "cache");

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
                .filter(entrant -> !entrant.remote() && !entrant.isEarlier())
                .toList();
        if (!local.isEmpty()) {
            shared(local, DURABILITY).ifPresent(mode -> lines.add(durability(mode, local)));
            lines.add(outcome.machine().fileSystem());
        }
        if (!outcome.javaOptions().isEmpty()) {
            lines.add("Java options " + String.join(" ", outcome.javaOptions()));
        }
        shared(local, MEMTABLE).ifPresent(size -> lines.add("memtable " + size));
        for (String code : local.stream()
                .filter(entrant -> entrant.week() >= 3)
                .map(Entrant::code)
                .distinct()
                .toList()) {
            List<Entrant> same = local.stream()
                    .filter(entrant -> entrant.code().equals(code))
                    .toList();
            List<String> tables = TABLE_SETTINGS.stream()
                    .flatMap(setting -> shared(same, setting).map(value -> setting + " " + value).stream())
                    .toList();
            if (!tables.isEmpty()) {
                lines.add(code + ": " + String.join(", ", tables));
            }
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
        String data = load.from().isEmpty()
                ? String.format(
                        Locale.ROOT,
                        "with %,d-byte values, %d %% compressible",
                        load.valueBytes(),
                        load.compressiblePercent())
                : "of " + load.from().getFirst().name();
        return "Put " + ReportLabels.sizes(load.sizes()) + " " + data
                + (verbs.isEmpty() ? "" : "; " + String.join(", ", verbs));
    }

    private static String durability(String mode, List<Entrant> local) {
        if (mode.equals("sync")) {
            return "durability sync: every write waits for an fsync";
        }
        boolean othersSync =
                mode.equals("interval") && local.stream().anyMatch(entrant -> entrant.isSimple() || entrant.isPeer());
        return "durability " + mode + ": a plain put waits for no fsync"
                + (othersSync ? "; the simple engines and RocksDB lack this mode, and fsync every write" : "");
    }

    /** Returns the value of a setting if all contenders agree that have it, and whose names do not already show it. */
    private static Optional<String> shared(List<Entrant> entrants, String setting) {
        List<String> values = entrants.stream()
                .filter(entrant -> !entrant.name().contains(":" + setting + "="))
                .flatMap(entrant -> Stream.ofNullable(entrant.settings().get(setting)))
                .distinct()
                .toList();
        return values.size() == 1 ? Optional.of(values.getFirst()) : Optional.empty();
    }
}
