package kvstore.lab.replication;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import kvstore.io.sim.SimulatedDisk;
import kvstore.linearizable.Linearizability;

/** Searches for a failover that violates linearizability, by losing an acknowledged write or serving a stale read. */
public final class ReplicationLaboratory {
    private static final int SHORTEST = 3;
    private static final int LONGEST = 40;

    private final List<SimulatedDisk> disks;

    public ReplicationLaboratory() throws IOException {
        this.disks = ReplicaSet.create();
    }

    /**
     * A history that is not linearizable.
     *
     * @param run the run number, starting at 1
     * @param seed the seed that reproduces the run
     * @param history the client history, minimized and formatted for reading
     * @param story a log of the actions on the replicas
     */
    public record Finding(int run, long seed, String history, List<String> story) {
        public Finding {
            story = List.copyOf(story);
        }
    }

    /** Notified after each run. */
    @FunctionalInterface
    public interface Listener {
        void ran(int runs);
    }

    /** Returns the log of the actions on the replicas in a run of maximum length. */
    public List<String> story(ReplicationMode mode, long seed) throws IOException {
        return Failover.run(mode, seed, disks, LONGEST).story();
    }

    /** Searches for a violation. Short runs come first, so that the counterexample is short. */
    public Optional<Finding> search(ReplicationMode mode, long seed, int runs, Listener listener) throws IOException {
        for (int run = 1; run <= runs; run++) {
            int steps = SHORTEST + (int) ((long) (LONGEST - SHORTEST) * run / runs);
            Failover.Run result = Failover.run(mode, seed + run, disks, steps);
            Optional<String> violation = Linearizability.violation(result.history(), 0);
            if (violation.isPresent()) {
                return Optional.of(new Finding(run, seed + run, violation.get(), result.story()));
            }
            listener.ran(run);
        }
        return Optional.empty();
    }
}
