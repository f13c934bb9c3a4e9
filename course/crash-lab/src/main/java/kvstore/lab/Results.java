package kvstore.lab;

import java.util.List;

/**
 * The results of an exploration.
 *
 * @param violations the first violations only; {@code totals} has the full count
 */
public record Results(Experiment experiment, Totals totals, HeatMap heatMap, List<Finding> violations) {
    /** Returns the failure message for a violation: promise, state, seed and the command that reproduces it. */
    public String describe(Finding violation) {
        return violation.outcome().title() + " " + experiment.label() + ", seed " + experiment.seed() + ": "
                + violation.broken().map(BrokenPromise::getMessage).orElse(violation.state())
                + System.lineSeparator() + "  again: " + experiment.command(violation.state());
    }

    /** Throws a {@link BrokenPromise} that describes the first violation, if there is one. */
    public void requireNoViolation() {
        if (!violations.isEmpty()) {
            Finding first = violations.get(0);
            throw new BrokenPromise(
                    first.broken().map(BrokenPromise::promise).orElse(Promise.P8),
                    totals + System.lineSeparator() + describe(first));
        }
    }
}
