package kvstore.etcd.server;

import static kvstore.etcd.testing.Requests.describe;
import static kvstore.etcd.testing.Requests.get;
import static kvstore.etcd.testing.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import kvstore.cluster.node.TestCluster;
import kvstore.cluster.ratis.FollowerDisks;
import kvstore.cluster.requests.ExtensionHost;
import kvstore.etcd.testing.EtcdCluster;
import kvstore.etcd.v3.Member;
import kvstore.etcd.v3.MemberListRequest;
import kvstore.etcd.v3.MemberListResponse;
import kvstore.net.Address;
import kvstore.net.link.Encryption;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What probes and health checks report about a cluster that is not healthy. */
@LongTest
class HealthIT {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();

    @TempDir
    Path directory;

    private EtcdCluster start(int size) throws Exception {
        return new EtcdCluster(directory, Encryption.NONE, TestCluster.FAST).create(size);
    }

    private static String probe(EtcdCluster.Running node, String path) throws Exception {
        HttpResponse<String> response = HTTP.send(
                HttpRequest.newBuilder(URI.create(node.server().url() + path)).build(), BodyHandlers.ofString());
        return response.statusCode() + " " + response.body().strip();
    }

    @Test
    void metricsCountCallsByMethodAndStatusUnderEtcdsNames() throws Exception {
        try (EtcdCluster cluster = start(1).enable()) {
            EtcdCluster.Running node = cluster.leader();
            String putsWithStatus = "grpc_server_handled_total{grpc_code=\"%s\",grpc_method=\"Put\","
                    + "grpc_service=\"etcdserverpb.KV\",grpc_type=\"unary\"} ";

            node.client().call(put("a", "1"), put("a", "2"));
            assertThatThrownBy(() -> node.client().call(put("a", "3").setLease(7)))
                    .hasMessageContaining("not found");

            Eventually.isTrue(() -> probe(node, "/metrics").contains(putsWithStatus.formatted("NotFound") + "1.0"));
            assertThat(probe(node, "/metrics").lines())
                    .contains(putsWithStatus.formatted("OK") + "2.0", "etcd_debugging_mvcc_current_revision 3.0");
        }
    }

    @Test
    void metricsReportALostLeaderAndItsSuccessor() throws Exception {
        try (EtcdCluster cluster = start(3).enable()) {
            EtcdCluster.Running leader = cluster.leader();
            EtcdCluster.Running follower = cluster.follower();
            assertThat(probe(leader, "/metrics").lines()).contains("etcd_server_has_leader 1.0");

            cluster.isolate(leader, true);

            Eventually.isTrue(() -> probe(leader, "/metrics").contains("etcd_server_has_leader 0.0"));
            Eventually.isTrue(() -> probe(follower, "/metrics")
                    .lines()
                    .anyMatch(line -> line.matches("etcd_server_leader_changes_seen_total [1-9].*")));
        }
    }

    @Test
    void deadMemberIsListedWithAUrlByANodeThatNeverReachedIt() throws Exception {
        try (EtcdCluster cluster = start(3)) {
            cluster.stop("n3");
            cluster.flush(cluster.node("n1"));

            MemberListResponse members =
                    (MemberListResponse) cluster.node("n1").client().call(MemberListRequest.newBuilder());

            assertThat(members.getMembersList())
                    .filteredOn(member -> member.getName().equals("n3"))
                    .flatExtracting(Member::getClientURLsList)
                    .containsExactly("http://127.0.0.1:0");
        }
    }

    @Test
    void fullDisksFailTheHealthCheckUnlessTheAlarmIsExcluded() throws Exception {
        try (EtcdCluster cluster = start(1).enable()) {
            EtcdCluster.Running node = cluster.leader();

            cluster.fillDisks();
            Eventually.isTrue(node.node().control().extension()::isDiskFull);

            assertThat(probe(node, "/health")).startsWith("503").contains("ALARM NOSPACE");
            assertThat(probe(node, "/health?exclude=NOSPACE")).isEqualTo("200 {\"health\":\"true\"}");
            assertThat(probe(node, "/readyz")).isEqualTo("200 ok");
        }
    }

