package kvstore.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import kvstore.cli.Run;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.v1.Member;
import kvstore.io.RealDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Store commands must not touch the data of a cluster node. */
class DirectoryOfANodeTest {
    @TempDir
    private Path directory;

    @Test
    void aStoreInsideANodeIsRefusedWithTheWayOut() throws IOException {
        Member self = Member.newBuilder()
                .setId("n1-000001")
                .setAddress("127.0.0.1:1")
                .setLogAddress("127.0.0.1:2")
                .build();
        ClusterNode.create(directory, UUID.randomUUID(), UUID.randomUUID(), self, List.of(self), RealDisk.instance());
        Run run = new Run(directory.resolve("inside"));

        assertThat(run.kv("put", "fig", "ripe")).isNotZero();

        assertThat(run.errors()).contains("kv cluster recover --from " + directory);
    }

    @Test
    void aFileOfAnotherProgramMakesNoNode() throws IOException {
        Files.writeString(directory.resolve("NODE"), "v20.11.0, as the build needs it\n");

        assertThat(new Run(directory.resolve("data")).kv("put", "fig", "ripe")).isZero();
    }
}
