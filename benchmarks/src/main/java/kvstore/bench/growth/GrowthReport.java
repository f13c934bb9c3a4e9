package kvstore.bench.growth;

import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.report.Sample;
import kvstore.bench.store.StoreInfo;

/**
 * The complete results of {@code SizesCommand}.
 *
 * @param command the command line as typed
 */
public record GrowthReport(
        String command,
        MachineInfo machine,
        GrowthSettings settings,
        List<String> jvmArguments,
        int rounds,
        List<StoreInfo> stores,
        List<GrowthPoint> points) {
    /** The plots, in order. */
    public List<GrowthPlot> figures() {
        return GrowthPlot.METRICS.stream().map(GrowthPlot::new).toList();
    }

    /** Returns a metric's median over the rounds, without unit conversion. */
    public OptionalDouble median(long step, String store, String metric) {
        Stream<GrowthPoint> rounds = points.stream().filter(point -> point.step() == step);
        return Sample.of(values(rounds, store, metric).toArray()).median();
    }

    /** Returns a metric's maximum for a store over all steps. */
    OptionalDouble most(String store, String metric) {
        return values(points.stream(), store, metric).max();
    }

    private static DoubleStream values(Stream<GrowthPoint> points, String store, String metric) {
        return points.filter(
                        point -> point.store().equals(store) && point.figures().containsKey(metric))
                .mapToDouble(point -> point.figures().get(metric));
    }

    /** Returns the failed points. */
    public List<GrowthPoint> gaps() {
        return points.stream().filter(point -> !point.failure().isEmpty()).toList();
    }
}