    @Test
    void nodeIsNotReadyWhileTheApiIsDisabled() throws Exception {
        try (EtcdCluster cluster = start(1)) {
            assertThat(probe(cluster.leader(), "/readyz")).isEqualTo("503 [-]serializable_read failed");
        }
    }

    @Test
    void nodeWithoutAQuorumIsAliveButNotReady() throws Exception {
        try (EtcdCluster cluster = start(3).enable()) {
            EtcdCluster.Running node = cluster.follower();

            cluster.isolate(node, true);
            Eventually.isTrue(() -> probe(node, "/health").startsWith("503"));

            assertThat(probe(node, "/readyz")).isEqualTo("503 [-]linearizable_read failed");
            assertThat(probe(node, "/readyz?exclude=linearizable_read")).isEqualTo("200 ok");
            assertThat(probe(node, "/livez")).isEqualTo("200 ok");
            assertThat(probe(node, "/health?serializable=true&exclude=NOSPACE")).startsWith("200");
        }
    }

    @Test
    void followerThatLostItsQuorumBeforeApplyingAWriteServesSerializableReads() throws Exception {
        try (EtcdCluster cluster = start(3).enable();
                FollowerDisks disks = new FollowerDisks()) {
            EtcdCluster.Running node = cluster.follower();
            node.client().call(put("key", "applied"), get("key"));
            disks.slowDown(node.node().status().getNode(), Duration.ofMinutes(1));
            node.client().call(put("key", "acknowledged"));

            cluster.isolate(node, true);

            assertThat(describe(node.client().range(get("key").setSerializable(true))))
                    .containsExactly("key=applied");
        }
    }

    @Test
    void hungMemberDoesNotDelayTheUrlsOfHealthyOnes() throws Exception {
        try (EtcdCluster cluster = new EtcdCluster(directory, Encryption.NONE, TestCluster.STABLE).create(3);
                ServerSocket hung = new ServerSocket()) {
            Address address = Address.parse(cluster.node("n3").node().address());
            cluster.stop("n3");
            hung.bind(new InetSocketAddress(address.host(), address.port()));
            ExtensionHost host = cluster.node("n1").node().control().extension();
            CompletableFuture<Runnable> submitted = new CompletableFuture<>();
            CompletableFuture<Void> query = submitted.thenAcceptAsync(Runnable::run);
            ClientUrls urls = new ClientUrls(host, submitted::complete);
            String healthy = cluster.node("n2").server().url();

            var _ = urls.refresh();

            Eventually.isTrue(() -> host.members().stream()
                    .anyMatch(member -> urls.of(member, "http").contains(healthy)));
            assertThat(query).isNotDone();
        }
    }

    @Test
    void checksCanBeProbedSinglyAndListed() throws Exception {
        try (EtcdCluster cluster = start(1)) {
            EtcdCluster.Running node = cluster.leader();

            assertThat(probe(node, "/readyz/linearizable_read")).isEqualTo("200 ok");
            assertThat(probe(node, "/readyz/serializable_read")).isEqualTo("503 [-]serializable_read failed");
            assertThat(probe(node, "/livez/serializable_read?verbose")).isEqualTo("200 [+]serializable_read ok\nok");
            assertThat(probe(node, "/readyz?verbose=true&exclude=data_corruption"))
                    .isEqualTo("503 [+]linearizable_read ok\n[-]serializable_read failed");
            assertThat(probe(node, "/livez/linearizable_read")).startsWith("404");
        }
    }

    @Test
    void latencyHistogramOmitsCallsThatWaitForOtherClients() throws Exception {
        try (EtcdCluster cluster = start(1).enable()) {
            assertThat(probe(cluster.leader(), "/metrics"))
                    .containsPattern("grpc_server_handling_seconds.*\"Unlock\"")
                    .containsPattern("grpc_server_handled_total.*\"Lock\"")
                    .doesNotContainPattern("grpc_server_handling_seconds.*\"(Lock|Campaign)\"");
        }
    }
}
