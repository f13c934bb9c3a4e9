package kvstore.production.certs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.io.Disk;
import kvstore.io.RealDisk;
import kvstore.net.Address;
import kvstore.net.Audit;
import kvstore.net.KvClient;
import kvstore.net.KvServer;
import kvstore.net.Login;
import kvstore.net.Protection;
import kvstore.net.RefusedException;
import kvstore.net.ServedStore;
import kvstore.net.link.Authentication;
import kvstore.net.link.CertificateSubject;
import kvstore.net.link.Certificates;
import kvstore.net.link.Encryption;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server and its clients, with each fault that a certificate can have. */
@Timeout(300)
class CertificatesTest {
    private static final String HOST = "127.0.0.1";
    private static final Duration YEAR = CertificateAuthority.DEFAULT_VALIDITY;
    private static final Disk DISK = RealDisk.instance();

    private final List<String> audit = new CopyOnWriteArrayList<>();
    private final Logger auditLog = Logger.getLogger(Audit.LOGGER);
    private final Deque<Closeable> open = new ArrayDeque<>();
    private final AtomicLong nanos = new AtomicLong();
    private final CertificateAuthority authority = CertificateAuthority.create(Clock.systemUTC());

    @TempDir
    private Path directory;

    @BeforeEach
    void listenToTheLog() {
        auditLog.setFilter(record -> !audit.add(new SimpleFormatter().formatMessage(record)));
    }

