package kvstore.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.v1.Member;
import kvstore.io.RealDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests startup of a node whose service passes {@code --new} on every start. */
class ClusterBootstrapTest {
    private static final Member PLACE = Member.newBuilder()
            .setAddress("127.0.0.1:7401")
            .setLogAddress("127.0.0.1:7601")
            .build();

    @TempDir
    Path directory;

    @Test
    void secondStartResumesTheSameNode() throws Exception {
        ClusterBootstrap.in(directory, Optional.empty(), PLACE);
        Member first = ClusterNode.selfOf(directory, RealDisk.instance());

        ClusterBootstrap.in(directory, Optional.of("n1"), PLACE);

        assertThat(ClusterNode.selfOf(directory, RealDisk.instance())).isEqualTo(first);
    }

    @Test
    void anotherNodesDirectoryIsRefused() throws Exception {
        ClusterBootstrap.in(directory, Optional.of("n2"), PLACE);

        assertThatThrownBy(() -> ClusterBootstrap.in(directory, Optional.of("n1"), PLACE))
                .hasMessageContaining("the node in " + directory + " is n2, not n1");
    }

    @Test
    void dataWithoutTheirNodeBeginNoSecondCluster() throws Exception {
        ClusterBootstrap.in(directory, Optional.empty(), PLACE);
        Files.createDirectory(directory.resolve("c9f0f895-0000-4000-8000-000000000000"));
        Files.delete(directory.resolve("NODE"));
        Files.delete(directory.resolve("NODE.copy"));

        assertThatThrownBy(() -> ClusterBootstrap.in(directory, Optional.empty(), PLACE))
                .hasMessageContaining("its NODE file is missing");
    }
}
