package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.cluster.v1.GroupStatus;
import kvstore.net.KvClient;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clusters with a long election timeout, in which one follower may have the default. */
@LongTest
@Timeout(600)
class ElectionTimeoutIT {
    private static final byte[] KEY = "key".getBytes(UTF_8);

    private TestCluster cluster;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        cluster = TestCluster.started(3, directory, TestCluster.STABLE);
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    @Test
    void noElectionStartsBeforeTheTimeout() throws Exception {
        String leader = cluster.leader();
        long beforeLastContact = System.nanoTime();
        put(leader);
        long last = group(leader).getApplied();
        Eventually.isTrue(() -> cluster.statuses().keySet().stream()
                .allMatch(name -> group(name).getApplied() >= last));

        cluster.stop(leader);

        assertThat(cluster.leader()).isNotEqualTo(leader);
        assertThat(Duration.ofNanos(System.nanoTime() - beforeLastContact))
                .isGreaterThanOrEqualTo(TestCluster.STABLE.electionTimeout());
    }

    /** Ratis' own heartbeats would be two seconds apart, so the follower would lose its idle leader after each one. */
    @Test
    void followerWithAShorterTimeoutKeepsItsLeader() throws Exception {
        String follower = cluster.follower();
        cluster.restart(follower, TestCluster.FAST);
        AtomicLong lastWithoutLeader = new AtomicLong(System.nanoTime());

        Eventually.isTrue(() -> {
            if (group(follower).getLeader().isEmpty()) {
                lastWithoutLeader.set(System.nanoTime());
            }
            return System.nanoTime() - lastWithoutLeader.get()
                    > Duration.ofSeconds(3).toNanos();
        });
    }

    @Test
    void theThirdNodeKeepsTheLeaderInItsPlaceWhenOneFollowerIsCutOffFromIt() throws Exception {
        String leader = cluster.leader();
        String follower = cluster.follower();
        cluster.restart(follower, TestCluster.FAST);
        Eventually.isTrue(() -> !group(follower).getLeader().isEmpty());

        cluster.node(leader)
                .allowExperiments(List.of(cluster.node(follower).status().getNode()));
        cluster.node(follower)
                .allowExperiments(List.of(cluster.node(leader).status().getNode()));
        Eventually.isTrue(() -> group(follower).getLeader().isEmpty());
        put(leader);

        assertThat(cluster.leader()).isEqualTo(leader);
    }

    private GroupStatus group(String name) {
        return cluster.node(name).status().getGroups(0);
    }

    private void put(String through) throws IOException {
        try (KvClient client = cluster.client(through)) {
            client.put(KEY, KEY);
        }
    }
}
