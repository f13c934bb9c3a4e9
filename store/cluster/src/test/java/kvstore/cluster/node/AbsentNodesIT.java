package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kvstore.cluster.state.LiveDirectory;
import kvstore.cluster.v1.Member;
import kvstore.io.RealDisk;
import kvstore.net.KvClient;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Cluster behavior when nodes go down and return. */
@Timeout(600)
@Execution(ExecutionMode.CONCURRENT)
@LongTest
class AbsentNodesIT {
    @TempDir
    private Path directory;

    @Test
    void failoverIsOnlyAPauseForClients() throws Exception {
        try (TestCluster cluster = TestCluster.started(3, directory);
                KvClient client = cluster.client()) {
            client.put(bytes("a"), bytes("1"));

            cluster.stop(cluster.leader());

            assertThat(client.get(bytes("a"))).isEqualTo(bytes("1"));
            client.put(bytes("a"), bytes("2"));
            assertThat(client.get(bytes("a"))).isEqualTo(bytes("2"));
        }
    }

    @Test
    void aLeaderThatWasStoppedComesBackThoughTheLogBeginsWhereItEnded() throws Exception {
        try (TestCluster cluster = TestCluster.started(3, directory);
                KvClient client = cluster.client()) {
            client.put(bytes("a"), bytes("1"));
            String first = cluster.leader();
            cluster.stop(first);
            client.put(bytes("a"), bytes("2"));
            String second = cluster.leader();
            Eventually.isTrue(() -> {
                client.put(bytes("a"), bytes("2"));
                client.flush();
                return !hasLogFromBefore(cluster.directoryOf(second));
            });

            cluster.start(first);
            for (String name : List.of("n1", "n2", "n3")) {
                if (!name.equals(first) && !name.equals(second)) {
                    cluster.stop(name);
                }
            }

            client.put(bytes("a"), bytes("3")); // the quorum needs the restarted node
            assertThat(client.get(bytes("a"))).isEqualTo(bytes("3"));
        }
    }

    @Test
    void aNodeThatWasRemovedWhileDownStopsEvenIfItDoesNotKnowTheLeader() throws Exception {
        try (TestCluster cluster = TestCluster.started(3, directory, TestCluster.STABLE);
                KvClient client = cluster.client()) {
            String removed = cluster.follower();
            cluster.stop(removed);
            client.put(bytes("a"), bytes("1")); // the removed node can never catch up
            try (NodeClient leader = new NodeClient(cluster.address(cluster.leader()))) {
                leader.remove(removed);
            }
            cluster.add("n4");
            cluster.moveLeader("n4"); // a leader from the old configuration would shut the node down through Ratis

            cluster.start(removed);

            assertThatThrownBy(() -> cluster.node(removed).hasEnded(TimeUnit.MINUTES.toMillis(2)))
                    .hasMessageContaining("does not belong to the cluster any more");
        }
    }

    /** Returns whether the log written by an earlier leader is still present. */
    private static boolean hasLogFromBefore(Path node) throws IOException {
        return LiveDirectory.files(node).stream()
                .anyMatch(file -> file.getFileName().toString().startsWith("log_0-"));
    }

    @Test
    void requestsNameMissingNodesWithoutAQuorumAndResumeWithOne() throws Exception {
        try (TestCluster cluster = TestCluster.started(3, directory);
                KvClient patient = cluster.client()) {
            patient.put(bytes("a"), bytes("1"));
            Eventually.isTrue(() -> cluster.node("n1").status().getHeardCount() == 2);
            cluster.stop("n2");
            cluster.stop("n3");
            Eventually.isTrue(
                    () -> cluster.node("n1").status().getGroups(0).getTrouble().contains("2 of them"));

            // On a busy machine the client may time out before the node's response arrives.
            String refusal = Eventually.present(() -> Optional.of(failureOfAPut(cluster.address("n1")))
                    .filter(message -> message.contains("2 of 3 nodes are needed")));
            assertThat(refusal).contains("n2 (last seen at", "n3 (last seen at");
            CompletableFuture<?> waits = patient.putAsync(bytes("c"), bytes("1"));
            cluster.start("n2");

            waits.get(5, TimeUnit.MINUTES);
            assertThat(patient.get(bytes("c"))).isEqualTo(bytes("1"));
        }
    }

    private static String failureOfAPut(String address) {
        return assertThrows(IOException.class, () -> {
                    try (KvClient hasty = KvClient.connect(address, Duration.ofSeconds(1))) {
                        hasty.put(bytes("b"), bytes("1"));
                    }
                })
                .toString();
    }

    @Test
    void aNodeThatLostItsDirectoryIsReplacedByANewOne() throws Exception {
        try (TestCluster cluster = TestCluster.started(3, directory);
                KvClient client = cluster.client()) {
            for (int i = 0; i < 200; i++) {
                client.put(bytes("k" + i), bytes("v" + i));
            }
            String lost = cluster.follower();
            String there = cluster.leader();
            cluster.stop(lost);

            try (ClusterNode replacement = ClusterNode.join(
                    directory.resolve("new"),
                    TestCluster.newMember(lost),
                    cluster.address(there),
                    lost,
                    TestCluster.options())) {
                assertThat(replacement.status().getGroups(0).getMembersList())
                        .hasSize(3)
                        .anyMatch(member ->
                                member.getId().equals(replacement.status().getNode()));
                client.put(bytes("after"), bytes("1"));
                try (KvClient direct = KvClient.connect(replacement.address())) {
                    assertThat(direct.get(bytes("k199"))).isEqualTo(bytes("v199"));
                    assertThat(direct.get(bytes("after"))).isEqualTo(bytes("1"));
                }
            }
        }
    }

    @Test
    void aNodeKeepsItsDataAndItsPlaceUnderAnotherAddress() throws Exception {
        try (TestCluster cluster = TestCluster.started(3, directory);
                KvClient client = cluster.client()) {
            client.put(bytes("a"), bytes("1"));
            String moving = cluster.follower();
            cluster.stop(moving);

            Member elsewhere = TestCluster.newMember(moving);
            ClusterNode.move(
                    cluster.directoryOf(moving),
                    elsewhere.getAddress(),
                    elsewhere.getLogAddress(),
                    RealDisk.instance());
            cluster.start(moving);
            cluster.awaitMemberAt(elsewhere.getAddress());
            cluster.stop(cluster.leader()); // the quorum now needs the relocated node

            client.put(bytes("b"), bytes("2"));
            assertThat(client.get(bytes("a"))).isEqualTo(bytes("1"));
        }
    }

    @Test
    void aPortThatIsInUseIsNamed() throws Exception {
        try (TestCluster cluster = TestCluster.started(1, directory.resolve("one"))) {
            Path other = directory.resolve("other");
            var taken = TestCluster.newMember("n1").toBuilder()
                    .setAddress(cluster.address("n1"))
                    .build();
            ClusterNode.create(other, UUID.randomUUID(), UUID.randomUUID(), taken, List.of(taken), RealDisk.instance());

            assertThatThrownBy(() -> ClusterNode.start(other, TestCluster.options()))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("in use");
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
