package kvstore.bench.report;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.text.NumberFormat;
import java.util.Locale;
import java.util.Optional;

/**
 * A number as it is printed, with no more digits than its uncertainty allows. Ratios and comparisons use the rounded
 * number, so that a reader can check them.
 *
 * @param error the half-width of the interval; zero for a count, and empty for a single measurement
 * @param range the ends of the interval if the error would reach below zero, such as {@code 2–90}
 */
public record Estimate(BigDecimal value, Optional<BigDecimal> error, Optional<String> range) {
    private static final MathContext TWO_DIGITS = new MathContext(2);
    private static final MathContext THREE_DIGITS = new MathContext(3);
    private static final int MAX_COUNT_DECIMALS = 2;

    /** Rounds a count to three digits. */
    public static Estimate exact(double count) {
        BigDecimal value = BigDecimal.valueOf(count).round(THREE_DIGITS);
        int decimals = count == Math.rint(count) ? 0 : Math.min(MAX_COUNT_DECIMALS, lastDigit(count, 3));
        return new Estimate(
                value.setScale(decimals, RoundingMode.HALF_UP), Optional.of(BigDecimal.ZERO), Optional.empty());
    }

    /**
     * Rounds the median of a sample, which must not be empty. The error keeps one digit, or two if it begins with 1 or 2,
     * and the median ends at the same digit.
     */
    public static Estimate of(Sample sample) {
        double median = sample.median().orElseThrow();
        if (sample.size() == 1) {
            return new Estimate(BigDecimal.valueOf(median).round(TWO_DIGITS), Optional.empty(), Optional.empty());
        }
        double error = sample.error();
        int scale = lastDigit(median, 3);
        if (error > 0) {
            scale = Math.min(scale, lastDigit(error / 3, 1));
        }
        scale = Math.max(scale, lastDigit(median, 1)); // a huge error must not round the median to zero
        BigDecimal value = BigDecimal.valueOf(median).setScale(scale, RoundingMode.HALF_UP);
        BigDecimal half = BigDecimal.valueOf(error).setScale(scale, RoundingMode.UP);
        if (error == 0 || half.compareTo(value) < 0) {
            return new Estimate(value, Optional.of(half), Optional.empty());
        }
        String range = end(sample.interval().min(), RoundingMode.DOWN) + "–"
                + end(sample.interval().max(), RoundingMode.UP);
        return new Estimate(BigDecimal.valueOf(median).round(TWO_DIGITS), Optional.of(half), Optional.of(range));
    }

    private static String end(double end, RoundingMode outwards) {
        return grouped(
                BigDecimal.valueOf(end).round(new MathContext(2, outwards)).stripTrailingZeros());
    }

    /** Returns the scale at which a number has this many significant digits. */
    private static int lastDigit(double number, int digits) {
        return number == 0 ? 0 : digits - 1 - (int) Math.floor(Math.log10(number));
    }

    /** Returns this value divided by a smaller one, such as {@code 4.2×}, or empty if that one is zero. */
    public Optional<String> times(Estimate smaller) {
        return smaller.value.signum() == 0
                ? Optional.empty()
                : Optional.of(grouped(value.divide(smaller.value, TWO_DIGITS)) + "×");
    }

    /** Returns the value without its error. */
    public String digits() {
        return grouped(value);
    }

    private static String grouped(BigDecimal number) {
        NumberFormat format = NumberFormat.getNumberInstance(Locale.ROOT);
        format.setMinimumFractionDigits(Math.max(0, number.scale()));
        return format.format(number);
    }

    /** Returns text such as {@code 12.4 ±0.3} or {@code 2–90}; {@code 12 ±?} for a single measurement. */
    @Override
    public String toString() {
        return range.orElseGet(() -> digits()
                + error.map(half -> half.signum() == 0 ? "" : " ±" + grouped(half))
                        .orElse(" ±?"));
    }
}
