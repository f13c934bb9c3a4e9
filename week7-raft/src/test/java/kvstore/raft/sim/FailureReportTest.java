package kvstore.raft.sim;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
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

    @Test
    void diagramShowsThePreviousIndexAndTheCommitIndexOfAnAppend() {
        Scenario cluster = new Scenario(null, "nodes n1 n2 n3 n4 n5", "timeouts 1");
        String leader = cluster.awaitLeader(List.of("n1", "n2", "n3", "n4", "n5"));
        cluster.request("c1 put x=1", leader);
        cluster.request("c1 put x=2", leader);

        assertThatThrownBy(() -> cluster.await("the impossible", () -> false))
                .hasMessageContaining("previous 2, commit 1");
    }
}
