package kvstore.etcd.server;

import static kvstore.etcd.testing.Requests.all;
import static kvstore.etcd.testing.Requests.bytes;
import static kvstore.etcd.testing.Requests.compact;
import static kvstore.etcd.testing.Requests.compare;
import static kvstore.etcd.testing.Requests.delete;
import static kvstore.etcd.testing.Requests.get;
import static kvstore.etcd.testing.Requests.grant;
import static kvstore.etcd.testing.Requests.keepAlive;
import static kvstore.etcd.testing.Requests.lock;
import static kvstore.etcd.testing.Requests.op;
import static kvstore.etcd.testing.Requests.put;
import static kvstore.etcd.testing.Requests.revoke;
import static kvstore.etcd.testing.Requests.txn;
import static kvstore.etcd.testing.Requests.watch;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.node.TestCluster;
import kvstore.cluster.requests.ExtensionHost;
import kvstore.cluster.v1.NodeStatus;
import kvstore.etcd.mvcc.KeySpan;
import kvstore.etcd.testing.EtcdClient;
import kvstore.etcd.testing.EtcdCluster;
import kvstore.etcd.testing.SnapshotFiles;
import kvstore.etcd.testing.WatchClient;
import kvstore.etcd.v3.AuthenticateRequest;
import kvstore.etcd.v3.AuthenticateResponse;
import kvstore.etcd.v3.Compare;
import kvstore.etcd.v3.LeaseKeepAliveResponse;
import kvstore.etcd.v3.LeaseTimeToLiveRequest;
import kvstore.etcd.v3.LockRequest;
import kvstore.etcd.v3.MoveLeaderRequest;
import kvstore.etcd.v3.WatchResponse;
import kvstore.io.RealDisk;
import kvstore.net.Login;
import kvstore.net.link.BasicLogin;
import kvstore.net.link.Certificates;
import kvstore.net.link.Encryption;
import kvstore.net.link.NodeSignature;
import kvstore.production.certs.CertificateAuthority;
import kvstore.production.certs.CertificateDirectories;
import kvstore.production.settings.SettingsClient;
import kvstore.production.users.Rights;
import kvstore.production.users.Users;
import kvstore.programs.Programs;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** TLS, logins and permissions. */
@LongTest
class UsersIT {
    @TempDir
    static Path directory;

    @AutoClose
    private static EtcdCluster cluster;

    private static CertificateDirectories certificates;
    private static String url;

    @BeforeAll
    static void start() throws Exception {
        certificates = new CertificateDirectories(directory.resolve("certs"), RealDisk.instance(), Clock.systemUTC());
        var _ = certificates.begin();
        certificates.forNode(List.of("127.0.0.1"), CertificateAuthority.DEFAULT_VALIDITY);
        Encryption tls = Login.certificates(certificates.of("127.0.0.1")).encryption();
        cluster = new EtcdCluster(directory, tls, TestCluster.STABLE).create(3).enable();
        url = cluster.follower().server().url();
    }

    private static String addUser(Rights rights) throws Exception {
        try (NodeClient admin = cluster.admin()) {
            return new Users(new SettingsClient(admin)).add(rights);
        }
    }

    /** Returns the rights to write the etcd keys under the user's name, and to read those under {@code shared/}. */
    private static Rights ownKeys(String name) {
        return new Rights(name, List.of(), List.of(), false, List.of(bytes("shared/")), List.of(bytes(name + "/")));
    }

    private static EtcdClient withCertificate(Rights rights) throws Exception {
        addUser(rights);
        certificates.forUser(rights.name(), CertificateAuthority.DEFAULT_VALIDITY);
        return EtcdClient.to(url, Login.certificates(certificates.of(rights.name())));
    }

    private static EtcdClient anonymous(String at) throws IOException {
        return EtcdClient.to(at, Login.certificates(certificates.of("127.0.0.1").resolve("ca.crt")));
    }

    private static void assertDenied(EtcdClient client, Message.Builder request) {
        assertThatThrownBy(() -> client.call(request)).hasMessage("PERMISSION_DENIED: etcdserver: permission denied");
    }

