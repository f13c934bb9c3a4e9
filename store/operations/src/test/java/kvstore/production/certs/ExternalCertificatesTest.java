package kvstore.production.certs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.io.RealDisk;
import kvstore.net.Address;
import kvstore.net.KvClient;
import kvstore.net.KvServer;
import kvstore.net.Login;
import kvstore.net.Protection;
import kvstore.net.ServedStore;
import kvstore.net.link.Authentication;
import kvstore.net.link.CertificateSubject;
import kvstore.net.link.Certificates;
import kvstore.net.link.Pem;
import kvstore.production.node.SecurityWarnings;
import kvstore.repeat.LongTest;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keys, chains and CAs as other tools create them, and their validation at startup and on reload. */
@Timeout(300)
@LongTest
class ExternalCertificatesTest {
    private static final String HOST = "127.0.0.1";
    private static final X500Name NODE = new X500Name("O=kvstore,CN=node");
    private static final Duration YEAR = CertificateAuthority.DEFAULT_VALIDITY;
    private static final Duration TWO_DAYS = Duration.ofDays(2);

    private static final Extension IS_CA =
            CertificateAuthority.extension(Extension.basicConstraints, true, new BasicConstraints(true));
    private static final Extension FOR_HOST = CertificateAuthority.extension(
            Extension.subjectAlternativeName, false, new GeneralNames(new GeneralName(GeneralName.iPAddress, HOST)));

