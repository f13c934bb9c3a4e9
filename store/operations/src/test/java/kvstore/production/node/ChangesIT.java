package kvstore.production.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.state.ClusterVersion;
import kvstore.net.KvClient;
import kvstore.net.Login;
import kvstore.net.RefusedException;
import kvstore.net.link.Encryption;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Configuration changes in a running cluster. */
@Timeout(600)
@LongTest
class ChangesIT {
    @TempDir
    private Path directory;

    private SupervisedCluster cluster;

    @BeforeEach
    void create() throws IOException {
        cluster = new SupervisedCluster(directory);
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    @Test
    void aRunningClusterGetsCertificatesWithTwoRestartsOfEachNode() throws Exception {
        cluster.startAll(Encryption.NONE);
        try (KvClient plain = cluster.client(Login.NONE)) {
            restartEach(cluster.tls().andPlain(), plain);
        }
        assertThat(cluster.status("n1").getWarningsList()).anyMatch(warning -> warning.contains("without --plain-too"));

        try (KvClient encrypted = cluster.client(cluster.admin())) {
            restartEach(cluster.tls(), encrypted);
        }

        assertThatThrownBy(() -> cluster.client(Login.NONE).close()).hasMessageContaining("speaks only TLS");
    }

    /**
     * Each write needs both running nodes, whatever their encryption. The leader restarts too, which forces an
     * election.
     */
    private void restartEach(Encryption encryption, KvClient client) throws Exception {
        for (String name : SupervisedCluster.NAMES) {
            cluster.stop(name);
            client.put(bytes(name), bytes("away"));
            cluster.start(name, encryption);
            cluster.awaitReady();
        }
    }

    @Test
    void peersElectALeaderOverTlsAndReportWhyTheOldOneIsDown() throws Exception {
        cluster.startAll(cluster.tls());
        String leader = cluster.leader();
        String other = cluster.followers().get(0);

        cluster.stop(leader);

        assertThat(cluster.leader()).isNotEqualTo(leader);
        Eventually.isTrue(() -> cluster.status(other).getAwayList().stream()
                .anyMatch(away -> away.getReason().contains("nothing listens")));
    }

    @Test
    void leaderTransfersLeadershipOnShutdown() throws Exception {
        cluster.startAll(Encryption.NONE);
        String leader = cluster.leader();

        Eventually.isTrue(() -> {
            cluster.running(leader).node().control().handOver();
            return !cluster.leader().equals(leader);
        });
    }

    @Test
    void aBackupIsNotedOnAllNodesWithoutASetting() throws Exception {
        cluster.startAll(Encryption.NONE);

        try (NodeClient node = new NodeClient(cluster.member("n2").getAddress())) {
            Eventually.isTrue(() -> {
                node.noteBackup();
                return cluster.status("n1").getLastBackupSeconds() > 0;
            });
            cluster.stop("n1");
            cluster.start("n1", Encryption.NONE);

            assertThat(cluster.status("n1").getLastBackupSeconds()).isPositive();
            assertThat(cluster.running("n2").node().control().settings().keySet())
                    .allMatch(ClusterVersion::isSetting);
        }
    }

    @Test
    void usersOutliveARestartOfAllNodes() throws Exception {
        cluster.startAll(cluster.tls());
        Login shop = cluster.nobody().withPassword("shop", cluster.addUser("shop"));
        cluster.close();

        cluster.startAll(cluster.tls());

        try (KvClient client = cluster.client(shop)) {
            assertThat(client.get(bytes("shop:1"))).isNull();
        }
    }

    @Test
    void aNodeIsAliveWithoutALeaderButNotReady() throws Exception {
        cluster.start("n1", cluster.tls());
        String http = cluster.running("n1").http();

        assertThat(TlsLineClient.get(http, "/livez", cluster.nobody())).startsWith("HTTP/1.1 200");
        assertThat(TlsLineClient.get(http, "/readyz", cluster.nobody()))
                .startsWith("HTTP/1.1 503")
                .contains("2 of 3 nodes are needed");
        assertThat(TlsLineClient.get(http, "/metrics", cluster.admin())).containsPattern("kvstore_has_leader\\S* 0");
    }

    @Test
    void loginThatCannotBeVerifiedWithoutAQuorumIsUnavailable() throws Exception {
        cluster.start("n1", cluster.tls());
        Login shop = cluster.nobody().withPassword("shop", "secret");

        try (TlsLineClient redis = new TlsLineClient(cluster.running("n1").redis(), cluster.nobody())) {
            assertThat(redis.ask("AUTH shop secret")).singleElement().asString().startsWith("-TRYAGAIN");
        }
        try (NodeClient node = new NodeClient(cluster.member("n1").getAddress(), shop)) {
            assertThatThrownBy(node::members)
                    .isNotInstanceOf(RefusedException.class)
                    .hasMessageContaining("caught up with a quorum");
        }
    }

    @Test
    void loginThatCannotBeVerifiedWithoutAQuorumGetsOnlyHealthMetrics() throws Exception {
        cluster.start("n1", cluster.tls());
        String http = cluster.running("n1").http();

        assertThat(TlsLineClient.get(http, "/metrics", cluster.nobody().withPassword("prometheus", "secret")))
                .startsWith("HTTP/1.1 200")
                .containsPattern("kvstore_has_leader\\S* 0")
                .doesNotContain("kvstore_info", "jvm_");
        assertThat(TlsLineClient.get(http, "/metrics", cluster.nobody())).startsWith("HTTP/1.1 401");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
