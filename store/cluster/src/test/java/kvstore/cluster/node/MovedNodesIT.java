package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kvstore.cluster.members.BindAddress;
import kvstore.cluster.v1.Member;
import kvstore.io.RealDisk;
import kvstore.net.KvClient;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that change their address, and nodes at the address of another node. */
@LongTest
@Timeout(600)
class MovedNodesIT {
    @TempDir
    private Path directory;

    @Test
    void nodesFindEachOtherAgainWhenAllHaveNewAddresses() throws Exception {
        try (TestCluster cluster = TestCluster.started(3, directory)) {
            try (KvClient client = cluster.client()) {
                client.put(bytes("a"), bytes("1"));
            }
            cluster.stopAll();

            cluster.startAllElsewhere();

            try (KvClient client = cluster.client()) {
                assertThat(client.get(bytes("a"))).isEqualTo(bytes("1"));
            }
            for (String node : List.of("n1", "n2", "n3")) {
                cluster.awaitMemberAt(cluster.address(node)); // lets the next start find its peers
            }
        }
    }

    @Test
    void theOnlyNodeThatCanLeadHearsWhereTheOtherOneIs() throws Exception {
        try (TestCluster cluster = TestCluster.started(2, directory);
                KvClient client = cluster.client(cluster.leader())) {
            client.put(bytes("a"), bytes("1"));
            String moving = cluster.follower();
            cluster.stop(moving);
            CompletableFuture<?> put = client.putAsync(bytes("a"), bytes("2")); // makes the leader's log longer

            Member elsewhere = TestCluster.newMember(moving);
            ClusterNode.move(
                    cluster.directoryOf(moving),
                    elsewhere.getAddress(),
                    elsewhere.getLogAddress(),
                    RealDisk.instance());
            cluster.start(moving);

            assertThat(put).succeedsWithin(Duration.ofMinutes(2));
        }
    }

    @Test
    void ofTwoCopiesOfADirectoryOnlyTheOneThatWasFirstRuns() throws Exception {
        try (TestCluster cluster = TestCluster.started(3, directory, TestCluster.STABLE)) {
            String copied = cluster.follower();
            Path copy = directory.resolve("copy");
            cluster.stop(copied); // a running node renames temporary files, which would make the copy fail
            copy(cluster.directoryOf(copied), copy);
            cluster.start(copied);
            Member elsewhere = TestCluster.newMember(copied);
            ClusterNode.move(copy, elsewhere.getAddress(), elsewhere.getLogAddress(), RealDisk.instance());

            assertThatThrownBy(() -> ClusterNode.start(copy, cluster.nodeOptions()))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("is already running at " + cluster.address(copied))
                    .hasMessageContaining(copy.toString());

            cluster.stop(copied);
            try (ClusterNode first = ClusterNode.start(copy, cluster.nodeOptions())) {
                cluster.awaitMemberAt(first.address());
                assertThatThrownBy(() -> cluster.start(copied))
                        .isInstanceOf(IOException.class)
                        .hasMessageContaining("is already running at " + first.address());
            }
        }
    }

    @Test
    void ofTwoUndetectedClonesTheReachableOneSurvives() throws Exception {
        try (TestCluster cluster = TestCluster.started(3, directory)) {
            cluster.stopAll();
            Path copy = directory.resolve("copy");
            copy(cluster.directoryOf("n2"), copy);
            Member elsewhere = TestCluster.newMember("n2");
            ClusterNode.move(copy, elsewhere.getAddress(), elsewhere.getLogAddress(), RealDisk.instance());
            try (ClusterNode unknown = ClusterNode.start(copy, cluster.nodeOptions())) {
                cluster.start("n2");

                assertThatThrownBy(() -> unknown.hasEnded(TimeUnit.MINUTES.toMillis(5)))
                        .hasMessageContaining("is already running at " + cluster.address("n2"));
                assertThat(cluster.node("n2").hasEnded(0)).isFalse();
            }
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
    }

    @Test
    void nodeUsesSeparateBindAndAdvertisedAddresses() throws Exception {
        Member self = TestCluster.newMember("n1");
        ClusterNode.create(
                directory, TestCluster.anyId(), TestCluster.anyId(), self, List.of(self), RealDisk.instance());
        int port = TestCluster.portWithOneForTheLog();
        NodeOptions published =
                new NodeOptions(TestCluster.options(), Optional.of(BindAddress.parse("127.0.0.1:" + port)), List.of());

        try (ClusterNode node = ClusterNode.start(directory, published);
                NodeClient inside = new NodeClient("127.0.0.1:" + port)) {
            assertThat(inside.members().getMembersList()).containsExactly(self);
            assertThat(node.address()).isEqualTo(self.getAddress());
        }
    }

    @Test
    void aWildcardIsNoAddressByWhichOthersKnowANode() {
        Member self = Member.newBuilder()
                .setId("n1-000001")
                .setAddress("0.0.0.0:7401")
                .setLogAddress("0.0.0.0:7601")
                .build();

        assertThatThrownBy(() -> ClusterNode.create(
                        directory.resolve("new"),
                        TestCluster.anyId(),
                        TestCluster.anyId(),
                        self,
                        List.of(self),
                        RealDisk.instance()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("other machines cannot connect to 0.0.0.0:7401")
                .hasMessageContaining("--listen");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
