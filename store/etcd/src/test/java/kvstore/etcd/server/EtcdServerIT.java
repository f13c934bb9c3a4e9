package kvstore.etcd.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.etcd.testing.Requests.bytes;
import static kvstore.etcd.testing.Requests.describe;
import static kvstore.etcd.testing.Requests.get;
import static kvstore.etcd.testing.Requests.grant;
import static kvstore.etcd.testing.Requests.put;
import static kvstore.etcd.testing.Requests.revoke;
import static kvstore.etcd.testing.Requests.watch;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.Message;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Iterator;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import kvstore.cluster.node.TestCluster;
import kvstore.etcd.testing.EtcdClient;
import kvstore.etcd.testing.EtcdCluster;
import kvstore.etcd.testing.LocalReplica;
import kvstore.etcd.testing.SnapshotFiles;
import kvstore.etcd.testing.WatchClient;
import kvstore.etcd.v3.CampaignRequest;
import kvstore.etcd.v3.CampaignResponse;
import kvstore.etcd.v3.ElectionGrpc;
import kvstore.etcd.v3.Event;
import kvstore.etcd.v3.KeyValue;
import kvstore.etcd.v3.LeaderKey;
import kvstore.etcd.v3.LeaderRequest;
import kvstore.etcd.v3.LeaderResponse;
import kvstore.etcd.v3.LockRequest;
import kvstore.etcd.v3.LockResponse;
import kvstore.etcd.v3.Member;
import kvstore.etcd.v3.MemberListRequest;
import kvstore.etcd.v3.MemberListResponse;
import kvstore.etcd.v3.ProclaimRequest;
import kvstore.etcd.v3.ResignRequest;
import kvstore.etcd.v3.SnapshotResponse;
import kvstore.etcd.v3.StatusRequest;
import kvstore.etcd.v3.StatusResponse;
import kvstore.net.KvClient;
import kvstore.net.StoreConnection;
import kvstore.net.link.Encryption;
import kvstore.net.v1.Change;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;
import kvstore.repeat.GateTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each service once, on three real nodes. Requests go to a follower, which has to forward them. */
class EtcdServerIT {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();

    @TempDir
    static Path directory;

    @AutoClose
    private static EtcdCluster cluster;

    private static EtcdClient leader;
    private static EtcdClient follower;
    private static String url;

    @BeforeAll
    static void start() throws Exception {
        cluster = new EtcdCluster(directory, Encryption.NONE, TestCluster.STABLE).create(3);
        leader = cluster.leader().client();
        follower = cluster.follower().client();
        url = cluster.follower().server().url();
        assertThatThrownBy(() -> follower.call(put("a", "1"))).hasMessageContaining("run 'kv etcd enable'");
        cluster.enable();
    }

    @Test
    void readOnAFollowerSeesTheWriteThatTheLeaderHasJustAcknowledged() throws Exception {
        for (int i = 0; i < 20; i++) {
            leader.call(put("fresh", "v" + i));

            assertThat(describe(follower.range(get("fresh")))).containsExactly("fresh=v" + i);
        }
    }

    @Test
    @GateTest
    void serializableReadSeesTheWritesMadeThroughItsNode() throws Exception {
        for (int i = 0; i < 20; i++) {
            follower.call(put("own", "v" + i));

            assertThat(describe(follower.range(get("own").setSerializable(true))))
                    .containsExactly("own=v" + i);
        }
    }

    @Test
    void valueLargerThanThoseOfTheMainApiIsReplicated() throws Exception {
        follower.call(put("large", "x".repeat(1_500_000)));

        assertThat(follower.range(get("large")).getKvs(0).getValue().size()).isEqualTo(1_500_000);
    }

    @Test
    @GateTest
    void leaseExpiresByItselfAndAWatchReportsIt() throws Exception {
        try (WatchClient watches = follower.watches()) {
            long id = watches.create(watch("leased")).getWatchId();
            long granted = System.nanoTime();
            follower.call(grant(7, 2), put("leased", "1").setLease(7));

            assertThat(watches.await(id, 2).get(1).getType()).isEqualTo(Event.EventType.DELETE);
            assertThat(Duration.ofNanos(System.nanoTime() - granted)).isGreaterThan(Duration.ofSeconds(2));
        }
    }

