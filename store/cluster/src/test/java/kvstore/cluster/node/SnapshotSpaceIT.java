package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import kvstore.cluster.v1.GroupStatus;
import kvstore.net.KvClient;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@LongTest
@Timeout(300)
class SnapshotSpaceIT {
    /** The snapshot takes less than 1 MiB, and the reserve 50 MiB. */
    private static final String SHORTAGE = "needs 51 MiB of free disk space; free up 11 MiB";

    private final LimitedDisk disk = new LimitedDisk();

    @TempDir
    private Path directory;

    @Test
    void followerReportsTheMissingSpaceAndCatchesUpOnceItIsFree() throws Exception {
        try (TestCluster cluster = TestCluster.started(3, directory, TestCluster.STABLE);
                KvClient client = cluster.client()) {
            String lagging = StalledSnapshotIT.leaveFollowerBehind(cluster);
            disk.setFreeMegabytes(40);

            cluster.start(lagging, disk.disk());

            Eventually.isTrue(() -> status(cluster, lagging).getTrouble().contains(SHORTAGE));
            client.put("key".getBytes(UTF_8), "value".getBytes(UTF_8));
            long written = status(cluster, cluster.leader()).getCommitted();
            assertThat(status(cluster, lagging).getRole()).isEqualTo(GroupStatus.Role.FOLLOWER);
            assertThat(status(cluster, lagging).getApplied()).isLessThan(written);

            disk.setFreeMegabytes(51);

            Eventually.isTrue(() -> status(cluster, lagging).getApplied() >= written);
            assertThat(status(cluster, lagging).getTrouble()).isEmpty();
        }
    }

    @Test
    void waitingFollowerCatchesUpFromTheNextLeader() throws Exception {
        try (TestCluster cluster = TestCluster.started(3, directory, TestCluster.STABLE)) {
            String lagging = StalledSnapshotIT.leaveFollowerBehind(cluster);
            disk.setFreeMegabytes(40);
            cluster.start(lagging, disk.disk());
            Eventually.isTrue(() -> status(cluster, lagging).getTrouble().contains(SHORTAGE));
            long written = status(cluster, cluster.leader()).getCommitted();
            long term = status(cluster, lagging).getTerm();

            cluster.stop(cluster.leader());
            Eventually.isTrue(() -> status(cluster, lagging).getTerm() > term);
            disk.setFreeMegabytes(51);

            Eventually.isTrue(() -> status(cluster, lagging).getApplied() > written);
        }
    }

    private static GroupStatus status(TestCluster cluster, String name) {
        return cluster.node(name).status().getGroups(0);
    }
}
