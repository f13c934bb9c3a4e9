package kvstore.lab.experiments;

import java.io.IOException;
import kvstore.StorageEngine;

/** The body of an experiment. */
@FunctionalInterface
interface ExperimentBody {
    /**
     * Tries to make an engine violate a guarantee.
     *
     * @param tally counts the cases checked, to report how many it took to find a violation
     * @throws kvstore.lab.BrokenPromise on the first violation
     * @throws IOException if the engine fails without an injected fault, which is also a violation
     */
    void run(StorageEngine engine, long seed, CheckCounts tally) throws IOException;
}
