package kvstore.cli.process;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import kvstore.cli.cluster.NodeProcesses;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;

class ProcessStateTest {
    @Test
    void psDetectsAPausedProcessWithoutProcfs() throws Exception {
        assumeTrue(PathLookup.has("ps", System.getenv("PATH")));
        Process waiting = new ProcessBuilder("cat").start();
        try {
            NodeProcesses.signal("STOP", waiting.toHandle());

            Eventually.isTrue(() -> ProcessState.asPsSays(waiting.pid()) == 'T');
        } finally {
            waiting.destroyForcibly();
        }
    }
}