    @Test
    void userMayUseOnlyThePermittedPrefixes() throws Exception {
        try (EtcdClient ann = withCertificate(ownKeys("ann"))) {
            ann.call(put("ann/1", "x"), get("shared/"), delete("ann/"));

            assertDenied(ann, put("shared/1", "x"));
            assertDenied(ann, all());
            assertDenied(ann, delete("ann/").setRangeEnd(KeySpan.ALL.end()));
            assertDenied(ann, compact(1));
            assertDenied(ann, MoveLeaderRequest.newBuilder());
            assertDenied(ann, LockRequest.newBuilder().setName(bytes("shared")));
            assertDenied(ann, txn(put("ann/1", "x")).addFailure(op(txn(put("other", "x")))));
            assertDenied(ann, txn().addCompare(compare("other", Compare.CompareTarget.VALUE)));
        }
    }

    @Test
    void snapshotNeedsReadAccessToAllEtcdKeys() throws Exception {
        List<ByteString> all = List.of(ByteString.EMPTY);
        Path file = directory.resolve("saved.db");
        try (EtcdClient backup = withCertificate(new Rights("backup", List.of(), List.of(), false, all, List.of()));
                EtcdClient partial =
                        withCertificate(new Rights("partial", all, all, false, List.of(bytes("\0")), List.of()));
                EtcdClient stranger = anonymous(url)) {
            assertThat(SnapshotFiles.save(backup, file)).isNotEmptyFile();
            assertThatThrownBy(() -> SnapshotFiles.start(partial).next()).hasMessageContaining("permission denied");
            assertThatThrownBy(() -> SnapshotFiles.start(stranger).next()).hasMessageContaining("user name is empty");
        }
    }

    @Test
    void rightsToTheMainKeysDoNotOpenTheEtcdKeys() throws Exception {
        try (EtcdClient reader = withCertificate(new Rights("reader", List.of(), List.of(ByteString.EMPTY), false));
                WatchClient watches = reader.watches()) {
            assertDenied(reader, get("secret"));
            assertDenied(reader, grant(0, 60));
            assertThat(watches.create(watch("secret")).getCancelReason()).isEqualTo("etcdserver: permission denied");
        }
    }

    @Test
    void leaseWithTheKeysOfAnotherUserCannotBeRevokedOrListed() throws Exception {
        cluster.leader().client().call(grant(5, 600), put("secret", "x").setLease(5));
        try (EtcdClient bob = withCertificate(ownKeys("bob"))) {
            assertDenied(bob, revoke(5));
            assertDenied(bob, LeaseTimeToLiveRequest.newBuilder().setID(5).setKeys(true));
        }
    }

    @Test
    void leaseWithTheKeysOfAnotherUserCannotBeRenewedOrAttachedTo() throws Exception {
        try (EtcdClient eve = withCertificate(ownKeys("eve"))) {
            eve.call(grant(6, 600), put("eve/1", "x").setLease(6), lock("eve/job", 6), keepAlive(6));
            cluster.leader().client().call(put("shared/lock", "x").setLease(6));

            assertDenied(eve, keepAlive(6));
            assertDenied(eve, put("eve/2", "x").setLease(6));
            assertDenied(eve, txn().addFailure(op(txn(put("eve/2", "x").setLease(6)))));
            assertDenied(eve, lock("eve/other", 6));
        }
    }

    @Test
    void leaseOfAnotherUserIsAlsoProtectedBeforeTheFormatUpgrade(@TempDir Path home) throws Exception {
        Encryption tls = Login.certificates(certificates.of("127.0.0.1")).encryption();
        certificates.forUser("gus", CertificateAuthority.DEFAULT_VALIDITY);
        try (EtcdCluster older = new EtcdCluster(home, tls, TestCluster.STABLE).createInFormatFour();
                NodeClient admin = older.admin();
                EtcdClient gus =
                        EtcdClient.to(older.leader().server().url(), Login.certificates(certificates.of("gus")))) {

            SettingsClient settings = new SettingsClient(admin);
            settings.enableEtcd();
            assertThat(settings.hasUpgradedEtcd()).as("enabling again upgrades").isFalse();
            var unusedPassword = new Users(settings).add(ownKeys("gus"));
            gus.call(grant(1, 600), put("gus/1", "x").setLease(1));
            older.leader().client().call(put("shared/lock", "x").setLease(1));

            assertDenied(gus, keepAlive(1));
            assertDenied(gus, put("gus/2", "x").setLease(1));
        }
    }

