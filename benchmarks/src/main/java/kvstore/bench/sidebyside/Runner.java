package kvstore.bench.sidebyside;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kvstore.bench.process.ChildJob;
import kvstore.bench.process.ChildJvm;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.process.Measurements;
import kvstore.bench.process.StoreRound;
import kvstore.bench.store.StoreInfo;
import kvstore.bench.store.SubjectProvider;
import kvstore.bench.workload.Keys;
import kvstore.bench.workload.Plan;
import kvstore.bench.workload.Workload;

/**
 * Runs the rounds of a plan, with a {@link StoreRound} for every store in each round.
 *
 * @param jvmArguments the JVM options of all measured processes
 */
public record Runner(
        Plan plan, List<SubjectProvider> providers, int rounds, List<String> jvmArguments, Path directory) {
    /** The fraction of the memtable size that is written to the log before the process is killed. */
    private static final double FILLED_BEFORE_KILL = 0.75;

    /** Approximate log overhead per key-value pair, assumed for all stores. */
    private static final int LOG_OVERHEAD_BYTES = 32;

    public Results run(String command, Consumer<String> progress) throws IOException {
        Results results = Results.empty(
                command,
                plan,
                providers.stream()
                        .map(provider -> StoreInfo.of(provider, plan.compression()))
                        .toList(),
                rounds,
                jvmArguments,
                MachineInfo.look(directory));
        for (int round = 0; round < rounds; round++) {
            Map<String, Measurements> measured = new LinkedHashMap<>();
            for (Plan part : parts()) {
                for (SubjectProvider provider : StoreRound.order(providers, round)) {
                    String name = provider.name();
                    progress.accept("round " + (round + 1) + " of " + rounds + ": " + name
                            + (part.workloads().get(0).isSync() ? ", forced writes" : ""));
                    StoreRound turn =
                            StoreRound.take(directory, name, (own, into) -> measure(provider, part, own, into));
                    if (turn.failed()) {
                        String failure = name + " in round " + (round + 1) + ": " + turn.failure();
                        progress.accept("failed: " + failure);
                        results.failures().add(failure);
                    }
                    measured.computeIfAbsent(name, absent -> Measurements.empty())
                            .addMissing(turn.measured());
                }
            }
            measured.forEach(results::add); // even after a failure, to keep the stores' rounds aligned
        }
        return results;
    }

    /**
     * Splits the plan so that the fsync workloads run last in a round, back to back for all stores. A disk's fsync
     * latency drifts within minutes by more than the stores differ.
     */
    private List<Plan> parts() {
        return Stream.of(plan.only(workload -> !workload.isSync()), plan.only(Workload::isSync))
                .filter(part -> !part.workloads().isEmpty())
                .toList();
    }

    private void measure(SubjectProvider provider, Plan part, Path own, Measurements into) throws IOException {
        if (!part.workloads().stream().allMatch(Workload::needsNewProcess)) {
            new ChildJob("run", provider, part, own).run(Worker.class, jvmArguments, into, ChildJvm.NO_LIMIT);
        }
        if (part.workloads().contains(Workload.RECOVERY)) {
            Path killed = Files.createDirectories(own.resolve("killed"));
            Plan filled = part.withCount(entriesBeforeKill());
            new ChildJob("crash", provider, filled, killed).killAtFirstWord(Worker.class, jvmArguments, into);
            new ChildJob("recover", provider, filled, killed).run(Worker.class, jvmArguments, into, ChildJvm.NO_LIMIT);
        }
        if (part.workloads().contains(Workload.READCOLD)) {
            Path closed = Files.createDirectories(own.resolve("closed"));
            new ChildJob("fill", provider, part, closed).run(ColdStart.class, jvmArguments, into, ChildJvm.NO_LIMIT);
            new ChildJob("read", provider, part, closed).run(ColdStart.class, jvmArguments, into, ChildJvm.NO_LIMIT);
        }
    }

    private long entriesBeforeKill() {
        long bytes = (long) Keys.BYTES + plan.valueBytes() + LOG_OVERHEAD_BYTES;
        return Math.min(plan.count(), (long) (plan.memtableBytes() * FILLED_BEFORE_KILL / bytes));
    }
}