    @Test
    void lockPassesToTheNextContenderWhenItsLeaseIsRevoked() throws Exception {
        follower.call(
                grant(11, 600),
                grant(12, 600),
                LockRequest.newBuilder().setName(bytes("lock")).setLease(11));
        Future<Message> waiting = leader.start(
                LockRequest.newBuilder().setName(bytes("lock")).setLease(12).build());
        Eventually.isTrue(() -> leader.range(get("lock/")).getCount() == 2);
        assertThat(waiting).isNotDone();

        follower.call(revoke(11));

        assertThat(((LockResponse) waiting.get()).getKey()).isEqualTo(bytes("lock/c"));
    }

    @Test
    void canceledContenderLeavesTheQueue() throws Exception {
        follower.call(
                grant(21, 600),
                grant(22, 600),
                LockRequest.newBuilder().setName(bytes("busy")).setLease(21));
        Future<Message> waiting = follower.start(
                LockRequest.newBuilder().setName(bytes("busy")).setLease(22).build());
        Eventually.isTrue(() -> leader.range(get("busy/")).getCount() == 2);

        waiting.cancel(true);

        Eventually.isTrue(() -> leader.range(get("busy/")).getCount() == 1);
        assertThat(describe(leader.range(get("busy/")))).containsExactly("busy/15=");
    }

    @Test
    void observerSeesEveryLeaderAndProclamationInOrder() throws Exception {
        CampaignRequest.Builder campaign = CampaignRequest.newBuilder().setName(bytes("vote"));
        LeaderKey first = ((CampaignResponse) follower.call(
                        grant(31, 600), grant(32, 600), campaign.setLease(31).setValue(bytes("a"))))
                .getLeader();
        Iterator<LeaderResponse> observed = ElectionGrpc.newBlockingStub(follower.channel())
                .observe(LeaderRequest.newBuilder().setName(bytes("vote")).build());
        assertThat(observed.next().getKv().getValue()).isEqualTo(bytes("a"));
        Future<Message> second =
                leader.start(campaign.setLease(32).setValue(bytes("d")).build());

        ProclaimRequest.Builder proclaim = ProclaimRequest.newBuilder().setLeader(first);
        leader.call(
                proclaim.clone().setValue(bytes("b")),
                proclaim.clone().setValue(bytes("c")),
                ResignRequest.newBuilder().setLeader(first));
        second.get();

        assertThat(Stream.generate(observed::next)
                        .limit(3)
                        .map(next -> next.getKv().getValue().toStringUtf8()))
                .containsExactly("b", "c", "d");
        assertThatThrownBy(() -> leader.call(proclaim)).hasMessageContaining("election: not leader");
    }

    @Test
    void memberListAndStatusDescribeTheCluster() throws Exception {
        MemberListResponse members = (MemberListResponse) follower.call(MemberListRequest.newBuilder());
        StatusResponse status = (StatusResponse) leader.call(StatusRequest.newBuilder());

        assertThat(members.getMembersList())
                .extracting(Member::getID)
                .hasSize(3)
                .contains(status.getLeader());
        assertThat(members.getMembersList())
                .flatExtracting(Member::getClientURLsList)
                .contains(url);
        assertThat(status.getHeader().getMemberId()).isEqualTo(status.getLeader());
    }

    @Test
    void statusHasTheFieldsOfTheReportedVersion() throws Exception {
        StatusResponse status = (StatusResponse) leader.call(StatusRequest.newBuilder());

        assertThat(status.getStorageVersion()).isEqualTo(status.getVersion());
        assertThat(status.getDbSize()).isPositive().isLessThan(status.getDbSizeQuota());
        assertThat(status.hasDowngradeInfo()).isTrue();
        assertThat(status.getDowngradeInfo().getEnabled()).isFalse();
    }

    @Test
    void snapshotNamesTheVersionOfItsFormat() {
        assertThat(SnapshotFiles.start(leader))
                .toIterable()
                .extracting(SnapshotResponse::getVersion)
                .containsOnly("3.5.0");
    }

