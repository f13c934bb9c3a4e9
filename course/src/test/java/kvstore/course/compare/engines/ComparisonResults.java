package kvstore.course.compare.engines;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import kvstore.Durability;
import kvstore.StoreOptions;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.workload.KeyChoice;
import kvstore.bench.workload.Workload;
import kvstore.cli.command.Engines;
import kvstore.course.compare.engines.ComparisonResult.Entrant;
import kvstore.course.compare.engines.ComparisonResult.Run;
import org.HdrHistogram.Histogram;

/** Builder of synthetic results. A setter applies to the contenders that follow it. */
final class ComparisonResults {
    static final String LONGEST_NAME = "leveled:compaction=tiered";

    private static final int KEYS = 1_000_000;

    private final List<Run> runs = new ArrayList<>();
    private final List<Counts> counts = new ArrayList<>();
    private final List<Entrant> entrants = new ArrayList<>();
    private final Map<String, Integer> stored = new HashMap<>();
    private final Map<String, Long> wrongInWarmUp = new HashMap<>();
    private Workload workload = Workload.FILLRANDOM;
    private Durability durability = Durability.OS;
    private String fileSystem = "ext4";
    private double load = 0.1;
    private double otherLoad;
    private double filesPerSeek;
    private double space = 2;
    private double filled = 1.04;
    private int storedMegabytes = -1;
    private boolean assertions;
    private long wrong;
    private int threads = 1;

    /** Replaces the default write workload. */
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

    ComparisonResults filesPerSeek(double files) {
        filesPerSeek = files;
        return this;
    }

    /** Sets the bytes on disk per byte, at the end and after the fill. */
    ComparisonResults space(double atEnd, double afterFill) {
        space = atEnd;
        filled = afterFill;
        return this;
    }

    ComparisonResults stores(int megabytes) {
        storedMegabytes = megabytes;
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

    ComparisonResults durability(Durability mode) {
        durability = mode;
        return this;
    }

    /** A name that starts with {@code localhost} is a remote store. */
    private Entrant entrant(String name) {
        if (name.startsWith("localhost")) {
            return new Entrant(name, name, Map.of(), name, 4, true, "os", 0, 0, "", "", 0);
        }
        Entrant ours = Entrant.of(contender(name.replaceFirst("^my-", ""), durability));
        return new Entrant(
                name, name.split(":", -1)[0], ours.settings(), ours.engine(), ours.week(), false, "", 0, 0, "", "", 0);
    }

    static Contender contender(String name, Durability durability) {
        String[] parts = name.split("[:=]", -1);
        Target target = parts[0].equals(Target.RocksDb.NAME)
                ? new Target.RocksDb()
                : new Target.Engine(Engines.named(parts[0]));
        StoreOptions options = StoreOptions.defaults()
                .withDurability(durability)
                .withMemtableBytes(4 << 20)
                .withBlockCacheBytes(8 << 20);
        Contender contender = new Contender(name, target, options);
        for (int at = 1; at < parts.length; at += 2) {
            contender = contender.with(parts[at], parts[at + 1]);
        }
        return contender;
    }

    /** Adds a contender with one run for each number of operations per second. */
    ComparisonResults contender(String name, double... rates) {
        entrants.add(entrant(name));
        wrongInWarmUp.put(name, 0L);
        if (storedMegabytes >= 0) {
            stored.put(name, storedMegabytes);
        }
        if (!entrants.getLast().remote()) {
            counts.add(counts(name, KEYS, space, filled, filesPerSeek));
        }
        for (int run = 0; run < rates.length; run++) {
            runs.add(new Run(name, run, found(rates[run]), new RecoveryResult(12, 0, 12, -1, -1), List.of(), -1));
        }
        return this;
    }

    private static Counts counts(String name, int keys, double space, double filled, double filesPerSeek) {
        return new Counts(name, keys, 3, 0.001, space, filled, 0, 0, 0, 0, filesPerSeek, -1, -1, -1, 0);
    }

    private ProcessResults found(double rate) {
        Histogram nanos = new Histogram(3);
        for (int i = 1; i <= 1_000; i++) {
            nanos.recordValue(i * 1_000L);
        }
        WorkloadResult phase = new WorkloadResult(
                workload.id(),
                KEYS,
                0,
                1e9 / rate,
                rate,
                100,
                WorkloadResult.percentiles(nanos),
                WorkloadResult.encoded(nanos),
                10,
                Stream.generate(() -> rate)
                        .limit(workload.isReadOnly() ? 1 : 10)
                        .toList(),
                List.of(EventMarker.of(EventMarker.Kind.FLUSH, 100, 300)),
                Map.of(),
                Map.of(),
                0,
                workload == Workload.FILLRANDOM ? 116_000_000 : 0,
                wrong);
        return new ProcessResults(
                List.of(phase),
                assertions,
                List.of(),
                Map.of(),
                Map.of(),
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
        List<Run> runs = new ArrayList<>();
        for (Run run : largest.done()) {
            List<Run> smaller = Stream.of(bySize)
                    .limit(bySize.length - 1)
                    .map(outcome -> outcome.runsOf(run.contender()).get(run.run()))
                    .toList();
            runs.add(new Run(run.contender(), run.run(), run.found(), run.recovered(), smaller, -1));
        }
        List<Integer> sizes =
                Stream.iterate(1_000, size -> size + 1_000).limit(bySize.length).toList();
        List<Counts> counts = new ArrayList<>();
        for (int size = 0; size < bySize.length; size++) {
            for (Counts one : bySize[size].counts()) {
                counts.add(counts(one.contender(), sizes.get(size), one.diskPerByte(), 1, one.filesPerSeek()));
            }
        }
        return new ComparisonResult(
                largest.command(),
                load(largest.load().workloads(), sizes, 1, List.of()),
                largest.machine(),
                List.of(),
                largest.contenders(),
                largest.runs(),
                runs,
                List.of(),
                counts,
                Map.of(),
                largest.wrongInWarmUp(),
                0);
    }

    static LoadSettings load(List<Workload> workloads, List<Integer> sizes, int threads, List<Probe> probes) {
        return new LoadSettings(
                workloads, sizes.getLast(), 100, threads, 0, KeyChoice.USUAL, 7, sizes, probes, List.of());
    }

    ComparisonResult outcome() {
        return new ComparisonResult(
                "./kv compare",
                load(List.of(workload), List.of(KEYS), threads, stored.isEmpty() ? List.of() : List.of(Probe.FILLHEAP)),
                new MachineInfo("a processor", 2, 8L << 30, "Linux", fileSystem, "Java 25", load),
                List.of(),
                List.copyOf(entrants),
                runs.stream().mapToInt(Run::run).max().orElse(0) + 1,
                List.copyOf(runs),
                List.of(),
                List.copyOf(counts),
                Map.copyOf(stored),
                Map.copyOf(wrongInWarmUp),
                otherLoad);
    }

    /** Returns what the terminal shows. */
    String text() {
        return text(new Report(outcome(), List.of()), false);
    }

    static String text(Report report, boolean details) {
        return ComparisonText.counts(report, UnaryOperator.identity())
                + ComparisonText.summary(report, details, UnaryOperator.identity());
    }
}
