package kvstore.cluster.peers;

import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import kvstore.cluster.group.SnapshotWriteException;
import kvstore.cluster.node.FailingDisk;
import kvstore.cluster.node.TestCluster;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.Member;
import kvstore.io.RealDisk;
import kvstore.net.Login;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@LongTest
class SnapshotTransferIT {
    /**
     * A member accepts no entries while it fetches a snapshot. If it waited forever, a group of three would have no
     * majority.
     */
    @Test
    @Timeout(300)
    void leaderPausedBeforeTheHandshakeTimesOut(@TempDir Path target) throws IOException {
        try (ServerSocket paused = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Member leader = Member.newBuilder()
                    .setId("n1")
                    .setAddress("127.0.0.1:" + paused.getLocalPort())
                    .build();

            assertThatIOException()
                    .isThrownBy(() -> SnapshotTransfer.fetch(
                            leader, Login.NONE, "group", target, RealDisk.instance(), new CompletableFuture<>()))
                    .isNotInstanceOf(SnapshotWriteException.class)
                    .withMessageContaining("did not send a complete snapshot")
                    .withMessageContaining("Keepalive failed");
        }
    }

    @Test
    @Timeout(300)
    void localDiskFailureIsDistinguishedFromSenderFailure(@TempDir Path nodes, @TempDir Path target) throws Exception {
        try (TestCluster cluster = TestCluster.started(1, nodes)) {
            GroupStatus group = cluster.node("n1").status().getGroups(0);
            FailingDisk full = new FailingDisk();
            full.allow(1); // allows only the creation of an empty file

            assertThatIOException()
                    .isThrownBy(() -> SnapshotTransfer.fetch(
                            group.getMembers(0),
                            Login.NONE,
                            group.getGroup(),
                            target,
                            full.disk(),
                            new CompletableFuture<>()))
                    .isInstanceOf(SnapshotWriteException.class)
                    .withMessageContaining("will stop");
        }
    }
}
