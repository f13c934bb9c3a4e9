package kvstore.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.StoreOptions;
import kvstore.cluster.v1.Member;
import kvstore.io.Disk;
import kvstore.io.RealDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoredNodeBuilderTest {
    private static final Disk REAL = RealDisk.instance();
    private static final Member SELF = Member.newBuilder()
            .setId("n1-000001")
            .setAddress("127.0.0.1:7401")
            .setLogAddress("127.0.0.1:7601")
            .build();

    @TempDir
    private Path directory;

    @Test
    void interruptedBuildOfAProtectedNodeLeavesNoOpenNodeAndCanBeRepeated() throws IOException {
        boolean isComplete = false;
        for (int changes = 0; !isComplete; changes++) {
            Path node = directory.resolve("after-" + changes);
            FailingDisk failing = new FailingDisk();
            failing.allow(changes);
            try {
                build(node, failing.disk());
                isComplete = true;
            } catch (IOException crash) {
                if (!ClusterNode.isNode(node, REAL)) {
                    build(node, REAL);
                }
            }

            assertThat(RestoredNodeBuilder.isProtected(node, REAL))
                    .as("%s", node)
                    .isTrue();
        }
    }

    private static void build(Path node, Disk disk) throws IOException {
        try (RestoredNodeBuilder next =
                RestoredNodeBuilder.begin(node, SELF, StoreOptions.defaults().withDisk(disk))) {
            next.protect();
            var _ = next.finish();
        }
    }
}