    @Test
    void tokenOfOneNodeIsAcceptedByAnotherUntilTheUserIsRemoved() throws Exception {
        AuthenticateRequest.Builder login =
                AuthenticateRequest.newBuilder().setName("cat").setPassword(addUser(ownKeys("cat")));
        try (EtcdClient first = anonymous(url);
                EtcdClient second = anonymous(cluster.leader().server().url());
                NodeClient admin = cluster.admin()) {
            EtcdClient cat = second.withHeader("token", ((AuthenticateResponse) first.call(login)).getToken());
            cat.call(put("cat/1", "x"));

            new Users(new SettingsClient(admin)).remove("cat");

            assertThatThrownBy(() -> cat.call(get("cat/1"))).hasMessageContaining("invalid auth token");
        }
    }

    @Test
    void tokensHaveAFormatThatAllMembersWithAnEtcdPortAccept() {
        ExtensionHost host = cluster.node("n1").node().control().extension();
        ClientUrls urls = new ClientUrls(host, query -> {});
        NodeStatus current = cluster.node("n2").node().status();
        NodeStatus older = current.toBuilder()
                .setSoftware("0.8.0")
                .clearAcceptsShortTokens()
                .build();

        urls.note(older);
        assertThat(urls.commonTokenFormat().join()).isEqualTo(Access.TokenFormat.PASSWORD);

        urls.note(older.toBuilder().setSoftware("0.9.0").build());
        assertThat(urls.commonTokenFormat().join()).isEqualTo(Access.TokenFormat.WITH_CHAIN);

        urls.note(current);
        urls.note(older.toBuilder().setNode("removed").build());
        urls.note(older.toBuilder()
                .setNode(cluster.node("n3").node().status().getNode())
                .clearEtcdUrl()
                .build());
        assertThat(urls.commonTokenFormat().join()).isEqualTo(Access.TokenFormat.SHORT);
    }

    @Test
    void expiredTokenRenewsLeasesOnAnyNodeAndDoesNothingElse() throws Exception {
        String token = new Tokens(
                        Certificates.in(certificates.of("127.0.0.1")),
                        user -> List.of(),
                        InstantSource.fixed(Instant.now().minus(Tokens.LIFETIME)))
                .issue("fay", addUser(ownKeys("fay")));
        cluster.leader().client().call(grant(7, 600), put("fay/1", "x").setLease(7));

        for (String node : List.of("n1", "n2", "n3")) {
            try (EtcdClient fay = anonymous(cluster.node(node).server().url()).withHeader("token", token);
                    WatchClient watches = fay.watches()) {
                assertThat(((LeaseKeepAliveResponse) fay.call(keepAlive(7))).getTTL())
                        .isEqualTo(600);

                for (Message.Builder request : List.of(get("fay/1"), put("fay/1", "y"), grant(8, 60), revoke(7))) {
                    assertThatThrownBy(() -> fay.call(request))
                            .hasMessage("UNAUTHENTICATED: etcdserver: invalid auth token");
                }
                WatchResponse rejected = watches.create(watch("fay/1"));
                assertThat(rejected.getCreated() && rejected.getCanceled()).isTrue();
                assertThat(rejected.getCancelReason())
                        .isEqualTo("rpc error: code = Unauthenticated desc = etcdserver: invalid auth token");
            }
        }

        try (EtcdClient fay = anonymous(url).withHeader("token", token);
                NodeClient admin = cluster.admin()) {
            new Users(new SettingsClient(admin)).remove("fay");
            assertThatThrownBy(() -> fay.call(keepAlive(7))).hasMessageContaining("invalid auth token");
        }
    }

