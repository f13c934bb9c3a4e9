package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import kvstore.WriteBatch;
import kvstore.cluster.health.LeaderRule;
import kvstore.cluster.hosting.HostedGroup;
import kvstore.cluster.v1.GroupStatus;
import kvstore.io.Disk;
import kvstore.net.KvClient;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** P17 and P18: a disk hangs while a replica reads a table. */
@LongTest
@Timeout(300)
class HungReadsIT {
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final byte[] KEY = "key".getBytes(UTF_8);
    private static final CompletableFuture<Boolean> HEALTHY = CompletableFuture.completedFuture(true);

    /** The nodes whose reads hang, each until its future completes. */
    private final Map<String, CompletableFuture<Boolean>> hung = new ConcurrentHashMap<>();

    @SuppressWarnings("NullAway.Init")
    private TestCluster cluster;

    @SuppressWarnings("NullAway.Init")
    private KvClient client;

    @BeforeEach
    void startWithTheKeyInATable(@TempDir Path directory) throws Exception {
        cluster = TestCluster.started(3, directory);
        try (KvClient first = cluster.client()) {
            first.put(KEY, KEY);
        }
        long written = replica(cluster.leader()).getApplied();
        Eventually.isTrue(() -> NODES.stream().allMatch(node -> replica(node).getApplied() >= written));
        cluster.stopAll();
        for (String node : NODES) {
            cluster.start(node, TestCluster.options().withBlockCacheBytes(0).withDisk(diskOf(node)));
        }
        client = cluster.client();
        client.put(new byte[] {1}, KEY);
    }

    @AfterEach
    void stop() throws IOException {
        NODES.forEach(this::recover);
        client.close();
        cluster.close();
    }

    @Test
    void followersReplaceALeaderWhoseReadHangs() throws Exception {
        String leader = cluster.leader();
        String follower = cluster.follower();

        hangInAWrite(List.of(leader));

        Eventually.isTrue(() -> replica(leader).getRole() != GroupStatus.Role.LEADER);
        try (KvClient other = cluster.client(follower)) {
            other.put(new byte[] {2}, KEY);
            assertThat(other.get(new byte[] {2})).isEqualTo(KEY);
        }
    }

    @Test
    void leaderThatHangsOnlyInAClientsReadTransfersLeadership() throws Exception {
        String leader = cluster.leader();
        String follower = cluster.follower();
        hung.put(leader, new CompletableFuture<>());

        var _ = client.getAsync(KEY);

        Eventually.isTrue(() -> replica(leader).getRole() != GroupStatus.Role.LEADER);
        try (KvClient other = cluster.client(follower)) {
            assertThat(other.get(KEY)).isEqualTo(KEY);
        }
    }

    @Test
    void leadershipIsNotTransferredToAStalledFollower() throws Exception {
        String leader = cluster.leader();
        List<String> followers =
                NODES.stream().filter(node -> !node.equals(leader)).toList();
        hangInAWrite(followers);
        Eventually.isTrue(
                () -> followers.stream().allMatch(node -> replica(node).getDiskStalled()));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.moveLeader(""))
                .withMessageContaining("no other voter");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.moveLeader(followers.get(0)))
                .withMessageContaining("is stalled");

        assertThat(cluster.leader()).isEqualTo(leader);
    }

    @Test
    void readsThatHangOnAllNodesAreReportedAndCauseNoElection() throws Exception {
        String leader = cluster.leader();
        long term = replica(leader).getTerm();

        hangInAWrite(NODES);

        Eventually.isTrue(() -> NODES.stream().allMatch(node -> replica(node).getDiskStalled()));
        assertThat(replica(leader).getTrouble()).contains("has not been applied", "check this node's disk");
        assertThat(replica(leader).getTerm()).isEqualTo(term);
    }

    @Test
    void leaderStaysIfItFinishesASlowEntryShortlyAfterItsFollowers() throws Exception {
        String leader = cluster.leader();
        long term = replica(leader).getTerm();
        HostedGroup group = cluster.node(leader).groups().first();
        Duration delay = LeaderRule.resignationDelay(group.member().timing());
        hangInAWrite(NODES);
        awaitStall(group, delay);

        NODES.stream().filter(node -> !node.equals(leader)).forEach(this::recover);
        Eventually.isTrue(group.monitor()::isOvertakenByAQuorum);
        awaitStall(group, group.monitor().stalls().apply().plus(delay.dividedBy(3))); // long enough for an election
        recover(leader);

        assertThat(NODES).allMatch(node -> replica(node).getTerm() == term);
    }

    private static void awaitStall(HostedGroup group, Duration length) throws Exception {
        Eventually.isTrue(() -> group.monitor().stalls().apply().compareTo(length) > 0);
    }

    /** A put with a TTL reads the key's previous deadline while it is applied. */
    private void hangInAWrite(List<String> nodes) {
        nodes.forEach(node -> hung.put(node, new CompletableFuture<>()));
        var _ = client.writeAsync(new WriteBatch().put(KEY, KEY, Duration.ofHours(1)));
    }

    private void recover(String node) {
        hung.getOrDefault(node, HEALTHY).complete(true);
    }

    private GroupStatus replica(String node) {
        return cluster.node(node).status().getGroups(0);
    }

    private Disk diskOf(String node) {
        return new InterceptedReads(() -> hung.getOrDefault(node, HEALTHY).join());
    }
}