    @Test
    void grpcHealthServiceReportsServing() {
        assertThat(HealthGrpc.newBlockingStub(follower.channel())
                        .check(HealthCheckRequest.getDefaultInstance())
                        .getStatus())
                .isEqualTo(ServingStatus.SERVING);
    }

    @Test
    void keysOfTheTwoApisAreSeparate() throws Exception {
        try (KvClient main = TestCluster.connect(cluster.leader().node().address())) {
            follower.call(put("both", "etcd"));
            main.put("both".getBytes(UTF_8), "main".getBytes(UTF_8));

            assertThat(main.get("both".getBytes(UTF_8))).asString(UTF_8).isEqualTo("main");
            assertThat(describe(follower.range(get("both")))).containsExactly("both=etcd");
        }
    }

    @Test
    void mainPortRejectsAnEtcdCommand() throws Exception {
        Change.Builder command =
                Change.newBuilder().setKind(Change.Kind.EXTENSION).setValue(LocalReplica.command(put("smuggled", "1")));
        try (StoreConnection main = StoreConnection.open(cluster.leader().node().address())) {
            Reply reply = main.ask(Request.newBuilder()
                            .setWrite(Write.newBuilder().addChanges(command))
                            .build())
                    .get();

            assertThat(reply.getFailure().getMessage()).contains("send it to the etcd port");
        }
    }

    @Test
    void gatewayServesJsonOnTheSamePort() throws Exception {
        assertThat(post("/v3/kv/put", "{\"key\":\"anNvbg==\",\"value\":\"MQ==\"}")
                        .statusCode())
                .isEqualTo(200);

        assertThat(post("/v3beta/kv/range", "{\"key\":\"anNvbg==\"}").body())
                .contains("\"version\":\"1\",\"value\":\"MQ==\"", "\"mod_revision\":");
        assertThat(post("/version", "").body()).isEqualTo("{\"etcdserver\":\"3.6.0\",\"etcdcluster\":\"3.6.0\"}");
    }

    @Test
    void gatewayStreamsAWatchLineByLine() throws Exception {
        HttpRequest request =
                request("/v3/watch", "{\"create_request\":{\"key\":\"dw==\"}}").build();
        try (Stream<String> lines = HTTP.send(request, BodyHandlers.ofLines()).body()) {
            Iterator<String> next = lines.iterator();
            assertThat(next.next()).startsWith("{\"result\":").contains("\"created\":true");

            leader.call(put("w", "1"));

            assertThat(next.next()).contains("\"events\":[{\"kv\":{\"key\":\"dw==\"");
        }
    }

    @Test
    void gatewayEndsAKeepAliveAfterItsLastRequest() throws Exception {
        follower.call(grant(41, 600));

        assertThat(post("/v3/lease/keepalive", "{\"ID\":41} {\"ID\":\"42\"}")
                        .body()
                        .lines())
                .satisfiesExactly(
                        known -> assertThat(known).contains("\"TTL\":\"600\""),
                        unknown -> assertThat(unknown).doesNotContain("TTL"));
    }

