package kvstore.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import kvstore.cluster.contacts.Contacts;
import kvstore.cluster.members.BindAddress;
import kvstore.cluster.peers.Connectivity;
import kvstore.cluster.peers.NodeStatuses;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The link probes of real nodes. */
@LongTest
@Timeout(600)
class BrokenLinksIT {
    @TempDir
    private Path directory;

    @Test
    void joiningNodeNamesThePortThatTheLeaderCannotReach() throws Exception {
        try (TestCluster cluster = TestCluster.started(1, directory)) {
            String address = "127.0.0.1:" + TestCluster.portWithOneForTheLog();
            Member joining =
                    TestCluster.newMember("n2").toBuilder().setAddress(address).build();
            // The node listens on the default Raft port of its bind address, not on the advertised one.
            NodeOptions options =
                    new NodeOptions(TestCluster.options(), Optional.of(BindAddress.parse(address)), List.of());
            Thread join = new Thread(new FutureTask<>(
                    () -> ClusterNode.join(directory.resolve("n2"), joining, cluster.address("n1"), "", options)));
            join.start();
            try {
                NodeStatus status = Eventually.present(() -> NodeStatuses.at(List.of(address), new Contacts()).stream()
                        .filter(reported -> !reported.getJoin().getBrokenLinks().isEmpty())
                        .findFirst());
                String problem = status.getJoin().getBrokenLinks();

                assertThat(status.getGroups(0).getTrouble())
                        .as("the sentence that release 0.6.0 parses")
                        .startsWith("this node is joining, but n1 cannot reach");
                assertThat(problem)
                        .startsWith("n1 cannot reach the Raft port of n2 at " + joining.getLogAddress()
                                + ": the connection is refused")
                        .doesNotContain("client port");
            } finally {
                join.interrupt();
                join.join();
            }
        }
    }

    @Test
    void restartedNodeIsNotBlamedForItsDowntime() throws Exception {
        try (TestCluster cluster = TestCluster.started(3, directory)) {
            cluster.stop("n3");
            Eventually.isTrue(() -> cluster.node("n1").status().getLinkFaultsCount() == 2);
            NodeStatus stale = cluster.node("n1").status();

            cluster.start("n3");

            assertThat(new Connectivity(List.of(stale, cluster.node("n3").status())).faults())
                    .isEmpty();
            Eventually.isTrue(() -> cluster.node("n1").status().getLinkFaultsCount() == 0);
        }
    }
}
