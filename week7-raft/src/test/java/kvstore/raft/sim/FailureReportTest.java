package kvstore.raft.sim;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import kvstore.raft.sim.Step.Fate;
import org.junit.jupiter.api.Test;

class FailureReportTest {
    @Test
    void diagramNamesTheTermOfAnOutdatedMessage() {
        Scenario cluster = new Scenario(null);
        cluster.elect("n1", "n2");
        cluster.elect("n3", "n2");

        assertThatThrownBy(() -> cluster.await("the impossible", () -> {
                    cluster.deliver("n1", "n3", Fate.ARRIVES);
                    return false;
                }))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("sent in t1");
    }
}
