package kvstore.production.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kvstore.cluster.node.TestCluster;
import kvstore.net.KvClient;
import kvstore.production.recovery.Recovery.LostQuorum;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Uses the directories of a stopped cluster with the voter n1 and the learner n2. */
@LongTest
@Timeout(300)
class LostQuorumIT {
    @TempDir
    private static Path nodes;

    @TempDir
    private Path scratch;

    @BeforeAll
    static void createCluster() throws Exception {
        try (TestCluster cluster = TestCluster.started(1, nodes)) {
            cluster.add("n2");
            try (KvClient client = cluster.client()) {
                client.put("k".getBytes(UTF_8), "v".getBytes(UTF_8));
            }
            assertThat(cluster.learners("n1")).containsExactly("n2");
        }
    }

    @Test
    void lostLearnerDoesNotCostTheQuorum() throws IOException {
        assertThat(lostQuorums("n1")).isEmpty();
    }

    @Test
    void learnerIsNoQuorumHoweverOftenItsDirectoryIsGiven() throws IOException {
        assertThat(lostQuorums("n2", "n2")).containsExactly(new LostQuorum(Optional.empty(), 1, List.of("n1")));
    }

    private List<LostQuorum> lostQuorums(String... names) throws IOException {
        return Recovery.from(Stream.of(names).map(nodes::resolve).toList(), scratch, TestCluster.options())
                .lostQuorums();
    }
}
