package kvstore.bench.compare;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import kvstore.bench.compare.ComparisonResult.Entrant;

/** Pairs each contender with its closest relative, so that a verdict shows the effect of one change. */
final class Baselines {
    private Baselines() {}

    /** Maps each contender's name to that of its baseline, in the order given. One contender has no baseline. */
    static Map<String, String> of(List<Entrant> all) {
        Map<String, String> baselines = new LinkedHashMap<>();
        String root = null;
        for (Entrant entrant : all) {
            Optional<Entrant> relative = relative(entrant, all);
            if (relative.isPresent()) {
                baselines.put(entrant.name(), relative.get().name());
            } else if (root == null) {
                root = entrant.name();
            } else {
                baselines.put(entrant.name(), root);
            }
        }
        return baselines;
    }

    private static Optional<Entrant> relative(Entrant own, List<Entrant> all) {
        return closest(all, other -> own.isLearners() && own.name().equals("my-" + other.name()))
                .or(() -> closest(all, other -> other.plainName().equals(own.plainName()))
                        .filter(other -> !other.equals(own)))
                .or(() -> closest(
                        all, other -> own.isLearners() && own.plainName().equals("my-" + other.plainName())))
                .or(() -> closest(all, other -> own.isSimple() && !other.isSimple() && other.week() == own.week()))
                .or(() -> closest(all, other -> other.isSimple() == own.isSimple() && other.week() < own.week()));
    }

    /** Prefers the latest week, then the project's own code, then unchanged settings, then the order given. */
    private static Optional<Entrant> closest(List<Entrant> all, Predicate<Entrant> related) {
        return all.stream()
                .filter(related)
                .sorted(Comparator.comparingInt(Entrant::week)
                        .reversed()
                        .thenComparing(Entrant::isLearners)
                        .thenComparing(entrant -> !entrant.name().equals(entrant.plainName())))
                .findFirst();
    }
}
