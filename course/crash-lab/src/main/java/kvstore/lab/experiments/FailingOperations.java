package kvstore.lab.experiments;

import java.io.IOException;
import java.util.List;
import kvstore.StorageEngine;
import kvstore.io.sim.Fault;
import kvstore.lab.faults.FaultLaboratory;
import kvstore.lab.faults.FaultScenario;

/**
 * A sample of injected I/O faults. Each file operation fails in turn, once or permanently: with every fault effect in
 * one scenario, and with a single effect in the others.
 */
final class FailingOperations {
    private static final List<Fault.Effect> EFFECTS = List.of(Fault.Effect.values());

    private FailingOperations() {}

    static void run(StorageEngine engine, long seed, CheckCounts tally) throws IOException {
        for (FaultScenario scenario : FaultScenario.values()) {
            FaultLaboratory laboratory = new FaultLaboratory(engine, scenario, seed);
            int sweeps = scenario == FaultScenario.COMMITS ? EFFECTS.size() : 1;
            for (int sweep = 0; sweep < sweeps; sweep++) {
                boolean struck = true;
                for (int k = 1; struck; k++) {
                    Fault fault = Fault.at(k).with(EFFECTS.get((sweep + k) % EFFECTS.size()));
                    tally.tried();
                    // Appends and fsyncs alternate, so the parity of k alone could make every fsync fail permanently.
                    boolean isPermanent = (k % 2 == 0) == (sweep < EFFECTS.size() / 2);
                    struck = laboratory.strike(isPermanent ? fault.fromThenOn() : fault);
                }
            }
        }
    }
}
