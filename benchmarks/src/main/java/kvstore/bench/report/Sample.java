package kvstore.bench.report;

import java.util.Arrays;
import java.util.Collection;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

/** The values of one metric over all rounds. Reports show the median, with the range as a measure of uncertainty. */
public final class Sample {
    private final double[] sorted;

    private Sample(double[] sorted) {
        this.sorted = sorted;
    }

    public static Sample of(double... values) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        return new Sample(sorted);
    }

    /** Creates a sample by extracting a metric from each round. */
    public static <T> Sample of(Collection<T> rounds, ToDoubleFunction<T> metric) {
        return of(rounds.stream().mapToDouble(metric).toArray());
    }

    /** Creates a sample without the negative and NaN values, which stand for "not measured". */
    public static Sample ofMeasured(DoubleStream values) {
        return of(values.filter(value -> Double.isFinite(value) && value >= 0).toArray());
    }

    /** Returns a metric's median over the rounds, or NaN if there are none. */
    public static <T> double median(Collection<T> rounds, ToDoubleFunction<T> metric) {
        return of(rounds, metric).median().orElse(Double.NaN);
    }

    public int size() {
        return sorted.length;
    }

    /** Returns the median. For an even number of rounds, this is the mean of the middle two. */
    public OptionalDouble median() {
        if (sorted.length == 0) {
            return OptionalDouble.empty();
        }
        int middle = sorted.length / 2;
        return OptionalDouble.of(sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2);
    }

    /** Returns the smallest value, or NaN if there is none. */
    public double min() {
        return sorted.length == 0 ? Double.NaN : sorted[0];
    }

    /** Returns the largest value, or NaN if there is none. */
    public double max() {
        return sorted.length == 0 ? Double.NaN : sorted[sorted.length - 1];
    }

    /**
     * Returns the values within the median's distribution-free confidence interval. That omits as many extreme values as
     * leave a confidence of 90 %. Below five values even their whole range has less.
     */
    public Sample interval() {
        int count = sorted.length;
        int omitted = 0;
        double probability = Math.pow(0.5, count);
        double tail = probability;
        for (int below = 1; below < count / 2; below++) { // the number of values below the true median is binomial
            probability *= (count - below + 1.0) / below;
            tail += probability;
            omitted = tail <= 0.05 ? below : omitted;
        }
        return new Sample(Arrays.copyOfRange(sorted, omitted, count - omitted));
    }

    /** Returns the distance from the median to the farther end of its {@link #interval}. */
    public double error() {
        double median = median().orElseThrow();
        return Math.max(median - interval().min(), interval().max() - median);
    }

    /** Returns half the difference between maximum and minimum, or 0 for a single value. */
    public double halfRange() {
        return sorted.length == 0 ? 0 : (sorted[sorted.length - 1] - sorted[0]) / 2;
    }

    /** Returns {@link #halfRange} as a fraction of the median: {@code 0.1} means 10%. */
    public OptionalDouble spread() {
        OptionalDouble median = median();
        return median.isEmpty() ? median : OptionalDouble.of(halfRange() / median.getAsDouble());
    }
}
