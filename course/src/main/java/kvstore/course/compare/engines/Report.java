package kvstore.course.compare.engines;

import java.util.List;

/**
 * The results of a comparison, and which contenders to compare with each other.
 *
 * @param steps the pairs of {@code --steps}; if empty, each contender is compared with its closest relatives
 */
public record Report(ComparisonResult outcome, List<Pair> steps) {
    /** Returns the comparisons of those contenders that have results. */
    List<TradeOff> tradeOffs() {
        List<String> measured = outcome.names();
        List<Pair> pairs = steps.isEmpty()
                ? Baselines.of(measured.stream().map(outcome::entrant).toList())
                : steps;
        return pairs.stream()
                .filter(pair -> measured.contains(pair.contender()) && measured.contains(pair.baseline()))
                .map(pair -> new TradeOff(outcome, pair))
                .toList();
    }
}