    private final Identity root = root(keys("EC", 256), YEAR.multipliedBy(10));
    private final CertificateAuthority ca = new CertificateAuthority(root, Clock.systemUTC());

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "RSA, 2048, RSA PRIVATE KEY",
        "EC, 256, EC PRIVATE KEY",
        "EC, 384, EC PRIVATE KEY",
        "Ed25519, 255, PRIVATE KEY"
    })
    void commonKeyFormatsWorkForServerAndClient(String algorithm, int bits, String label) throws IOException {
        Identity node = issue(root, NODE, keys(algorithm, bits), YEAR, FOR_HOST);
        Path files = save(List.of(root), node);
        byte[] pkcs8 = node.key().getEncoded();
        Files.writeString(
                files.resolve(Certificates.KEY), Pem.text(label, label.equals("PRIVATE KEY") ? pkcs8 : unwrap(pkcs8)));
        Login login = Login.certificates(files);

        try (KeyValueStore store = StorageEngine.named("map").open(directory.resolve("data"), StoreOptions.defaults());
                ServedStore service = new ServedStore(store, "map");
                KvServer server = KvServer.start(
                        service,
                        new Address(HOST, 0),
                        Authentication.ofSingleServer(Protection.of(login.encryption())));
                KvClient client = KvClient.connect(server.address(), login)) {
            assertThat(client.get(new byte[] {1})).isNull();
        }
    }

    @ParameterizedTest
    @CsvSource({"RSA, 1024, RSA PRIVATE KEY", "EC, 256, EC PRIVATE KEY"})
    void keyOfAnotherCertificateIsRejectedInEveryFormat(String algorithm, int bits, String label) throws IOException {
        Path files = save(List.of(root), ca.forNode(List.of(HOST), YEAR));
        byte[] other = unwrap(keys(algorithm, bits).getPrivate().getEncoded());
        Files.writeString(files.resolve(Certificates.KEY), Pem.text(label, other));

        assertThatThrownBy(() -> Certificates.in(files)).hasMessageContaining("is not the key of the certificate");
    }

    @Test
    void reloadRejectsWhatStartupRejectsAndKeepsTheOldCertificate() throws IOException {
        Identity good = ca.forNode(List.of(HOST), YEAR);
        AtomicLong nanos = new AtomicLong();
        Certificates running = Certificates.in(save(List.of(root), good), RealDisk.instance(), nanos::get);
        checkForNode(running);

        for (Map.Entry<String, Identity> fault : faultyNodes().entrySet()) {
            Path files = save(List.of(root), fault.getValue());
            nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));

            assertThatThrownBy(() -> checkForNode(Certificates.in(files))).hasMessageContaining(fault.getKey());
            assertThat(running.own()).contains(good.certificate());
            assertThat(running.trouble()).contains(fault.getKey());
        }
    }

    private Map<String, Identity> faultyNodes() {
        Extension serverOnly = CertificateAuthority.extension(
                Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
        Extension noSignatures =
                CertificateAuthority.extension(Extension.keyUsage, true, new KeyUsage(KeyUsage.cRLSign));
        CertificateAuthority longAgo =
                new CertificateAuthority(root, Clock.offset(Clock.systemUTC(), YEAR.multipliedBy(-2)));
        return Map.of(
                "is for other.test, and not for 127.0.0.1", ca.forNode(List.of("other.test"), YEAR),
                "has another purpose", ca.forUser("admin", YEAR),
                "lacks the extended key usage clientAuth", ca.issue(NODE, YEAR, FOR_HOST, serverOnly),
                "does not pass the check", issue(root, NODE, keys("EC", 256), YEAR, FOR_HOST, noSignatures),
                "is from another authority",
                        CertificateAuthority.create(Clock.systemUTC()).forNode(List.of(HOST), YEAR),
                "has expired on", longAgo.forNode(List.of(HOST), YEAR));
    }

    @Test
    void explicitReloadSwitchesToAValidCertificateAtOnce() throws IOException {
        Certificates running = Certificates.in(save(List.of(root), ca.forNode(List.of(HOST), YEAR)));
        checkForNode(running);
        Identity renewed = ca.forNode(List.of(HOST), YEAR);
        save(List.of(root), renewed);

        assertThat(running.reload()).isTrue();
        assertThat(running.own()).contains(renewed.certificate());
    }

    @ParameterizedTest
    @CsvSource({
        "kv1.test, KV1.Test., true",
        "kv1.test, kv1xtest, false",
        "*.kv.test, a.kv.test, true",
        "*.kv.test, a.b.kv.test, false",
        "*.kv.test, kv.test, false",
        "::1, 0:0::1, true",
        "localhost, 127.0.0.1, false"
    })
    void hostsMatchAsInAHandshake(String listed, String host, boolean matches) {
        assertThat(CertificateSubject.matchesHost(
                        ca.forNode(List.of(listed), YEAR).certificate(), host))
                .isEqualTo(matches);
    }

    @Test
    void expiringIntermediateCaIsReported() throws IOException {
        Identity issuer = issue(root, new X500Name("CN=issuer"), keys("EC", 256), TWO_DAYS, IS_CA);
        Certificates certificates = Certificates.in(save(List.of(root), nodeOf(issuer), issuer));

        assertThat(certificates.firstToExpire()).contains(issuer.certificate());
        assertThat(SecurityWarnings.ofCertificates(certificates, Instant.now()))
                .singleElement()
                .asString()
                .contains("the CA CN=issuer", "expires on");
    }

    @Test
    void expiringRootCaIsReported() throws IOException {
        Identity expiring = root(keys("EC", 256), TWO_DAYS);

        assertThat(Certificates.in(save(List.of(root, expiring), nodeOf(expiring)))
                        .firstToExpire())
                .contains(expiring.certificate());
    }

    @Test
    void unrelatedOrRenewedCaDoesNotShortenTheChain() throws IOException {
        Identity unrelated = root(keys("EC", 256), TWO_DAYS);
        Identity beforeRenewal = root(new KeyPair(root.certificate().getPublicKey(), root.key()), TWO_DAYS);
        Identity node = nodeOf(root);

        assertThat(Certificates.in(save(List.of(unrelated, beforeRenewal, root), node))
                        .firstToExpire())
                .contains(node.certificate());
    }

    @Test
    void externalEcCaSignsCertificatesThatVerify() throws IOException {
        Path files = directoriesOf(root).forNode(List.of(HOST), YEAR);

        checkForNode(Certificates.in(files));
    }

    @Test
    void certificateThatIsNoCaDoesNotSign() throws IOException {
        CertificateDirectories directories = directoriesOf(nodeOf(root));

        assertThatThrownBy(() -> directories.forNode(List.of(HOST), YEAR))
                .hasMessageContaining("is not a CA certificate");
    }

    @Test
    void expiredCaDoesNotSign() throws IOException {
        CertificateDirectories directories = directoriesOf(root(keys("EC", 256), Duration.ofMinutes(-1)));

        assertThatThrownBy(() -> directories.forNode(List.of(HOST), YEAR)).hasMessageContaining("has expired on");
    }

    private static void checkForNode(Certificates certificates) throws IOException {
        certificates.checkForServer();
        certificates.checkForHost(HOST);
        certificates.checkForClientAuth();
    }

    private CertificateDirectories directoriesOf(Identity signer) throws IOException {
        Path authority = Files.createDirectories(directory.resolve(CertificateDirectories.AUTHORITY));
        Files.writeString(authority.resolve(Certificates.AUTHORITIES), signer.certificateText());
        Files.writeString(authority.resolve("ca.key"), signer.keyText());
        return new CertificateDirectories(directory, RealDisk.instance(), Clock.systemUTC());
    }

    private Path save(List<Identity> trusted, Identity... chain) throws IOException {
        Path files = Files.createDirectories(directory.resolve("node"));
        Files.writeString(files.resolve(Certificates.AUTHORITIES), textOf(trusted));
        Files.writeString(files.resolve(Certificates.CERTIFICATE), textOf(List.of(chain)));
        Files.writeString(files.resolve(Certificates.KEY), chain[0].keyText());
        return files;
    }

    private static String textOf(List<Identity> identities) throws IOException {
        StringBuilder text = new StringBuilder();
        for (Identity identity : identities) {
            text.append(identity.certificateText());
        }
        return text.toString();
    }

    /** Returns the PKCS #1 or SEC 1 key inside a PKCS #8 structure. */
    private static byte[] unwrap(byte[] pkcs8) {
        return ASN1OctetString.getInstance(ASN1Sequence.getInstance(pkcs8).getObjectAt(2))
                .getOctets();
    }

    private static Identity nodeOf(Identity issuer) {
        return new CertificateAuthority(issuer, Clock.systemUTC()).forNode(List.of(HOST), YEAR);
    }

    /** Returns a root CA whose key identifier is not derived the way {@link CertificateAuthority} derives it. */
    private static Identity root(KeyPair keys, Duration life) {
        X500Name name = new X500Name("CN=company");
        Extension keyId = CertificateAuthority.extension(
                Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(new byte[] {1, 2}));
        X509Certificate certificate = CertificateAuthority.sign(
                CertificateAuthority.draft(name, keys.getPublic(), List.of(IS_CA, keyId), Instant.now(), life),
                name,
                keys.getPrivate());
        return new Identity(certificate, keys.getPrivate());
    }

    private static Identity issue(
            Identity issuer, X500Name subject, KeyPair keys, Duration life, Extension... extensions) {
        X509Certificate certificate = CertificateAuthority.sign(
                CertificateAuthority.draft(subject, keys.getPublic(), List.of(extensions), Instant.now(), life),
                X500Name.getInstance(
                        issuer.certificate().getSubjectX500Principal().getEncoded()),
                issuer.key());
        return new Identity(certificate, keys.getPrivate());
    }

    private static KeyPair keys(String algorithm, int bits) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
            generator.initialize(bits);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }
}
