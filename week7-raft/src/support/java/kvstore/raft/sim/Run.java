package kvstore.raft.sim;

import java.util.List;

/**
 * A sequence of steps applied to a new cluster. Impossible steps are skipped, so every subsequence of a run is a valid
 * run.
 */
public record Run(Setup setup, List<Step> steps) {
    public Run {
        steps = List.copyOf(steps);
    }
}
