package kvstore.production.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.node.RestoredNodeBuilder;
import kvstore.cluster.node.TestCluster;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.net.KvClient;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The two lost nodes restart after a recovery. They form a majority, and contact the new node at the survivor's
 * address.
 */
@Timeout(300)
@LongTest
class LostNodesReturnIT {
    private static final byte[] KEY = bytes("owner");

    @TempDir
    private Path directory;

    @Test
    void neitherClusterGetsTheWritesOfTheOther() throws Exception {
        try (TestCluster old = TestCluster.started(3, directory.resolve("old"))) {
            NodeStatus survivor = old.node("n1").status();
            String others = old.address("n2") + "," + old.address("n3");
            old.stopAll();

            try (ClusterNode recovered = recover(old.directoryOf("n1"), survivor);
                    KvClient ofNew = TestCluster.connect(recovered.address())) {
                ofNew.put(KEY, bytes("new"));
                old.start("n2");
                old.start("n3");
                try (KvClient ofOld = TestCluster.connect(others)) {
                    assertThat(ofOld.get(KEY)).isNull();
                    ofOld.put(KEY, bytes("old"));

                    assertThat(ofNew.get(KEY)).isEqualTo(bytes("new"));
                    assertThat(ofOld.get(KEY)).isEqualTo(bytes("old"));
                    assertThat(recovered.status().getGroups(0).getMembersList()).hasSize(1);
                }
            }
        }
    }

    /** Recovers with the survivor's name and ports, as on the same machine. */
    private ClusterNode recover(Path from, NodeStatus survivor) throws Exception {
        Member self = Member.newBuilder()
                .setId(NodeName.newId("n1"))
                .setAddress(survivor.getAddress())
                .setLogAddress(survivor.getLogAddress())
                .build();
        Path data = directory.resolve("new");
        try (RestoredNodeBuilder next = RestoredNodeBuilder.begin(data, self, TestCluster.options())) {
            Recovery.from(List.of(from), directory, TestCluster.options()).restore(next);
            next.finish();
        }
        return ClusterNode.start(data, TestCluster.options());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
