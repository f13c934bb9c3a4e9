package kvstore.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kvstore.cluster.hosting.HostedGroup;
import kvstore.cluster.members.Quorum;
import kvstore.cluster.ratis.RatisInternals;
import kvstore.cluster.v1.GroupStatus;
import kvstore.net.KvClient;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** P18: the status names disks that hang. */
@LongTest
@Timeout(300)
class StalledDisksIT {
    @Test
    void statusReportsHungFollowersAndStalledCommitsUntilTheDisksRecover(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = TestCluster.started(3, directory, TestCluster.STABLE);
                KvClient client = cluster.client()) {
            byte[] key = {1};
            client.put(key, key);
            ClusterNode leader = cluster.node(cluster.leader());
            ClusterNode follower = cluster.node(cluster.follower());
            long term = replicaOn(leader).getTerm();
            CompletableFuture<Boolean> recovered = new CompletableFuture<>();
            try {
                for (ClusterNode node : List.of(follower, cluster.node(cluster.follower(cluster.follower())))) {
                    RatisInternals.beforeFsync(node.groups().first().member(), recovered::join);
                }
                var _ = client.putAsync(key, key);

                Eventually.isTrue(() -> replicaOn(leader).getTrouble().contains("has committed nothing"));
                Eventually.isTrue(() -> replicaOn(follower).getTrouble().contains("check this node's disk"));
                assertThat(replicaOn(leader).getCommitStallMillis()).isGreaterThanOrEqualTo(10_000);
                assertThat(Quorum.of(replicaOn(leader)).counts(follower.status()))
                        .isFalse();
            } finally {
                recovered.complete(true);
            }

            Eventually.isTrue(() -> replicaOn(leader).getTrouble().isEmpty()
                    && !replicaOn(follower).getDiskStalled());
            assertThat(replicaOn(leader).getTerm()).isEqualTo(term);
        }
    }

    @Test
    void electionDoesNotHideAHungFsync(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = TestCluster.started(3, directory, TestCluster.STABLE);
                KvClient client = cluster.client()) {
            String name = cluster.follower();
            HostedGroup hung = cluster.node(name).groups().first();
            CompletableFuture<Boolean> recovered = new CompletableFuture<>();
            try {
                RatisInternals.beforeFsync(hung.member(), recovered::join);
                client.put(new byte[] {1}, new byte[] {1});
                Eventually.isTrue(() -> hung.monitor().health().diskStalled());
                long term = hung.member().term();

                cluster.moveLeader(cluster.follower(name));

                Eventually.isTrue(() -> hung.member().term() > term);
                hung.monitor().sample();
                assertThat(hung.monitor().health().diskStalled()).isTrue();
            } finally {
                recovered.complete(true);
            }
        }
    }

    /** A pause of the process also suspends the probes. */
    @Test
    void peerThatWasNotProbedDoesNotCountAsCutOff(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = TestCluster.started(3, directory, TestCluster.STABLE)) {
            HostedGroup leader = cluster.node(cluster.leader()).groups().first();
            Eventually.isTrue(() -> leader.neighbours().heard().size() == 2);

            leader.housekeeping().close();
            long timeout = TestCluster.STABLE.unreachableTimeout().toMillis();
            Eventually.isTrue(() -> leader.neighbours().silentFor(timeout).size() == 2);

            assertThat(leader.neighbours().silentFor(timeout).keySet()).noneMatch(leader.neighbours()::isCutOff);
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void statusReportsADiskThatHangsWhileItStoresAVote(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = TestCluster.started(3, directory, TestCluster.STABLE)) {
            String name = cluster.follower();
            ClusterNode hung = cluster.node(name);
            String group = replicaOn(hung).getGroup();
            Path pipe = cluster.directoryOf(name).resolve(Path.of(group, "log", group, "current", "raft-meta.tmp"));
            // Ratis blocks in opening the pipe, until it has a reader.
            assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                    .isZero();
            try {
                cluster.moveLeader(cluster.follower(name));

                Eventually.isTrue(() -> replicaOn(hung).getTrouble().contains("check this node's disk"));
                assertThat(Quorum.of(replicaOn(hung)).counts(hung.status())).isFalse();
            } finally {
                new RandomAccessFile(pipe.toFile(), "rw").close();
            }
        }
    }

    private static GroupStatus replicaOn(ClusterNode node) {
        return node.status().getGroups(0);
    }
}
