package kvstore.cluster.health;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A voter that could take over leadership now.
 *
 * @param hasFailed whether a recent transfer to this voter has failed
 * @param lastIndex the end of its log
 */
public record Candidate(String id, Fitness fitness, boolean hasFailed, long lastIndex) {
    /**
     * Chooses the next leader: the fittest candidate, then one to which no transfer has failed, then a preferred one, then
     * the one with the longest log.
     *
     * @param preferred tests the IDs of the candidates
     */
    public static Optional<Candidate> best(List<Candidate> candidates, Predicate<String> preferred) {
        return candidates.stream()
                .min(Comparator.comparing(Candidate::fitness)
                        .thenComparing(Candidate::hasFailed)
                        .thenComparing(candidate -> !preferred.test(candidate.id))
                        .thenComparing(Candidate::lastIndex, Comparator.reverseOrder()));
    }
}
