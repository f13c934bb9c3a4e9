package kvstore.production.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import kvstore.net.link.Pem;
import kvstore.net.link.Sockets;
import kvstore.production.certs.CertificateAuthority;
import kvstore.production.certs.Identity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Private CAs, proxies and virtual-hosted style, against a TLS server and a proxy on loopback. */
@Timeout(300)
class BucketConnectionTest {
    private static final CertificateAuthority CA = CertificateAuthority.create(Clock.systemUTC());

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<String> headerNames = new CopyOnWriteArrayList<>();
    private final Map<String, String> variables = new HashMap<>();
    private final HttpsServer store = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final int port = store.getAddress().getPort();
    private final MockProxy proxy = new MockProxy(port);
    private final Path bundle;

    BucketConnectionTest(@TempDir Path directory) throws IOException, GeneralSecurityException {
        Identity identity =
                CA.forNode(List.of("127.0.0.1", "s3.localhost", "backups.s3.localhost"), Duration.ofDays(1));
        store.setHttpsConfigurator(new HttpsConfigurator(serverContext(identity)));
        store.createContext("/", exchange -> {
            try (exchange) {
                requests.add(exchange.getRequestHeaders().getFirst("Host") + exchange.getRequestURI());
                headerNames.addAll(exchange.getRequestHeaders().keySet());
                exchange.getRequestBody().readAllBytes();
                MockStore.send(exchange, 200, "stored");
            }
        });
        store.start();
        bundle = Files.writeString(
                directory.resolve("bundle.pem"), pem(CertificateAuthority.create(Clock.systemUTC())) + pem(CA));
        variables.put("AWS_ACCESS_KEY_ID", "key");
        variables.put("AWS_SECRET_ACCESS_KEY", "secret");
        variables.put("AWS_ENDPOINT_URL", "https://127.0.0.1:" + port);
        variables.put("AWS_CA_BUNDLE", bundle.toString());
    }

    @AfterEach
    void stop() throws IOException {
        store.stop(0);
        proxy.close();
    }

    @Test
    void everyCertificateOfTheCaBundleIsTrusted() throws IOException {
        put();

        assertThat(requests).containsExactly("127.0.0.1:" + port + "/backups/shop/a");
    }

    @Test
    void storeOfAnotherCaIsRejectedWithAdvice() throws Exception {
        Files.writeString(bundle, pem(CertificateAuthority.create(Clock.systemUTC())));

        assertThatThrownBy(this::put).hasMessageContainingAll("is not trusted", "set AWS_CA_BUNDLE");
        assertThat(requests).isEmpty();
    }

    @Test
    void caBundleDoesNotDisableHostNameVerification() {
        useProxy("");
        variables.put("AWS_ENDPOINT_URL", "https://other.localhost:" + port);

        assertThatThrownBy(this::put).hasMessageContaining("is not trusted");
    }

    @Test
    void missingCaBundleIsRejected() throws IOException {
        Files.delete(bundle);

        assertThatThrownBy(this::put).hasMessageContaining("cannot use AWS_CA_BUNDLE: " + bundle + " is not a file");
    }

    @Test
    void virtualHostedStylePutsTheBucketInTheHostName() throws IOException {
        useProxy("");
        variables.put("KV_S3_ADDRESSING_STYLE", "virtual");

        put();

        assertThat(requests).containsExactly("backups.s3.localhost:" + port + "/shop/a");
    }

    @Test
    void proxyAndStoreEachSeeOnlyTheirOwnCredentials() throws IOException {
        useProxy("me:p%40ss+word@");

        put();

        assertThat(proxy.lines())
                .startsWith("CONNECT s3.localhost:" + port + " HTTP/1.1")
                .contains("Proxy-Authorization: Basic "
                        + Base64.getEncoder().encodeToString("me:p@ss+word".getBytes(UTF_8)))
                .noneMatch(line -> line.contains("AWS4"));
        assertThat(headerNames).contains("Authorization").noneMatch("Proxy-Authorization"::equalsIgnoreCase);
    }

    @ParameterizedTest
    @CsvSource({"407, the proxy requires a valid user and password", "403, through the proxy 127.0.0.1"})
    void rejectionByTheProxyIsExplained(int status, String message) {
        useProxy("me:secret@");
        proxy.rejectWith(status);

        assertThatThrownBy(this::put)
                .hasMessageContainingAll(message, "HTTPS_PROXY")
                .hasMessageNotContaining("secret");
    }

    @Test
    void denialThatArrivesBeforeTheUploadIsCompleteIsExplained() throws IOException {
        try (ServerSocket server = Sockets.listen(Sockets.loopback(0))) {
            new Thread(new FutureTask<>(() -> {
                        while (true) { // until the socket is closed
                            denyEarly(server.accept());
                        }
                    }))
                    .start();
            variables.put("AWS_ENDPOINT_URL", "http://127.0.0.1:" + server.getLocalPort());
            Bucket bucket = MockStore.bucket(variables, Duration.ofMinutes(2));

            assertThatThrownBy(() -> bucket.put("a", new byte[Bucket.PART_BYTES]))
                    .hasMessageContaining("no kms:GenerateDataKey");
        }
    }

    /** Like Go's HTTP server, stops reading, and lingers for half a second before it resets the connection. */
    private static void denyEarly(Socket client) throws IOException, InterruptedException {
        String error = "<Error><Code>AccessDenied</Code><Message>no kms:GenerateDataKey</Message></Error>";
        String head = "HTTP/1.1 403 Forbidden\r\nConnection: close\r\nContent-Length: " + error.length();
        try (client) {
            client.getInputStream().skipNBytes(4096);
            client.getOutputStream().write((head + "\r\n\r\n" + error).getBytes(UTF_8));
            client.shutdownOutput();
            var _ = new CountDownLatch(1).await(500, TimeUnit.MILLISECONDS);
        }
    }

    @Test
    void unansweredUploadTimesOut() {
        store.removeContext("/");
        store.createContext("/", exchange -> {}); // neither reads nor responds
        Bucket bucket = MockStore.bucket(variables, Duration.ofMillis(100));

        assertThatThrownBy(() -> bucket.put("a", new byte[1])).hasMessageContaining("no answer in time");
    }

    /** The endpoint gets a host name, because 127.0.0.1 is never proxied. */
    private void useProxy(String credentials) {
        variables.put("HTTPS_PROXY", "http://" + credentials + proxy.address());
        variables.put("AWS_ENDPOINT_URL", "https://s3.localhost:" + port);
    }

    private void put() throws IOException {
        MockStore.bucket(variables, Duration.ofMinutes(2)).put("a", new byte[1]);
    }

    private static String pem(CertificateAuthority authority) throws GeneralSecurityException {
        return Pem.text("CERTIFICATE", authority.identity().certificate().getEncoded());
    }

    private static SSLContext serverContext(Identity identity) throws IOException, GeneralSecurityException {
        char[] password = new char[0];
        KeyStore keys = KeyStore.getInstance("JKS");
        keys.load(null, null);
        keys.setKeyEntry("store", identity.key(), password, new Certificate[] {identity.certificate()});
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, password);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        return context;
    }
}