    @Test
    void tokenHoldsNoCertificateAndMayFollowBearer() throws Exception {
        AuthenticateRequest.Builder login =
                AuthenticateRequest.newBuilder().setName("hal").setPassword(addUser(ownKeys("hal")));
        try (EtcdClient first = anonymous(url);
                EtcdClient second = anonymous(cluster.leader().server().url())) {
            String token = ((AuthenticateResponse) first.call(login)).getToken();

            assertThat(token).hasSizeLessThan(200);
            second.withHeader("authorization", "Bearer " + token).call(put("hal/1", "x"));
            second.withHeader("token", "Bearer " + token).call(put("hal/1", "x"));
        }
    }

    @Test
    void newSignerReplacesThoseThatCanVerifyNothing() throws Exception {
        certificates.forNode(List.of("renewed"), CertificateAuthority.DEFAULT_VALIDITY);
        ByteString chain = NodeSignature.of(bytes("any"), Certificates.in(certificates.of("renewed")))
                .chain();
        Signers signers = new Signers(cluster.follower().node(), Runnable::run);
        ByteString useless = signers.publish(bytes("no certificate")).join();
        assertThat(signers.chainOf(useless)).isNotEmpty();

        assertThat(signers.chainOf(signers.publish(chain).join())).isEqualTo(chain);

        assertThat(signers.chainOf(useless)).isEmpty();
        assertThat(NodeSignature.hasExpired(chain, Instant.now())).isFalse();
        assertThat(NodeSignature.hasExpired(chain, Instant.now().plus(Duration.ofDays(400))))
                .isTrue();
    }

    @Test
    void callerWithoutValidCredentialsGetsEtcdsErrors() throws Exception {
        try (EtcdClient stranger = anonymous(url)) {
            assertThatThrownBy(() -> stranger.call(get("a"))).hasMessageContaining("user name is empty");
            assertThatThrownBy(() -> stranger.withHeader("token", "of.etcd").call(get("a")))
                    .hasMessageContaining("invalid auth token");
            assertThatThrownBy(() -> stranger.call(
                            AuthenticateRequest.newBuilder().setName("ann").setPassword("wrong")))
                    .hasMessageContaining("authentication failed");
        }
    }

    @Test
    void plaintextClientIsToldToUseTls() throws Exception {
        try (EtcdClient plain = EtcdClient.to(url)) {
            assertThatThrownBy(() -> plain.call(get("a"))).hasMessageContaining("only TLS");
        }
    }

    @Test
    void gatewayUsesTlsAndTokens() throws Exception {
        Programs.require("curl", "the JSON gateway with TLS");
        String password = addUser(ownKeys("dan"));
        String token;
        try (EtcdClient client = anonymous(url)) {
            token = ((AuthenticateResponse) client.call(
                            AuthenticateRequest.newBuilder().setName("dan").setPassword(password)))
                    .getToken();
        }

        assertThat(curl("Authorization: " + token)).contains("\"revision\"");
        assertThat(token).doesNotContain(BasicLogin.header("dan", password));
        assertThat(curl("Authorization;")).contains("user name is empty");
    }

    @Test
    void gatewayNegotiatesHttp10OverTls() throws Exception {
        Programs.require("curl", "the JSON gateway with TLS");
        String authorities = certificates.of("127.0.0.1").resolve("ca.crt").toString();

        String version = Programs.run(
                directory, "curl", "-sS", "--http1.0", "--noproxy", "*", "--cacert", authorities, url + "/version");

        assertThat(version).contains("etcdserver");
    }

    @Test
    void metricsNeedALogin() throws Exception {
        Programs.require("curl", "metrics with TLS");
        String token = BasicLogin.header("scraper", addUser(ownKeys("scraper")));

        assertThat(curl("Authorization: " + token, "/metrics")).contains("etcd_server_has_leader 1.0");
        assertThat(curl("Authorization;", "/metrics")).startsWith("/metrics needs the certificate or password");
    }

    private static String curl(String header) throws Exception {
        return curl(header, "/v3/kv/put");
    }

    private static String curl(String header, String path) throws Exception {
        String authorities = certificates.of("127.0.0.1").resolve("ca.crt").toString();
        return Programs.run(
                directory,
                "curl",
                "-sS",
                "--noproxy",
                "*",
                "--cacert",
                authorities,
                "-H",
                header,
                "-d",
                "{\"key\":\"ZGFuLzE=\"}",
                url + path);
    }
}
