package kvstore.course.compare.engines;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.workload.KeyChoice;
import kvstore.bench.workload.Workload;
import org.HdrHistogram.Histogram;

/** Builder of synthetic benchmark outcomes. */
final class ComparisonResults {
    static final String LONGEST_NAME = "leveled:compaction=tiered";

    private final List<ComparisonResult.Run> runs = new ArrayList<>();
    private final List<Counts> counts = new ArrayList<>();
    private final List<String> names = new ArrayList<>();
    private final Map<String, Long> after = new HashMap<>();
    private Workload workload = Workload.FILLRANDOM;
    private double load = 0.1;
    private double otherLoad;
    private double filesPerSeek;
    private double filesPerMiss;
    private boolean assertions;
    private long wrong;
    private double collectorMillis;
    private double untimedMillis;
    private String durability = "os";
    private String fileSystem = "ext4";
    private int threads = 1;

    /** Replaces the default write workload with a read workload. */
    ComparisonResults reading(Workload other) {
        workload = other;
        return this;
    }

    ComparisonResults load(double other) {
        load = other;
        return this;
    }

    ComparisonResults otherLoad(double share) {
        otherLoad = share;
        return this;
    }

    /** Sets a count of the following contenders. */
    ComparisonResults filesPerSeek(double files) {
        filesPerSeek = files;
        return this;
    }

    ComparisonResults filesPerMiss(double files) {
        filesPerMiss = files;
        return this;
    }

    ComparisonResults fileSystem(String type) {
        fileSystem = type;
        return this;
    }

    ComparisonResults threads(int count) {
        threads = count;
        return this;
    }

    ComparisonResults assertions() {
        assertions = true;
        return this;
    }

    ComparisonResults wrong(long answers) {
        wrong = answers;
        return this;
    }

    ComparisonResults durability(String mode) {
        durability = mode;
        return this;
    }

    /** Sets the garbage collection time of the following contenders. Each runs a million operations. */
    ComparisonResults collected(double millis) {
        collectorMillis = millis;
        return this;
    }

    /** Sets the time that the following contenders spend on checking results. */
    ComparisonResults untimed(double millis) {
        untimedMillis = millis;
        return this;
    }

    /** Derives the week from the name. A name that starts with {@code localhost} is a remote store. */
    private ComparisonResult.Entrant entrant(String name) {
        boolean remote = name.startsWith("localhost");
        int week = remote ? 4 : name.contains("map") ? 1 : name.contains("leveled") ? 3 : 2;
        long memtable = name.contains(":memtable=1MB") ? 1 << 20 : 4 << 20;
        return new ComparisonResult.Entrant(
                name,
                name.replaceFirst("^my-", "").replaceFirst(":.*", ""),
                week,
                remote,
                durability,
                memtable,
                8 << 20,
                "leveled",
                "lz4",
                name.contains(":filter=0") ? 0 : 10);
    }

    /** Sets a statistic that the next contender's engine reports after the workload. */
    ComparisonResults stat(String name, long value) {
        after.put(name, value);
        return this;
    }

    /** Adds a contender with one run per rate. The workload is {@code fillrandom} unless another was set. */
    ComparisonResults contender(String name, double... rates) {
        names.add(name);
        if (!entrant(name).remote()) {
            counts.add(new Counts(name, 1_000_000, 3, 0.001, 2, 0, 0, filesPerMiss, filesPerSeek, -1, -1, 0));
        }
        for (int run = 0; run < rates.length; run++) {
            runs.add(new ComparisonResult.Run(
                    name, run, found(rates[run]), new RecoveryResult(12, 0, 12, -1), List.of()));
        }
        after.clear();
        return this;
    }

    private ProcessResults found(double rate) {
        Histogram nanos = new Histogram(3);
        for (int i = 1; i <= 1_000; i++) {
            nanos.recordValue(i * 1_000L);
        }
        WorkloadResult phase = new WorkloadResult(
                workload.id(),
                1_000_000,
                0,
                1e9 / rate + untimedMillis,
                rate,
                100,
                WorkloadResult.percentiles(nanos),
                WorkloadResult.encoded(nanos),
                10,
                List.of(rate, -1.0, rate),
                List.of(EventMarker.of(EventMarker.Kind.FLUSH, 100, 300)),
                Map.of(),
                Map.copyOf(after),
                collectorMillis,
                workload == Workload.FILLRANDOM ? 116_000_000 : 0,
                wrong);
        return new ProcessResults(
                List.of(phase),
                assertions,
                List.of(),
                Map.of("peakAnonymousBytes", 5e8),
                Map.copyOf(after),
                216,
                58,
                100,
                400,
                300_000_000,
                1_000,
                1,
                300,
                100);
    }

    /** Combines outcomes of the same contenders into one with sizes of 1,000 keys, 2,000 keys and so on. */
    static ComparisonResult growing(ComparisonResult... bySize) {
        ComparisonResult largest = bySize[bySize.length - 1];
        List<ComparisonResult.Run> runs = new ArrayList<>();
        for (ComparisonResult.Run run : largest.done()) {
            List<ComparisonResult.Run> smaller = Stream.of(bySize)
                    .limit(bySize.length - 1)
                    .map(outcome -> outcome.runsOf(run.contender()).get(run.run()))
                    .toList();
            runs.add(new ComparisonResult.Run(run.contender(), run.run(), run.found(), run.recovered(), smaller));
        }
        List<Integer> sizes =
                Stream.iterate(1_000, size -> size + 1_000).limit(bySize.length).toList();
        LoadSettings load = new LoadSettings(
                largest.load().workloads(), 1_000 * bySize.length, 100, 1, 0, KeyChoice.USUAL, 7, sizes);
        List<Counts> counts = new ArrayList<>();
        for (int size = 0; size < bySize.length; size++) {
            for (Counts one : bySize[size].counts()) {
                counts.add(new Counts(
                        one.contender(), sizes.get(size), 3, 0.001, 2, 0, 0, 0, one.filesPerSeek(), -1, -1, 0));
            }
        }
        return new ComparisonResult(
                largest.command(),
                load,
                largest.machine(),
                largest.contenders(),
                largest.runs(),
                runs,
                List.of(),
                counts,
                Map.of(),
                0);
    }

    ComparisonResult outcome() {
        return new ComparisonResult(
                "./kv compare",
                new LoadSettings(List.of(workload), 1_000_000, 100, threads, 0, KeyChoice.USUAL, 7, List.of(1_000_000)),
                new MachineInfo("a processor", 2, 8L << 30, "Linux", fileSystem, "Java 17", load),
                names.stream().map(this::entrant).toList(),
                runs.stream().mapToInt(ComparisonResult.Run::run).max().orElse(0) + 1,
                runs,
                List.of(),
                counts,
                Map.of(),
                otherLoad);
    }
}
