package kvstore.etcd.server;

import static kvstore.etcd.testing.Requests.bytes;
import static kvstore.etcd.testing.Requests.get;
import static kvstore.etcd.testing.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.node.TestCluster;
import kvstore.etcd.testing.EtcdClient;
import kvstore.etcd.testing.EtcdCluster;
import kvstore.etcd.v3.AuthenticateRequest;
import kvstore.etcd.v3.AuthenticateResponse;
import kvstore.io.RealDisk;
import kvstore.net.KvClient;
import kvstore.net.Login;
import kvstore.net.link.Certificates;
import kvstore.net.link.Encryption;
import kvstore.production.certs.CertificateAuthority;
import kvstore.production.certs.CertificateDirectories;
import kvstore.production.settings.SettingsClient;
import kvstore.production.users.Rights;
import kvstore.production.users.Users;
import kvstore.programs.Programs;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Client certificates that were issued for etcd, by a CA that is not the cluster's. */
@LongTest
class ClientCaIT {
    @TempDir
    static Path directory;

    @AutoClose
    private static EtcdCluster cluster;

    private static EtcdServer server;
    private static Path ownCertificates;
    private static String password;

    @BeforeAll
    static void start() throws Exception {
        Programs.require("openssl", "certificates of another CA");
        CertificateDirectories certificates =
                new CertificateDirectories(directory.resolve("certs"), RealDisk.instance(), Clock.systemUTC());
        var _ = certificates.begin();
        ownCertificates = certificates.forNode(List.of("127.0.0.1"), CertificateAuthority.DEFAULT_VALIDITY);
        Encryption tls = Login.certificates(ownCertificates).encryption();
        cluster = new EtcdCluster(directory, tls, TestCluster.FAST).create(1).enable();
        try (NodeClient admin = cluster.admin()) {
            password = new Users(new SettingsClient(admin))
                    .add(new Rights("kube", List.of(), List.of(), false, List.of(), List.of(bytes("kube/"))));
        }
        for (String authority : List.of("trusted", "other")) {
            openssl(Files.createDirectory(directory.resolve(authority)), "-subj /CN=etcd-ca");
        }
        EtcdCluster.Running node = cluster.leader();
        server = EtcdServer.start(
                node.node(),
                node.supervision(),
                0,
                tls.andClientCa(Certificates.in(directory.resolve("trusted/tls.crt"))));
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    private static void openssl(Path home, String options) throws Exception {
        String command =
                "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout tls.key -out tls.crt ";
        Programs.run(home, (command + options).split(" ", -1));
    }

    private static Login issue(String authority, String subject, String usage) throws Exception {
        Path home = Files.createTempDirectory(directory, "client");
        openssl(
                home,
                "-subj " + subject + " -CA ../" + authority + "/tls.crt -CAkey ../" + authority + "/tls.key"
                        + " -addext basicConstraints=CA:FALSE -addext extendedKeyUsage=" + usage);
        Files.copy(ownCertificates.resolve("ca.crt"), home.resolve("ca.crt"));
        return Login.certificates(home);
    }

    @Test
    void certificateHasTheRightsOfTheUserInItsCommonName() throws Exception {
        try (EtcdClient client = EtcdClient.to(server.url(), issue("trusted", "/CN=kube", "clientAuth"))) {
            client.call(put("kube/a", "1"));

            assertThatThrownBy(() -> client.call(put("other", "1"))).hasMessageContaining("permission denied");
        }
    }

    @Test
    void certificatesOfTheClusterStayValid() throws Exception {
        try (EtcdClient client = EtcdClient.to(server.url(), Login.certificates(ownCertificates))) {
            client.call(put("other", "1"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "trusted, /O=kvstore/CN=admin, clientAuth, neither node nor admin",
        "trusted, /O=kvstore/CN=node, clientAuth, neither node nor admin",
        "trusted, /CN=kube/CN=admin, clientAuth, must have one CN",
        "trusted, /CN=stranger, clientAuth, permission denied",
        "trusted, /CN=kube, serverAuth, does not accept it either",
        "trusted, /O=gateway, clientAuth, user name is empty",
        "other, /O=gateway, clientAuth, does not accept it either",
        "other, /CN=kube, clientAuth, does not accept it either"
    })
    void otherCertificatesAreRejected(String authority, String subject, String usage, String error) throws Exception {
        try (EtcdClient client = EtcdClient.to(server.url(), issue(authority, subject, usage))) {
            assertThatThrownBy(() -> client.call(put("kube/a", "1"))).hasMessageContaining(error);
        }
    }

    @Test
    void mainPortDoesNotTrustTheClientCa() throws Exception {
        Login login = issue("trusted", "/O=kvstore/CN=kube", "clientAuth");

        assertThatThrownBy(() -> KvClient.connect(cluster.leader().node().address(), login))
                .hasMessageContaining("another authority");
    }

    @Test
    void clientWhoseCertificateHasNoCommonNameLogsInWithAPassword() throws Exception {
        try (EtcdClient client = EtcdClient.to(server.url(), issue("trusted", "/O=gateway", "clientAuth"))) {
            AuthenticateResponse login = (AuthenticateResponse)
                    client.call(AuthenticateRequest.newBuilder().setName("kube").setPassword(password));

            client.withHeader("token", login.getToken()).call(put("kube/a", "1"));
        }
    }

    @Test
    void userWithColonsInItsNameLogsInByCertificateOrPassword() throws Exception {
        String name = "system:node:a";
        AuthenticateRequest.Builder login = AuthenticateRequest.newBuilder().setName(name);
        try (NodeClient admin = cluster.admin()) {
            login.setPassword(new Users(new SettingsClient(admin))
                    .add(new Rights(name, List.of(), List.of(), false, List.of(), List.of(bytes("node/")))));
        }

        try (EtcdClient named = EtcdClient.to(server.url(), issue("trusted", "/CN=" + name, "clientAuth"));
                EtcdClient anonymous = EtcdClient.to(server.url(), issue("trusted", "/O=gateway", "clientAuth"))) {
            named.call(put("node/a", "1"));
            String token = ((AuthenticateResponse) anonymous.call(login)).getToken();

            assertThat(anonymous.withHeader("token", token).range(get("node/a")).getCount())
                    .isOne();
        }
    }
}
