package kvstore.course.distributed;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import kvstore.bench.report.Estimate;
import kvstore.bench.report.Sample;
import kvstore.course.compare.findings.Finding;
import kvstore.course.compare.findings.Finding.Kind;
import kvstore.course.compare.findings.Threshold;
import kvstore.course.distributed.WeekResult.Fault;
import org.jspecify.annotations.Nullable;

/** What a week gains and what it costs against the one named before it, by the same rules as for engines. */
final class WeekTradeOff {
    /** Heartbeats and flushes add a fraction to the fsyncs and messages of a write. */
    private static final Threshold PER_WRITE = Threshold.ofCount(0.5);

    private static final Threshold TIME = Threshold.ofTime(0);

    private final WeekResult own;
    private final WeekResult base;
    private final List<Finding> findings = new ArrayList<>();

    WeekTradeOff(WeekResult own, WeekResult base) {
        this.own = own;
        this.base = base;
        compare(
                "largest shard",
                "% of the keys",
                Threshold.ofCount(0),
                Kind.GAIN,
                week -> exact(week.largestShare, 100));
        fault("killed process", week -> week.killed);
        fault("lost disk", week -> week.diskLost);
        compare("put", "µs", TIME, Kind.GAIN, week -> week.putMicros);
        compare("get", "µs", TIME, Kind.GAIN, week -> week.getMicros);
        compare("throughput", "puts/s", TIME, Kind.COST, week -> week.putsPerSecond);
        compare("fsyncs", "per write", PER_WRITE, Kind.GAIN, week -> exact(week.fsyncsPerWrite, 1));
        compare("messages", "per write", PER_WRITE, Kind.GAIN, week -> exact(week.messagesPerWrite, 1));
        compare("processes", "", Threshold.ofCount(0), Kind.GAIN, week -> exact(week.processes, 1));
        findings.sort(Finding.GAINS_FIRST);
    }

    List<String> lines() {
        String title = own.name + " against " + base.name + (findings.isEmpty() ? ": no clear gain or cost" : ":");
        return Stream.concat(Stream.of(title), findings.stream().map(Finding::line))
                .toList();
    }

    private static List<Double> exact(@Nullable Number count, double scale) {
        return count == null ? List.of() : List.of(Math.rint(10 * scale * count.doubleValue()) / 10);
    }

    /** @param ifLower what it means if this week's values are the lower ones */
    private void compare(
            String topic, String unit, Threshold threshold, Kind ifLower, Function<WeekResult, List<Double>> rounds) {
        List<Double> one = rounds.apply(own);
        List<Double> other = rounds.apply(base);
        boolean isLower = threshold.isBelow(one, other);
        if (isLower || threshold.isBelow(other, one)) {
            findings.add(new Finding(
                    isLower == (ifLower == Kind.GAIN) ? Kind.GAIN : Kind.COST,
                    topic,
                    Finding.evidence(estimate(one), estimate(other), unit)));
        }
    }

    private static Estimate estimate(List<Double> rounds) {
        return rounds.size() == 1 ? Estimate.exact(rounds.getFirst()) : Estimate.of(Sample.of(rounds, value -> value));
    }

    /** The length of an outage is a matter of random timeouts, and decides nothing. */
    private void fault(String topic, Function<WeekResult, @Nullable Fault> kind) {
        Fault one = kind.apply(own);
        Fault other = kind.apply(base);
        if (one == null || other == null) {
            return;
        }
        if ((one.operator() == null) != (other.operator() == null)) {
            findings.add(new Finding(
                    one.operator() == null ? Kind.GAIN : Kind.COST, topic, recovery(one) + " vs " + recovery(other)));
        }
        if (severity(one) != severity(other)) {
            findings.add(new Finding(
                    severity(one) < severity(other) ? Kind.GAIN : Kind.COST,
                    topic,
                    lost(one) + " vs " + lost(other) + " acknowledged writes lost"));
        }
    }

    private static String recovery(Fault fault) {
        return fault.operator() == null ? "resumes by itself" : "needs an operator";
    }

    /** Returns 0 if nothing was lost, 2 if more than a tenth was, and otherwise 1. */
    private static int severity(Fault fault) {
        return fault.loss().lost() == 0
                ? 0
                : 10 * fault.loss().lost() > fault.loss().acknowledged() ? 2 : 1;
    }

    private static String lost(Fault fault) {
        return fault.loss().lost() == fault.loss().acknowledged()
                ? "all"
                : String.valueOf(fault.loss().lost());
    }
}
