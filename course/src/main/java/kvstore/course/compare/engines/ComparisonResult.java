package kvstore.course.compare.engines;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleBiFunction;
import kvstore.StoreOptions;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.report.Sample;
import org.HdrHistogram.Histogram;

/**
 * The complete results of a comparison. This record defines the JSON output.
 *
 * @param command the command line as typed
 * @param done the successful runs of all contenders
 * @param failures one line per failed contender
 * @param counts for each local contender and size
 * @param wrongInWarmUp the number of wrong results, by contender
 * @param otherLoad the fraction of all processors that other programs used meanwhile; 0 if it is unknown
 */
public record ComparisonResult(
        String command,
        LoadSettings load,
        MachineInfo machine,
        List<Entrant> contenders,
        int runs,
        List<Run> done,
        List<String> failures,
        List<Counts> counts,
        Map<String, Long> wrongInWarmUp,
        double otherLoad) {
    /**
     * A contender and its settings.
     *
     * @param name a label such as {@code my-week2} or {@code leveled:filter=0}
     * @param remote whether the store runs in a server, which ignores these settings
     */
    record Entrant(
            String name,
            String engine,
            int week,
            boolean remote,
            String durability,
            long memtableBytes,
            long cacheBytes,
            String compaction,
            String compression,
            int filterBitsPerKey) {
        static Entrant of(Contender contender) {
            StoreOptions options = contender.options();
            return new Entrant(
                    contender.name(),
                    contender.engine().name(),
                    contender.engine().week(),
                    !contender.isFoundByName(),
                    options.durability().name().toLowerCase(Locale.ROOT),
                    options.memtableBytes(),
                    options.blockCacheBytes(),
                    options.compaction().name().toLowerCase(Locale.ROOT),
                    options.tables().compression().name().toLowerCase(Locale.ROOT),
                    options.tables().filterBitsPerKey());
        }

        /** Returns the name without the settings that follow it. */
        String plainName() {
            return name.split(":", -1)[0];
        }

        boolean isOwnDesign() {
            return !remote && engine.startsWith("own-");
        }

        boolean isLearners() {
            return isOwnDesign() || (!remote && name.startsWith("my-"));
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
     */
    record Run(String contender, int run, ProcessResults found, RecoveryResult recovered, List<Run> smaller) {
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

    /** Applies a function to two contenders' results, for each run in which both have a throughput. */
    Sample paired(
            String metric, String first, String second, ToDoubleBiFunction<WorkloadResult, WorkloadResult> value) {
        List<Double> values = new ArrayList<>();
        for (int run = 0; run < runs; run++) {
            Optional<WorkloadResult> one = measured(first, run, metric);
            Optional<WorkloadResult> other = measured(second, run, metric);
            if (one.isPresent() && other.isPresent()) {
                values.add(value.applyAsDouble(one.get(), other.get()));
            }
        }
        return Sample.of(values, Double::doubleValue);
    }

    private Optional<WorkloadResult> measured(String contender, int number, String metric) {
        return runsOf(contender).stream()
                .filter(run -> run.run() == number)
                .findFirst()
                .flatMap(run -> run.phase(metric))
                .filter(phase -> phase.perSecond() > 0);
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
