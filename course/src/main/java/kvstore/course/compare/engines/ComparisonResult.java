package kvstore.course.compare.engines;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import kvstore.StoreOptions;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.report.Sample;
import org.HdrHistogram.Histogram;

/**
 * The complete results of a comparison. This record defines the JSON output.
 *
 * @param command the command line as typed
 * @param javaOptions the options that tuned the contenders' JVMs
 * @param done the successful runs of all contenders
 * @param failures one line per failed contender
 * @param counts for each local contender and size
 * @param storedMegabytes the result of the {@link HeapProbe}, by contender
 * @param wrongInWarmUp the number of wrong results, by contender
 * @param otherLoad the fraction of all processors that other programs used meanwhile; 0 if it is unknown
 */
public record ComparisonResult(
        String command,
        LoadSettings load,
        MachineInfo machine,
        List<String> javaOptions,
        List<Entrant> contenders,
        int runs,
        List<Run> done,
        List<String> failures,
        List<Counts> counts,
        Map<String, Integer> storedMegabytes,
        Map<String, Long> wrongInWarmUp,
        double otherLoad) {
    /**
     * A contender and its settings.
     *
     * @param name a label such as {@code my-week2} or {@code leveled:filter=0}
     * @param code the name without settings, such as {@code my-week2}
     * @param settings all that the store has, in the words of the command line
     * @param remote whether the store runs in a server, which ignores these settings
     */
    record Entrant(
            String name,
            String code,
            Map<String, String> settings,
            String engine,
            int week,
            boolean remote,
            String durability,
            long memtableBytes,
            long cacheBytes,
            String compaction,
            String compression,
            int filterBitsPerKey) {
        /** Begins the name of a contender of an earlier comparison. */
        static final String EARLIER = "before:";

        private static final int WEEK_OF_SERVERS = 4;

        static Entrant of(Contender contender) {
            StoreOptions options = contender.options();
            Target target = contender.target();
            return new Entrant(
                    contender.name(),
                    target.label(),
                    target instanceof Target.Local local ? local.settings(options) : Map.of(),
                    target instanceof Target.Engine own ? own.engine().name() : target.label(),
                    target instanceof Target.Local local ? local.engine().week() : WEEK_OF_SERVERS,
                    !contender.isLocal(),
                    options.durability().name().toLowerCase(Locale.ROOT),
                    options.memtableBytes(),
                    options.blockCacheBytes(),
                    options.compaction().name().toLowerCase(Locale.ROOT),
                    options.tables().compression().name().toLowerCase(Locale.ROOT),
                    options.tables().filterBitsPerKey());
        }

        boolean isEarlier() {
            return name.startsWith(EARLIER);
        }

        boolean isPeer() {
            return engine.equals(Target.RocksDb.NAME);
        }

        boolean isOwnDesign() {
            return !remote && engine.startsWith("own-");
        }

        boolean isLearners() {
            return isOwnDesign() || (!remote && code.startsWith("my-"));
        }

        boolean isSimple() {
            return isOwnDesign() || (!remote && engine.startsWith("simple-"));
        }

        /** Returns the most tables that a get may search, or NaN if the statistics do not report it. */
        double readAmplification(Map<String, Long> stats) {
            // Before week 3 there are no levels, so a get may search every table.
            Long tables = stats.get(week < 3 ? "num_sstables" : "read_amplification");
            return tables == null ? Double.NaN : tables;
        }
    }

    /**
     * The results of one contender in one run.
     *
     * @param smaller the results at the smaller sizes, in ascending order
     * @param longestPutMillis the result of {@link Probe#BURST}, or -1
     */
    record Run(
            String contender,
            int run,
            ProcessResults found,
            RecoveryResult recovered,
            List<Run> smaller,
            double longestPutMillis) {
        long wrong() {
            return found.wrong()
                    + recovered.wrong()
                    + smaller.stream().mapToLong(Run::wrong).sum();
        }

        /** Returns the results at the size with this index. */
        Run at(int size) {
            return size < smaller.size() ? smaller.get(size) : this;
        }

        Optional<WorkloadResult> phase(String metric) {
            return found.phases().stream()
                    .filter(phase -> phase.figure().equals(metric))
                    .findFirst();
        }
    }

    /** Whether every contender was measured in every run. */
    public boolean complete() {
        return failures.isEmpty();
    }

    /** Returns these results, marked as incomplete. The contenders' own failures may be due to the same signal. */
    public ComparisonResult interrupted() {
        return new ComparisonResult(
                command,
                load,
                machine,
                javaOptions,
                contenders,
                runs,
                done,
                List.of("interrupted after " + ReportLabels.counted(runs, "run", "runs")),
                counts,
                storedMegabytes,
                wrongInWarmUp,
                otherLoad);
    }

    /** Whether every contender returned only correct results. */
    public boolean correct() {
        return contenders.stream().allMatch(entrant -> wrong(entrant.name()).isEmpty());
    }

    /** Returns a contender's numbers of wrong results, by the place where they occurred. */
    Map<String, Long> wrong(String name) {
        Map<String, Long> wrong = new LinkedHashMap<>();
        for (Run run : runsOf(name)) {
            for (int size = 0; size <= run.smaller().size(); size++) {
                run.at(size).found().phases().forEach(phase -> wrong.merge(phase.figure(), phase.wrong(), Long::sum));
                wrong.merge(
                        "the store recovered after a kill",
                        run.at(size).recovered().wrong(),
                        Long::sum);
            }
        }
        wrong.put("the warm-up", wrongInWarmUp.getOrDefault(name, 0L));
        counts.stream()
                .filter(counted -> counted.contender().equals(name))
                .forEach(counted -> wrong.merge("the warm-up", counted.wrong(), Long::sum));
        wrong.values().removeIf(count -> count == 0);
        return wrong;
    }

    /** Returns the names of the contenders that have results, in the order given. */
    List<String> names() {
        return contenders.stream()
                .map(Entrant::name)
                .filter(name -> done.stream().anyMatch(run -> run.contender().equals(name)))
                .toList();
    }

    /** Returns the names of the contenders that have completed their warm-up. */
    List<String> prepared() {
        return contenders.stream()
                .map(Entrant::name)
                .filter(wrongInWarmUp::containsKey)
                .toList();
    }

    /** Returns the index of the largest size. */
    int largest() {
        return load.sizes().size() - 1;
    }

    Entrant entrant(String name) {
        return contenders.stream()
                .filter(entrant -> entrant.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the names of the phases (workloads or parts of them), in execution order. */
    List<String> metrics() {
        return done.isEmpty()
                ? List.of()
                : done.get(0).found().phases().stream()
                        .map(WorkloadResult::figure)
                        .toList();
    }

    List<Run> runsOf(String contender) {
        return done.stream().filter(run -> run.contender().equals(contender)).toList();
    }

    List<WorkloadResult> phases(String contender, String metric) {
        return runsOf(contender).stream()
                .flatMap(run -> run.phase(metric).stream())
                .toList();
    }

    Sample rate(String contender, String metric) {
        return Sample.of(phases(contender, metric), WorkloadResult::perSecond);
    }

    /** Returns the median heap allocation per operation, in bytes. */
    double allocated(String contender, String metric) {
        return Sample.median(phases(contender, metric), WorkloadResult::allocated);
    }

    /** Returns the latency histogram of all runs combined, in nanoseconds. */
    Histogram nanos(String contender, String metric) {
        Histogram all = new Histogram(3);
        phases(contender, metric).forEach(phase -> all.add(phase.nanos()));
        return all;
    }

    /** Returns the phase of the run with the (lower) median throughput, for reports that can show only one run. */
    WorkloadResult typical(String contender, String metric) {
        List<WorkloadResult> sorted = phases(contender, metric).stream()
                .sorted(java.util.Comparator.comparingDouble(WorkloadResult::perSecond))
                .toList();
        return sorted.get((sorted.size() - 1) / 2);
    }
}
