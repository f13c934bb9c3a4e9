package kvstore.repeat;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Scales the number of test cases by build profile. {@code mvn verify} uses a quick sample that takes seconds, {@code
 * mvn verify -Plaboratory} a large one that may take a minute, and {@code mvn verify -Psoak} all cases.
 */
public final class Sample {
    private Sample() {}

    /** Whether this run uses the large samples. */
    public static boolean isLarge() {
        return Setting.LABORATORY.text().map(Boolean::parseBoolean).orElse(false);
    }

    /** Whether this is a soak run, which has no time budget. */
    public static boolean isEverything() {
        return Setting.SOAK.text().map(Boolean::parseBoolean).orElse(false);
    }

    /** Returns the sample size for this run. */
    public static int of(int quick, int large) {
        return isLarge() ? large : quick;
    }

    /** Returns the sample size for this run, with a separate size for soak runs. */
    public static int of(int quick, int large, int everything) {
        return isEverything() ? everything : of(quick, large);
    }

    /**
     * Selects the indexes of the cases to test, such as bit positions in a file: one in {@code interval}, or all of
     * them in the laboratory profile. The seed determines the offset, so other seeds cover other cases.
     */
    public static int[] oneIn(int interval, int cases) {
        return every(of(interval, 1), cases);
    }

    private static int[] every(int step, int cases) {
        int first = (int) Math.floorMod(Setting.seed(), (long) step);
        return IntStream.iterate(first, index -> index < cases, index -> index + step)
                .toArray();
    }

    /** Selects the list elements to test; see {@link #oneIn(int, int)}. */
    public static <T> List<T> oneIn(int interval, List<T> cases) {
        return IntStream.of(oneIn(interval, cases.size())).mapToObj(cases::get).toList();
    }

    /**
     * Selects one element in {@code interval}; one in {@code largeInterval} in the laboratory, and all in a soak run.
     */
    public static <T> List<T> oneIn(int interval, int largeInterval, List<T> cases) {
        return IntStream.of(every(of(interval, largeInterval, 1), cases.size()))
                .mapToObj(cases::get)
                .toList();
    }
}
