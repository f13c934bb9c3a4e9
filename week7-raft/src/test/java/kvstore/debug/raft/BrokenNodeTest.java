package kvstore.debug.raft;

import static org.assertj.core.api.Assertions.assertThat;

import kvstore.raft.sim.BrokenNodeRuns;
import org.junit.jupiter.api.Test;

/** Simulates clusters of {@link BrokenNode}. {@code kv learn check} draws a failing run, and saves it for the debugger. */
class BrokenNodeTest {
    /** The random runs reject a repair that only avoids the reported run, for example by never committing. */
    @Test
    void noCheckFails() {
        assertThat(BrokenNodeRuns.failureOfReportedRun(new BrokenNode.Factory()))
                .as("the failed check")
                .isEmpty();
        assertThat(BrokenNodeRuns.failureOfRandomRuns(new BrokenNode.Factory(), 200))
                .as("the failed check")
                .isEmpty();
    }
}
