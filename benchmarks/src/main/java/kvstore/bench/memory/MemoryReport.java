package kvstore.bench.memory;

import java.util.List;
import java.util.Map;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.workload.Plan;

/**
 * The results of {@code MemoryCommand}.
 *
 * @param command the command line as typed
 * @param smallHeap the JVM arguments of the run that measures memory
 * @param largeHeap the JVM arguments of the run that measures pauses; empty if that run was skipped
 */
public record MemoryReport(
        String command,
        MachineInfo machine,
        Plan plan,
        List<String> smallHeap,
        List<String> largeHeap,
        Map<String, Found> stores) {
    /**
     * The results of one store.
     *
     * @param failures the errors of failed runs, whose metrics are missing
     */
    public record Found(Map<String, Double> memory, Map<String, Double> pauses, List<String> failures) {}
}
