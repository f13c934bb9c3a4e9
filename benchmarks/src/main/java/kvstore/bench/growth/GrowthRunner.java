package kvstore.bench.growth;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import kvstore.Compression;
import kvstore.bench.process.ChildJob;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.process.StoreRound;
import kvstore.bench.store.StoreInfo;
import kvstore.bench.store.SubjectProvider;
import kvstore.bench.workload.Plan;

/**
 * Runs the sweep, with a separate process for each store and step.
 *
 * @param limit the timeout of a step, in seconds
 * @param directory the parent directory of the stores
 */
public record GrowthRunner(
        GrowthSettings settings,
        List<SubjectProvider> providers,
        int rounds,
        List<String> jvmArguments,
        long limit,
        Path directory,
        Consumer<String> progress) {

    /**
     * Runs the sweep. The stores alternate at each step, so that temporary load on the machine affects them equally.
     */
    public GrowthReport run(String command) throws IOException {
        MachineInfo machine = MachineInfo.look(directory);
        List<GrowthPoint> points = new ArrayList<>();
        int steps = 0;
        for (int round = 0; round < rounds; round++) {
            for (long step : settings.steps()) {
                for (SubjectProvider provider : StoreRound.order(providers, steps++)) {
                    GrowthPoint point = measure(step, provider);
                    points.add(point);
                    progress.accept(describe(point));
                }
            }
        }
        List<StoreInfo> stores = providers.stream()
                .map(provider -> StoreInfo.of(provider, Compression.NONE))
                .toList();
        return new GrowthReport(command, machine, settings, jvmArguments, rounds, stores, points);
    }

    private GrowthPoint measure(long step, SubjectProvider provider) {
        List<String> java = new ArrayList<>(jvmArguments);
        java.add(ChildJob.EXIT_WITHOUT_MEMORY);
        Plan plan = settings.plan(step);
        StoreRound turn = StoreRound.take(
                directory,
                provider.name(),
                (own, into) -> new ChildJob("sizes", provider, plan, own).run(GrowthWorker.class, java, into, limit));
        return new GrowthPoint(step, provider.name(), turn.measured().metrics(), turn.failure());
    }

    private static String describe(GrowthPoint point) {
        String rates = GrowthPlot.METRICS.stream()
                .filter(point.figures()::containsKey)
                .map(name -> String.format(
                        Locale.ROOT, "%s %,.0f/s", name, point.figures().get(name)))
                .collect(Collectors.joining(", "));
        return String.format(
                Locale.ROOT,
                "sizes %,d, %s: %s",
                point.step(),
                point.store(),
                point.failure().isEmpty() ? rates : point.failure());
    }
}
