package kvstore.raft.trace;

import java.util.List;
import java.util.Optional;

/**
 * The aggregate results of one or more simulation runs.
 *
 * @param checksum a hash of the execution, which is equal for identical runs
 * @param rules the number of times that each rule was applied, in rule order
 * @param trace the trace of a replayed or failed run
 */
public record Findings(
        long runs,
        long steps,
        long leaders,
        long crashes,
        long snapshots,
        long changes,
        long checksum,
        List<Long> rules,
        Optional<FoundViolation> found,
        Optional<RunTrace> trace) {
    public Findings {
        rules = List.copyOf(rules);
    }

    /** Returns the number of rules that were applied at least once. */
    public long rulesDecided() {
        return rules.stream().filter(count -> count > 0).count();
    }
}