    private static Socket sendRaw(String request) throws IOException {
        Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), URI.create(url).getPort());
        socket.setSoTimeout(30_000);
        socket.getOutputStream().write(request.getBytes(UTF_8));
        return socket;
    }

    @Test
    void gatewayServesStreamedRequestsBeforeTheBodyEnds() throws Exception {
        follower.call(grant(51, 600));
        try (Socket socket = sendRaw("POST /v3/lease/keepalive HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n")) {
            Iterator<String> responses = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))
                    .lines()
                    .filter(line -> line.startsWith("{"))
                    .iterator();
            for (int i = 0; i < 3; i++) {
                socket.getOutputStream().write("9\r\n{\"ID\":51}\r\n".getBytes(UTF_8));

                assertThat(responses.next()).contains("\"TTL\":\"600\"");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"keepalive, close", "keepalive, keep-alive", "timetolive, keep-alive"})
    void gatewaySendsPlainJsonToAnHttp10ClientAndCloses(String method, String connection) throws Exception {
        try (Socket socket = sendRaw("POST /v3/lease/" + method + " HTTP/1.0\r\nConnection: " + connection
                + "\r\nContent-Length: 9\r\n\r\n{\"ID\":52}")) {
            assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8).strip())
                    .contains("\r\n\r\n{")
                    .endsWith("}");
        }
    }

    @Test
    void gatewayRejectsRequestsFromWebPages() throws Exception {
        HttpRequest request = request("/v3/kv/put", "{\"key\":\"YQ==\"}")
                .header("Origin", "https://example.com")
                .build();

        assertThat(HTTP.send(request, BodyHandlers.ofString()).statusCode()).isEqualTo(403);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            txn   | {"compare": [{"key": "YQ==", "modRevision": 1.7985761088701e+15}]} | has been rounded
            range | {"key": "YQ==", "revision": "1.7985761088701e+15"}                 | has been rounded
            range | {"key": "YQ==", "revision": 1798576108870100}                      | future revision
            range | {"key": "YQ==", "revision": 1.798576108870091e+15}                 | future revision
            range | {"key": "YQ==", "revision": 1e+6, "limit": 1e+18}                  | future revision
            """)
    void gatewayRejectsOnlyRevisionsThatHaveLostDigits(String method, String body, String error) throws Exception {
        assertThat(post("/v3/kv/" + method, body).body()).contains(error);
    }

    @Test
    void gatewayStreamsASnapshot(@TempDir Path files) throws Exception {
        post("/v3/kv/put", "{\"key\": \"c2F2ZWQ=\"}");
        Path file = files.resolve("saved.db");

        try (OutputStream out = Files.newOutputStream(file)) {
            for (String line :
                    post("/v3/maintenance/snapshot", "{}").body().lines().toList()) {
                JsonObject chunk =
                        JsonParser.parseString(line).getAsJsonObject().getAsJsonObject("result");
                out.write(Base64.getDecoder().decode(chunk.get("blob").getAsString()));
            }
        }

        assertThat(SnapshotFiles.keys(file)).extracting(KeyValue::getKey).contains(bytes("saved"));
    }

    @Test
    void gatewayRejectsAnOversizedBody() throws Exception {
        assertThat(post("/v3/kv/put", " ".repeat(7 << 20)).body()).contains("request is too large");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            /v3/kv/put                 | {}                          | 400 | etcdserver: key is not provided
            /v3/kv/put                 | {"key": "not Base64!"}      | 400 | the field key must be Base64
            /v3/lease/grant            | {"TTL": "30s"}              | 400 | the field TTL must be an integer
            /v3/kv/txn                 | {"compare":[{"lease":"x"}]} | 400 | the field lease must be an integer
            /v3/kv/txn                 | {"success": {}}             | 400 | the field success must be an array
            /v3/watch                  | {"create_request": 1}       | 400 | the field create_request must be an object
            /v3/kv/put                 | [1,                         | 400 | must be a JSON object
            /v3/lease/revoke           | {"ID": 404}                 | 404 | requested lease not found
            /v3/auth/authenticate      | {"name": "a"}               | 400 | authentication is not enabled
            /v3/auth/user/add          | {}                          | 501 | kv users
            /v3/maintenance/hash       | {}                          | 501 | kv cluster check
            /v3/maintenance/alarm      | {"action": "ACTIVATE"}      | 400 | cleared automatically
            /v2/keys                   | {}                          | 404 | /v3/
            """)
    void wrongRequestGetsAnErrorThatSaysWhatToDo(String path, String body, int status, String text) throws Exception {
        HttpResponse<String> response = post(path, body);

        assertThat(response.body()).contains(text);
        assertThat(response.statusCode()).isEqualTo(status);
    }

    private static HttpRequest.Builder request(String path, String body) {
        return HttpRequest.newBuilder(URI.create(url + path)).POST(HttpRequest.BodyPublishers.ofString(body));
    }

    private static HttpResponse<String> post(String path, String body) throws Exception {
        return HTTP.send(request(path, body).build(), BodyHandlers.ofString());
    }
}
