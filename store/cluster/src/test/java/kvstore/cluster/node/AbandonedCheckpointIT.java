package kvstore.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import kvstore.repeat.GateTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AbandonedCheckpointIT {
    @Test
    @GateTest
    void restartDeletesTheCheckpointOfAnInterruptedSnapshotTransfer(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = TestCluster.started(1, directory)) {
            String group = cluster.node("n1").status().getGroups(0).getGroup();
            cluster.stop("n1");
            Path checkpoint = cluster.directoryOf("n1").resolve(group).resolve("copy-" + UUID.randomUUID());
            Files.createFile(Files.createDirectory(checkpoint).resolve("MANIFEST"));

            cluster.start("n1");

            assertThat(checkpoint).doesNotExist();
        }
    }
}
