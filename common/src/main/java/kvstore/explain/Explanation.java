package kvstore.explain;

import java.util.List;
import java.util.stream.Stream;

/**
 * The recorded steps of an operation.
 *
 * @param steps the steps, in order
 */
public record Explanation(List<Step> steps) {
    public Explanation {
        steps = List.copyOf(steps);
    }

    /** Returns the total duration of the steps, excluding the tracing overhead. */
    public long nanos() {
        return steps.stream().mapToLong(Step::nanos).sum();
    }

    /** Returns the sum of a metric over all steps. */
    public long sum(Figure stat) {
        return steps.stream().mapToLong(step -> step.count(stat).orElse(0)).sum();
    }

    /** Returns the distinct places, in the order in which they were first visited. */
    public List<Place> places() {
        return steps.stream().map(Step::place).distinct().toList();
    }

    /** Returns the steps at a place. */
    public List<Step> at(Place place) {
        Stream<Step> there = steps.stream().filter(step -> step.place().equals(place));
        return there.toList();
    }

    /**
     * Returns the result of a lookup: {@link Outcome#FOUND}, {@link Outcome#DELETED}, {@link Outcome#EXPIRED} or {@link
     * Outcome#ABSENT}.
     */
    public Outcome result() {
        Outcome last = steps.isEmpty() ? Outcome.ABSENT : steps.getLast().outcome();
        return last == Outcome.FOUND || last == Outcome.DELETED || last == Outcome.EXPIRED ? last : Outcome.ABSENT;
    }
}
