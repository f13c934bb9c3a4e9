package kvstore.lab.faults;

import java.io.IOException;
import kvstore.StorageEngine;
import kvstore.io.sim.Fault;
import kvstore.io.sim.SimulatedDisk;
import kvstore.lab.BrokenPromise;
import kvstore.lab.CommitHistory;
import kvstore.lab.CrashScenario;
import kvstore.lab.Promise;

/** Fault injection for a scenario's file operations, one fault per run. A seed always produces the same operations. */
public final class FaultLaboratory {
    private final StorageEngine engine;
    private final FaultScenario scenario;
    private final long seed;
    private final InitialState beginning;

    /** @throws IOException if the scenario fails without any injected fault */
    public FaultLaboratory(StorageEngine engine, FaultScenario scenario, long seed) throws IOException {
        this.engine = engine;
        this.scenario = scenario;
        this.seed = seed;
        this.beginning = InitialState.of(engine, scenario, seed);
    }

    /**
     * Runs the scenario with one injected fault.
     *
     * @return whether the fault was triggered
     * @throws BrokenPromise if an acknowledged write is lost, or the store continues when it must stop, or stops when
     *     it must continue
     */
    public boolean strike(Fault fault) throws IOException {
        String where = engine.name() + " " + scenario.title() + ", seed " + seed + ", " + fault;
        SimulatedDisk disk = beginning.disk();
        CommitHistory commits = beginning.commits();
        commits.owedFrom(disk.operationCount());
        CrashScenario drawn = new CrashScenario(engine, scenario.durability(), disk, disk, commits, seed);
        StoreLifecycle life = new StoreLifecycle(drawn, scenario, fault, where);
        disk.inject(fault);
        try {
            life.run();
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            if (disk.faultsStruck() == 0) {
                throw new BrokenPromise(Promise.P6, "failed by itself: " + e + ": " + where, e);
            }
        }
        if (disk.faultsStruck() == 0) {
            return false;
        }
        disk.clearFaults();
        if (disk.openFiles() > 0) {
            throw new BrokenPromise(Promise.P6, disk.openFiles() + " files are left open: " + where);
        }
        new PostFaultCheck(drawn, life.checkpoints(), where).check(fault.countdown());
        return true;
    }
}
