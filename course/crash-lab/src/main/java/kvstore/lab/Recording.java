package kvstore.lab;

import java.io.IOException;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.DiskHistory;

/** The disk operations and commits recorded from running an experiment's scenario without a power loss. */
record Recording(Experiment experiment, DiskHistory history, CommitHistory commits) {
    static Recording of(Experiment experiment) throws IOException {
        CrashScenario scenario = CrashScenario.onNewDisk(experiment.engine(), experiment.scenario(), experiment.seed());
        scenario.run();
        return new Recording(experiment, scenario.disk().history(), scenario.commits());
    }

    CommitHistory.Bounds bounds(CrashState state) {
        return commits.afterPowerCut(state.operationCount());
    }
}
