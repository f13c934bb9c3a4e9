package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kvstore.cluster.v1.GroupStatus;
import kvstore.net.KvClient;
import kvstore.net.StoreConnection;
import kvstore.net.v1.Get;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Network partitions between running nodes. */
@Timeout(1_200)
@LongTest
class CutsIT {
    private static final List<String> ALL = List.of("n1", "n2", "n3");

    private static final long HOUR_MILLIS = 3_600_000;

    @TempDir
    private static Path directory;

    private static TestCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster = TestCluster.started(3, directory);
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    /** Returns once all nodes follow a leader that can commit a write. Until then an election may be in progress. */
    @AfterEach
    void heal() throws Exception {
        for (String name : ALL) {
            cluster.node(name).allowExperiments(List.of());
        }
        try (KvClient client = cluster.client(ALL.get(0))) {
            client.put("healed".getBytes(UTF_8), "1".getBytes(UTF_8));
        }
        Eventually.isTrue(() -> !leaderKnownTo(ALL.get(0)).isEmpty()
                && ALL.stream().map(this::leaderKnownTo).distinct().count() == 1);
    }

    /** Blocks traffic on both nodes, as {@code kv cluster cut} does. */
    private void cut(String one, String other) {
        cutOff(one, Stream.of(other));
        cutOff(other, Stream.of(one));
    }

    private void cutOff(String name, Stream<String> more) {
        List<String> before = cluster.node(name).status().getCutOffList();
        cluster.node(name)
                .allowExperiments(
                        Stream.concat(before.stream(), more.map(this::idOf)).toList());
    }

    private String idOf(String name) {
        return cluster.node(name).status().getNode();
    }

    private String leaderKnownTo(String name) {
        return cluster.node(name).status().getGroups(0).getLeader();
    }

    @Test
    void aLeaderThatIsCutOffFromAllOthersLosesTheLeadAndCatchesUpLater() throws Exception {
        String cutOff = cluster.leader();
        List<String> others = ALL.stream().filter(name -> !name.equals(cutOff)).toList();

        others.forEach(other -> cut(cutOff, other));

        Eventually.isTrue(() -> others.stream()
                .anyMatch(name -> cluster.node(name).status().getGroups(0).getRole() == GroupStatus.Role.LEADER));
        try (KvClient client = cluster.client(others.get(0))) {
            client.put("written-while-cut".getBytes(UTF_8), "1".getBytes(UTF_8));
        }
        Eventually.isTrue(() -> leaderKnownTo(cutOff).isEmpty());
        heal();
        try (KvClient client = cluster.client(cutOff)) {
            assertThat(client.get("written-while-cut".getBytes(UTF_8))).isEqualTo("1".getBytes(UTF_8));
        }
    }

    /** The node still considers itself leader, although another may have been elected. */
    @Test
    void aLeaderThatWasJustCutOffAnswersNoRead() throws Exception {
        String leader = cluster.leader();
        try (StoreConnection node = StoreConnection.open(cluster.address(leader))) {
            Eventually.isTrue(() -> get(node, 0).hasFound());

            cutOff(leader, ALL.stream().filter(name -> !name.equals(leader)));

            assertThat(get(node, 0).hasFound()).as("whether it answers").isFalse();
        }
    }

    @Test
    @DisplayName("Rule 3: a partitioned node does not report its data as fresh")
    void theAgeOfDataCountsFromTheCut() throws Exception {
        String follower = cluster.follower();
        try (StoreConnection node = StoreConnection.open(cluster.address(follower))) {
            Eventually.isTrue(() -> get(node, HOUR_MILLIS).getFound().getStalenessMillis() > 0);

            cutOff(follower, ALL.stream().filter(name -> !name.equals(follower)));
            long cutNanos = System.nanoTime();

            for (long millis = 0; millis < 2_000; millis = NANOSECONDS.toMillis(System.nanoTime() - cutNanos)) {
                assertThat(get(node, HOUR_MILLIS).getFound().getStalenessMillis())
                        .as("age that the node names, %d ms after it was cut off", millis)
                        .isGreaterThanOrEqualTo(millis);
            }
        }
    }

    /** @param staleMillis the maximum staleness; 0 for a linearizable read */
    private static Reply get(StoreConnection node, long staleMillis) throws Exception {
        Get.Builder get = Get.newBuilder().setKey(ByteString.copyFromUtf8("k")).setMaxStalenessMillis(staleMillis);
        return node.ask(Request.newBuilder().setGet(get).build()).get(1, TimeUnit.MINUTES);
    }
}