    @AfterEach
    void close() throws IOException {
        auditLog.setFilter(null);
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    @Test
    void aClientWithACertificateOfTheAuthorityMayDoEverythingAtASingleServer() throws IOException {
        try (KvClient client = KvClient.connect(serve(node()), login(authority.forUser("admin", YEAR)))) {
            client.put(new byte[] {1}, new byte[3 << 20]);

            assertThat(client.get(new byte[] {1})).hasSize(3 << 20);
        }
    }

    @Test
    void bothSidesHearWhyAClientIsRefused() throws IOException {
        String address = serve(node());
        Map<String, Identity> faults = Map.of(
                "has expired on", later(-2).forUser("admin", YEAR),
                "is not valid before", later(1).forUser("admin", YEAR),
                "is from another authority",
                        CertificateAuthority.create(Clock.systemUTC()).forUser("admin", YEAR),
                "must have O=kvstore", authority.issue(new X500Name("O=Payroll,CN=admin"), YEAR),
                "has another purpose", onlyFor(KeyPurposeId.id_kp_serverAuth));

        faults.forEach((why, identity) -> {
            assertThatThrownBy(() -> KvClient.connect(address, login(identity)).close())
                    .isInstanceOf(RefusedException.class)
                    .hasMessageContaining(why);
            assertThat(audit).anyMatch(line -> line.contains(why));
        });
    }

    @Test
    void bothSidesHearWhyAServerIsRefused() throws Exception {
        Login login = login(authority.forUser("admin", YEAR));
        Map<String, Identity> faults = Map.of(
                "has expired on", later(-2).forNode(List.of(HOST), YEAR),
                "is from another authority",
                        CertificateAuthority.create(Clock.systemUTC()).forNode(List.of(HOST), YEAR),
                "is for kv1.test, 10.0.0.1, and not for 127.0.0.1",
                        authority.forNode(List.of("kv1.test", "10.0.0.1"), YEAR),
                "has another purpose", authority.forUser("admin", YEAR));

        for (Map.Entry<String, Identity> fault : faults.entrySet()) {
            String address = serve(fault.getValue());
            String until =
                    fault.getValue().certificate().getNotAfter().toInstant().toString();
            audit.clear();

            assertThatThrownBy(() -> KvClient.connect(address, login).close()).hasMessageContaining(fault.getKey());
            Eventually.isTrue(
                    () -> audit.stream().anyMatch(line -> line.contains("handshake") && line.contains(until)));
        }
    }

    @Test
    void plaintextClientGetsATlsHint() throws IOException {
        String address = serve(node());

        assertThatThrownBy(() -> KvClient.connect(address).close())
                .hasMessageContaining("speaks only TLS")
                .hasMessageContaining("--certs");
    }

    @Test
    @LongTest
    void tlsClientReportsAPlaintextServer() throws IOException {
        String address = serve(Encryption.NONE);

        assertThatThrownBy(() -> KvClient.connect(address, login(authority.forUser("admin", YEAR)))
                        .close())
                .hasMessageContaining("the server has no certificates");
    }

    @Test
    void aPasswordOpensNoServerThatHasNoUsers() throws IOException {
        String address = serve(node());
        Login login = Login.certificates(save("user", node()).resolve(Certificates.AUTHORITIES))
                .withPassword("admin", "x");

        assertThatThrownBy(() -> KvClient.connect(address, login).close())
                .hasMessageContaining("asks for a certificate");
    }

    @Test
    void userCertificateOpensNoServerThatHasNoUsers() throws IOException {
        String address = serve(node());
        Login login = login(authority.forUser("shop", YEAR));

        assertThatThrownBy(() -> KvClient.connect(address, login).close())
                .hasMessageContaining("a certificate of the admin or a node");
    }

    @Test
    void aPasswordIsNeverSentWithoutTls() {
        assertThatThrownBy(() -> Login.NONE.withPassword("shop", "secret")).hasMessageContaining("only sent over TLS");
    }

    @Test
    void aRenewedCertificateServesNewConnectionsAndOpenOnesStay() throws IOException {
        String address = serve(Encryption.with(Certificates.in(save("node", node()), DISK, nanos::get)));
        Login login = login(authority.forUser("admin", YEAR));
        try (KvClient early = KvClient.connect(address, login)) {
            save("node", authority.forNode(List.of("renewed.test"), YEAR));
            aMinutePasses();

            assertThatThrownBy(() -> KvClient.connect(address, login(authority.forUser("admin", YEAR)))
                            .close())
                    .hasMessageContaining("is for renewed.test");
            assertThat(early.get(new byte[] {1})).isNull();
        }
    }

    @Test
    void theOldPairStaysUntilTheNewFilesBelongTogether() throws IOException {
        Identity old = node();
        Identity renewed = node();
        Path files = save("node", old);
        Certificates certificates = Certificates.in(files, DISK, nanos::get);

        Files.writeString(files.resolve(Certificates.CERTIFICATE), renewed.certificateText());
        aMinutePasses();
        assertThat(certificates.own()).contains(old.certificate());
        assertThat(certificates.trouble()).contains("is not the key of the certificate");

        Files.writeString(files.resolve(Certificates.KEY), renewed.keyText());
        aMinutePasses();
        assertThat(certificates.own()).contains(renewed.certificate());
        assertThat(certificates.trouble()).isEmpty();
    }

    @Test
    void twoAuthoritiesHoldWhileOneReplacesTheOther() throws IOException {
        CertificateAuthority next = CertificateAuthority.create(Clock.systemUTC());
        Path files = save("node", node());
        Files.writeString(
                files.resolve(Certificates.AUTHORITIES), next.identity().certificateText(), StandardOpenOption.APPEND);
        String address = serve(Encryption.with(Certificates.in(files)));

        for (CertificateAuthority signer : List.of(authority, next)) {
            try (KvClient client = KvClient.connect(address, login(signer.forUser("admin", YEAR)))) {
                assertThat(client.get(new byte[] {1})).isNull();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM"})
    void filesAreReadAsEditorsSaveThem(String encoding) throws IOException {
        Identity node = node();
        Path files = save("node", node);
        for (String name : DISK.list(files)) {
            String text = "made on Monday\n" + Files.readString(files.resolve(name));
            Files.writeString(files.resolve(name), text.replace("\n", "\r\n"), Charset.forName(encoding));
        }

        assertThat(Certificates.in(files).own()).contains(node.certificate());
    }

    @Test
    void anEncryptedKeyIsRefusedWithTheWayToConvertIt() throws IOException {
        Identity node = node();
        Path files = save("node", node);
        Files.writeString(files.resolve(Certificates.KEY), node.keyText().replace("PRIVATE", "ENCRYPTED PRIVATE"));

        assertThatThrownBy(() -> Certificates.in(files)).hasMessageContaining("openssl pkey");
    }

    @Test
    void aServerDoesNotStartWithTheCertificateOfAUser() throws IOException {
        Certificates certificates = Certificates.in(save("admin", authority.forUser("admin", YEAR)));

        assertThatThrownBy(certificates::checkForServer).hasMessageContaining("kv certs create HOST");
    }

    @Test
    void aRenewedCertificateSaysWhatTheOldOneSaid() throws IOException {
        CertificateDirectories made = new CertificateDirectories(directory, DISK, Clock.systemUTC());
        assertThat(made.begin()).isTrue();
        X509Certificate old = Certificates.in(made.forNode(List.of("kv1.test", "::1"), Duration.ofDays(1)))
                .own()
                .orElseThrow();

        X509Certificate renewed =
                Certificates.in(made.renew("kv1.test", YEAR)).own().orElseThrow();

        assertThat(CertificateSubject.hostsIn(renewed)).hasSize(2).isEqualTo(CertificateSubject.hostsIn(old));
        assertThat(renewed.getNotAfter().toInstant()).isAfter(old.getNotAfter().toInstant());
    }

    @Test
    void noSecondCaIsCreatedAfterTheFirstWasMoved() throws IOException {
        save("admin", authority.forUser("admin", YEAR));

        assertThatThrownBy(new CertificateDirectories(directory, DISK, Clock.systemUTC())::begin)
                .hasMessageContaining("bring it back");
    }

    private void aMinutePasses() {
        nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
    }

    private Identity node() {
        return authority.forNode(List.of(HOST), YEAR);
    }

    private CertificateAuthority later(int years) {
        return new CertificateAuthority(
                authority.identity(), Clock.offset(Clock.systemUTC(), YEAR.multipliedBy(years)));
    }

    private Identity onlyFor(KeyPurposeId purpose) throws IOException {
        Extension usage = new Extension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purpose).getEncoded());
        return authority.issue(new X500Name("O=kvstore,CN=admin"), YEAR, usage);
    }

    private Login login(Identity identity) throws IOException {
        return Login.certificates(save(identity.certificate().getSerialNumber().toString(), identity));
    }

    private Path save(String name, Identity identity) throws IOException {
        Path files = Files.createDirectories(directory.resolve(name));
        Files.writeString(
                files.resolve(Certificates.AUTHORITIES), authority.identity().certificateText());
        Files.writeString(files.resolve(Certificates.CERTIFICATE), identity.certificateText());
        Files.writeString(files.resolve(Certificates.KEY), identity.keyText());
        return files;
    }

    private String serve(Identity identity) throws IOException {
        return serve(login(identity).encryption());
    }

    private String serve(Encryption encryption) throws IOException {
        KeyValueStore store =
                StorageEngine.named("leveled").open(directory.resolve("store" + open.size()), StoreOptions.defaults());
        open.push(store);
        ServedStore service = new ServedStore(store, "leveled");
        open.push(service);
        KvServer server =
                KvServer.start(service, new Address(HOST, 0), Authentication.ofSingleServer(Protection.of(encryption)));
        open.push(server);
        return server.address();
    }
}
