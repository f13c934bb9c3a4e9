package kvstore.lab.experiments;

import java.time.Duration;
import java.util.Optional;
import kvstore.lab.BrokenPromise;

/**
 * The result of an experiment.
 *
 * @param broken the first violation with its description, or empty if there was none
 * @param failedByItself whether the violation is an operation that failed without an injected fault, rather than a
 *     failed check
 * @param tried the number of cases checked
 */
public record ExperimentResult(Optional<BrokenPromise> broken, boolean failedByItself, long tried, Duration took) {}
