package kvstore.course.compare.engines;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kvstore.course.compare.engines.ComparisonResult.Entrant;

/** Pairs each contender with its closest relatives, so that a finding shows the effect of as few changes as possible. */
final class Baselines {
    private Baselines() {}

    /**
     * Returns the pairs to compare. If there are results of an earlier comparison, each is paired with today's. A
     * contender without relatives is paired with the first other one.
     */
    static List<Pair> of(List<Entrant> all) {
        if (all.stream().anyMatch(Entrant::isEarlier)) {
            return all.stream()
                    .filter(own -> !own.isEarlier())
                    .map(own -> new Pair(own.name(), Entrant.EARLIER + own.name(), null))
                    .toList();
        }
        List<Pair> pairs = new ArrayList<>();
        all.forEach(own -> relatives(own, all).forEach(relative -> pairs.add(pair(own, relative))));
        for (int i = 0; i < all.size() && all.size() > 1; i++) {
            String own = all.get(i).name();
            if (pairs.stream()
                    .noneMatch(pair ->
                            pair.contender().equals(own) || pair.baseline().equals(own))) {
                Entrant other = all.get(Math.max(i, 1));
                boolean earlier = other.week() < all.getFirst().week();
                pairs.add(earlier ? pair(all.getFirst(), other) : pair(other, all.getFirst()));
            }
        }
        return List.copyOf(pairs);
    }

    private static Pair pair(Entrant own, Entrant baseline) {
        return new Pair(own.name(), baseline.name(), null);
    }

    private static Stream<Entrant> relatives(Entrant own, List<Entrant> all) {
        Optional<Entrant> original = closest(all, other -> own.name().equals("my-" + other.name()))
                .or(() -> closest(all, other -> other.code().equals(own.code())).filter(other -> !other.equals(own)))
                .or(() -> closest(
                        all,
                        other -> own.isLearners()
                                && !other.isLearners()
                                && other.week() == own.week()
                                && other.isSimple() == own.isSimple()));
        if (own.isPeer()) {
            return original.stream();
        }
        Optional<Entrant> peer = closest(all, Entrant::isPeer)
                .filter(_ -> own.name().equals(own.code()) || original.isEmpty())
                .filter(_ -> all.stream().noneMatch(other -> other.week() > own.week() && !other.isPeer()));
        if (original.isPresent()) {
            return Stream.concat(original.stream(), peer.stream());
        }
        Optional<Entrant> weekBefore = closest(
                all, other -> !other.isPeer() && other.isSimple() == own.isSimple() && other.week() < own.week());
        Optional<Entrant> simple =
                closest(all, other -> !own.isSimple() && other.isSimple() && other.week() == own.week());
        return Stream.of(weekBefore, simple, peer).flatMap(Optional::stream);
    }

    /** Prefers the latest week, then the project's own code, then unchanged settings, then the order given. */
    private static Optional<Entrant> closest(List<Entrant> all, Predicate<Entrant> related) {
        return all.stream()
                .filter(related)
                .sorted(Comparator.comparingInt(Entrant::week)
                        .reversed()
                        .thenComparing(Entrant::isLearners)
                        .thenComparing(entrant -> entrant.name().contains(":")))
                .findFirst();
    }
}
