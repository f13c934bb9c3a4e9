package kvstore.bench.sidebyside;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.process.Measurements;
import kvstore.bench.report.Sample;
import kvstore.bench.store.StoreInfo;
import kvstore.bench.workload.Plan;

/**
 * The results of a side-by-side benchmark, per store and round. They are saved as JSON for other programs and for
 * regenerating the pages.
 *
 * @param command the command line as typed
 * @param failures one line per failure; the affected metrics are missing
 */
public record Results(
        String command,
        Plan plan,
        int rounds,
        List<String> jvmArguments,
        MachineInfo machine,
        Map<String, Rounds> stores,
        List<String> failures) {
    /** One store's metrics in each round. */
    record Rounds(String version, String note, List<Map<String, Double>> rounds) {}

    /** Creates empty results, to which rounds are then added. */
    static Results empty(
            String command, Plan plan, List<StoreInfo> stores, int rounds, List<String> java, MachineInfo machine) {
        Map<String, Rounds> byName = new LinkedHashMap<>();
        stores.forEach(store -> byName.put(store.name(), new Rounds(store.version(), store.note(), new ArrayList<>())));
        return new Results(command, plan, rounds, java, machine, byName, new ArrayList<>());
    }

    /** Adds a round. Must be called once per store and round, in round order. */
    void add(String store, Measurements measured) {
        Objects.requireNonNull(stores.get(store)).rounds().add(measured.metrics());
    }

    /** Appends the rounds of another run with the same plan and a subset of the stores. */
    public void addAll(Results others) {
        others.stores.forEach((store, more) -> more.rounds().forEach(metrics -> add(store, new Measurements(metrics))));
        failures.addAll(others.failures);
    }

    /** Whether anything was measured at all. */
    public boolean hasMeasurements() {
        return names().stream().flatMap(store -> of(store).stream()).anyMatch(metrics -> !metrics.isEmpty());
    }

    /** Returns the comparable metrics that any store has. A rate-limited writer's throughput is excluded. */
    List<Metric> compared() {
        return Metric.compared().stream()
                .filter(metric -> !metric.measuredBy(this).isEmpty())
                .filter(metric -> plan.writesPerSecond() == 0 || !metric.name().equals("readwhilewriting.writer"))
                .toList();
    }

    public List<String> names() {
        return List.copyOf(stores.keySet());
    }

    /** Returns a store's metrics for each round, in order. */
    public List<Map<String, Double>> of(String store) {
        Rounds found = stores.get(store);
        return found == null ? List.of() : found.rounds();
    }

    /** Returns a metric's median over the rounds. */
    OptionalDouble median(String store, String metric) {
        return sample(store, metric).median();
    }

    Sample sample(String store, String metric) {
        return Sample.of(
                of(store).stream()
                        .map(metrics -> metrics.get(metric))
                        .filter(Objects::nonNull)
                        .toList(),
                Double::doubleValue);
    }

    /** Returns the median of the per-round ratios of a store's metric to the baseline's. */
    OptionalDouble ratio(String store, String base, String metric) {
        return Sample.of(ratios(store, base, metric)).median();
    }

    /** Returns the ratio in each round, in order, omitting rounds in which either store failed. */
    private double[] ratios(String store, String base, String metric) {
        return IntStream.range(0, Math.min(of(store).size(), of(base).size()))
                .mapToObj(round -> new Double[] {
                    of(store).get(round).get(metric), of(base).get(round).get(metric)
                })
                .filter(pair -> pair[0] != null && pair[1] != null && pair[1] != 0)
                .mapToDouble(pair -> pair[0] / pair[1])
                .toArray();
    }
}
