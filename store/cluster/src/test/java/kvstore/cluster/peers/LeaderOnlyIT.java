package kvstore.cluster.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.node.TestCluster;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Forwarding of administrative requests to the leader. */
@Timeout(600)
@LongTest
class LeaderOnlyIT {
    @TempDir
    Path directory;

    /** The follower learns the leader from the next heartbeat, without an election. */
    @Test
    void followerForwardsARequestThatArrivesRightAfterItsRestart() throws Exception {
        try (TestCluster cluster = TestCluster.started(3, directory, TestCluster.STABLE)) {
            String leader = cluster.leader();
            String follower = cluster.follower();
            cluster.stop(follower);
            cluster.start(follower);

            try (NodeClient restarted = new NodeClient(cluster.address(follower))) {
                restarted.moveLeader(leader);
            }

            assertThat(cluster.leader()).isEqualTo(leader);
        }
    }
}
