package kvstore.lab.bugs;

import java.util.Map;
import kvstore.raft.trace.Simulator;

/** Loads a second copy of the Raft simulator with modified node classes. */
public final class MutatedSimulator {
    private MutatedSimulator() {}

    /**
     * Returns a simulator in a separate class loader. The original classes are unaffected.
     *
     * @param classes the bytecode of the modified classes, by class name
     */
    public static Simulator simulator(Map<String, byte[]> classes) throws ReflectiveOperationException {
        return (Simulator) EngineLoader.ofRaft(classes)
                .loadClass(Simulator.IMPLEMENTATION)
                .getDeclaredConstructor()
                .newInstance();
    }
}
