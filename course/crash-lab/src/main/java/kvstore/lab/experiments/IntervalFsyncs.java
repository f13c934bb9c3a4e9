package kvstore.lab.experiments;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.io.sim.SimulatedDisk;
import kvstore.lab.BrokenPromise;
import kvstore.lab.CrashScenario;
import kvstore.lab.Promise;

/** Checks that INTERVAL mode fsyncs a commit promptly without an explicit sync. Waits in real time for the fsync. */
final class IntervalFsyncs {
    /**
     * The maximum number of waits for an fsync that is guaranteed within one second. Waits are counted rather than
     * timed, because a busy machine may pause the process.
     */
    private static final int MAX_WAITS = 100;

    private static final long WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private IntervalFsyncs() {}

    static void run(StorageEngine engine, long seed, CheckCounts tally) throws IOException {
        CrashScenario scenario = CrashScenario.onNewDisk(engine, Durability.INTERVAL, seed);
        SimulatedDisk disk = scenario.disk();
        try (KeyValueStore store = CrashScenario.open(engine, Durability.INTERVAL, disk)) {
            scenario.commit(store);
            while (!disk.history().pendingAfter(disk.operationCount()).isEmpty()) {
                if (tally.count() == MAX_WAITS) {
                    throw new BrokenPromise(
                            Promise.P1,
                            "a commit was not forced within " + MAX_WAITS + " waits of 20 ms: " + engine.name());
                }
                tally.tried();
                LockSupport.parkNanos(WAIT_NANOS);
            }
        }
    }
}
