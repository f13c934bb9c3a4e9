package kvstore.course.compare.engines;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kvstore.course.compare.engines.ComparisonResult.Entrant;

/** Pairs each contender with its closest relatives, so that a verdict shows the effect of one change. */
final class Baselines {
    private Baselines() {}

    record Pair(Entrant contender, Entrant baseline) {}

    /** Returns the pairs to compare. A contender without relatives is paired with the first other one. */
    static List<Pair> of(List<Entrant> all) {
        List<Pair> pairs = new ArrayList<>();
        all.forEach(own -> relatives(own, all).forEach(relative -> pairs.add(new Pair(own, relative))));
        for (int i = 0; i < all.size() && all.size() > 1; i++) {
            Entrant own = all.get(i);
            if (pairs.stream()
                    .noneMatch(pair ->
                            pair.contender().equals(own) || pair.baseline().equals(own))) {
                Entrant other = all.get(Math.max(i, 1));
                boolean earlier = other.week() < all.getFirst().week();
                pairs.add(earlier ? new Pair(all.getFirst(), other) : new Pair(other, all.getFirst()));
            }
        }
        return pairs;
    }

    private static Stream<Entrant> relatives(Entrant own, List<Entrant> all) {
        Optional<Entrant> original = closest(all, other -> own.name().equals("my-" + other.name()))
                .or(() -> closest(
                                all,
                                other -> other.engine().equals(own.engine()) && other.isLearners() == own.isLearners())
                        .filter(other -> !other.equals(own)))
                .or(() -> closest(
                        all,
                        other -> own.isLearners()
                                && !other.isLearners()
                                && other.week() == own.week()
                                && other.isSimple() == own.isSimple()));
        if (original.isPresent()) {
            return original.stream();
        }
        Optional<Entrant> weekBefore =
                closest(all, other -> other.isSimple() == own.isSimple() && other.week() < own.week());
        Optional<Entrant> simple =
                closest(all, other -> !own.isSimple() && other.isSimple() && other.week() == own.week());
        return Stream.concat(weekBefore.stream(), simple.stream());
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
