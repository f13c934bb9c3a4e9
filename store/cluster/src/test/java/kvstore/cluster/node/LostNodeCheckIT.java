package kvstore.cluster.node;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import kvstore.cluster.v1.Member;
import kvstore.io.RealDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(600)
class LostNodeCheckIT {
    @Test
    void addressOfAMemberStartsNoNewClusterWhileItsPeersRun(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = TestCluster.started(3, directory)) {
            Member lost = ClusterNode.selfOf(cluster.directoryOf("n1"), RealDisk.instance());
            cluster.stop("n1");

            assertThatThrownBy(() -> LostNodeCheck.run(lost, cluster.nodeOptions(), Duration.ofMinutes(5)))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("--join ADDRESS --replaces NODE");

            cluster.stopAll();
            assertThatCode(() -> LostNodeCheck.run(lost, cluster.nodeOptions(), Duration.ofMillis(1)))
                    .doesNotThrowAnyException();
        }
    }
}
