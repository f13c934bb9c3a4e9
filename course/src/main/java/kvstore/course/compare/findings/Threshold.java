package kvstore.course.compare.findings;

import java.util.List;
import java.util.stream.IntStream;
import kvstore.bench.report.Sample;

/**
 * Decides whether a difference is large enough to be a finding: in the medians, and in every single round.
 *
 * @param factor the least ratio of the medians
 * @param minDifference the least difference of the medians, in their unit
 */
public record Threshold(double factor, double minDifference, int minRounds) {
    /** With fewer rounds, a pause of the machine could pass for a difference. */
    public static final int TIMED_ROUNDS = 3;

    public static final String LEGEND =
            "A mean time or the longest put is a finding if it differs by half, and any other time if it differs twofold. Each of at least"
                    + " three runs must differ by a quarter. Other outcomes need to differ by a quarter.";

    private static final double CLEAR = 1.25;
    private static final double LARGE_STEADY = 1.5;
    private static final double LARGE = 2;

    /** For a number that hardly varies between rounds. */
    public static Threshold ofCount(double minDifference) {
        return new Threshold(CLEAR, minDifference, 1);
    }

    public static Threshold ofTime(double minDifference) {
        return new Threshold(LARGE, minDifference, TIMED_ROUNDS);
    }

    /** For the mean of many operations, or a flush of a fixed size. These vary less than a few short operations. */
    public static Threshold ofSteadyTime(double minDifference) {
        return new Threshold(LARGE_STEADY, minDifference, TIMED_ROUNDS);
    }

    /** Returns whether one series is clearly below another. Each has one value per round. */
    public boolean isBelow(List<Double> low, List<Double> high) {
        int rounds = Math.min(low.size(), high.size());
        return rounds >= minRounds
                && isMedianBelow(low, high)
                && IntStream.range(0, rounds).allMatch(round -> high.get(round) >= low.get(round) * CLEAR);
    }

    /** Returns whether the medians alone differ enough. Neither series may be empty. */
    public boolean isMedianBelow(List<Double> low, List<Double> high) {
        double lower = Sample.median(low, Double::doubleValue);
        double higher = Sample.median(high, Double::doubleValue);
        return higher >= lower * factor && higher - lower > minDifference;
    }
}
