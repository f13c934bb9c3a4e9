package kvstore.lab;

/**
 * Sampling rates of an exploration. The seed selects the sample.
 *
 * @param statesPercent percentage of the crash states that are checked
 * @param againPercent percentage of the opened disks that crash again, during and after recovery
 * @param thirdPercent percentage of those second crashes that are followed by a third
 */
public record SamplingRates(int statesPercent, int againPercent, int thirdPercent) {
    /** Checks every state and crashes 10% of the disks again. */
    public static final SamplingRates DEFAULT = new SamplingRates(100, 10, 10);

    public SamplingRates {
        checkPercent("statesPercent", statesPercent);
        checkPercent("againPercent", againPercent);
        checkPercent("thirdPercent", thirdPercent);
    }

    private static void checkPercent(String name, int percent) {
        if (percent < 0 || percent > 100) {
            throw new IllegalArgumentException("a percentage is from 0 to 100: " + name + "=" + percent);
        }
    }
}
