package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import kvstore.ports.FreePorts;
import kvstore.programs.Programs;

/** An unmodified Kubernetes control plane on loopback, without kubelets, and a client of its API. */
final class Kubernetes implements AutoCloseable {
    /** The shortest TTL with which several events share a lease. */
    static final Duration EVENT_TTL = Duration.ofSeconds(20);

    private static final Path PROGRAMS = Path.of(System.getProperty("user.home"), ".cache/kvstore/kubernetes/bin");
    private static final String SERVER = "kube-apiserver";

    private final Path directory;
    private final Path certificates;
    private final List<String> etcd;
    private final Daemons daemons;
    private final String token = UUID.randomUUID().toString();
    private final int port = FreePorts.one();
    private final HttpClient http;
    private boolean isStarted;

    /** A response of the API server. */
    record Response(int status, String body) {
        JsonObject json() {
            assertThat(status).as(body).isBetween(200, 202);
            return JsonParser.parseString(body).getAsJsonObject();
        }
    }

    /** @param certificates the cluster's, with one for the user {@code kubernetes}; the nodes' also serves the API */
    Kubernetes(Path directory, Path certificates, List<String> etcd) throws Exception {
        this.directory = directory;
        this.certificates = certificates;
        this.etcd = etcd;
        this.daemons = new Daemons(directory);
        Path authority = certificates.resolve("127.0.0.1/ca.crt");
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        try (InputStream file = Files.newInputStream(authority)) {
            trusted.setCertificateEntry(
                    "cluster", CertificateFactory.getInstance("X.509").generateCertificate(file));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        this.http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(tls)
                .proxy(HttpClient.Builder.NO_PROXY)
                .build();
        byte[] accountKey = KeyPairGenerator.getInstance("RSA")
                .generateKeyPair()
                .getPrivate()
                .getEncoded();
        Files.write(
                directory.resolve("accounts.key"),
                List.of(
                        "-----BEGIN PRIVATE KEY-----",
                        Base64.getMimeEncoder().encodeToString(accountKey),
                        "-----END PRIVATE KEY-----"));
        Files.writeString(directory.resolve("tokens"), token + ",admin,admin,system:masters\n");
        Files.writeString(directory.resolve("kubeconfig"), """
                {"apiVersion": "v1", "kind": "Config", "current-context": "test",
                 "users": [{"name": "admin", "user": {"token": "%s"}}],
                 "clusters": [{"name": "test", "cluster": {"server": "https://127.0.0.1:%d", "certificate-authority": "%s"}}],
                 "contexts": [{"name": "test", "context": {"cluster": "test", "user": "admin"}}]}
                """.formatted(token, port, authority));
    }

    /** Skips the calling test, with a message, if Kubernetes is not installed. */
    static void require() {
        if (!Files.isExecutable(PROGRAMS.resolve(SERVER))) {
            Programs.skip("Kubernetes", "there is no " + PROGRAMS + "; integration-tests/install-tools installs it");
        }
    }

    /** Starts the API server, after killing the previous one, and waits until it is ready. */
    void startServer(String... options) throws Exception {
        stopServer();
        isStarted = true;
        List<String> command = new ArrayList<>(List.of(
                PROGRAMS.resolve(SERVER).toString(),
                "--etcd-servers=" + String.join(",", etcd),
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--secure-port=" + port,
                "--endpoint-reconciler-type=none",
                "--tls-cert-file=" + certificates.resolve("127.0.0.1/tls.crt"),
                "--tls-private-key-file=" + certificates.resolve("127.0.0.1/tls.key"),
                "--token-auth-file=tokens",
                "--service-account-issuer=https://127.0.0.1",
                "--service-account-key-file=accounts.key",
                "--service-account-signing-key-file=accounts.key",
                "--service-cluster-ip-range=192.0.2.0/24", // reserved for documentation; nothing connects to it
                "--disable-admission-plugins=ServiceAccount",
                "--event-ttl=" + EVENT_TTL.toSeconds() + "s"));
        if (etcd.get(0).startsWith("https:")) {
            command.add("--etcd-cafile=" + certificates.resolve("kubernetes/ca.crt"));
            command.add("--etcd-certfile=" + certificates.resolve("kubernetes/tls.crt"));
            command.add("--etcd-keyfile=" + certificates.resolve("kubernetes/tls.key"));
        }
        command.addAll(List.of(options));
        daemons.start(SERVER, command);
        await(() -> call("GET", "/readyz", "").status == 200);
    }

    void stopServer() {
        if (isStarted) {
            daemons.kill(SERVER);
        }
        isStarted = false;
    }

    void stopControllers() {
        daemons.kill("controllers");
    }

    void startControllers() throws IOException {
        daemons.start(
                "controllers",
                List.of(
                        PROGRAMS.resolve("kube-controller-manager").toString(),
                        "--kubeconfig=kubeconfig",
                        "--secure-port=0",
                        "--leader-elect=false",
                        "--kube-api-qps=200",
                        "--controllers=deployment,replicaset"));
    }

    /** Waits for a condition, which may fail while the server is unreachable. */
    void await(Callable<Boolean> condition) throws Exception {
        daemons.await(SERVER, () -> {
            try {
                return condition.call();
            } catch (IOException notListeningYet) {
                return false;
            }
        });
    }

    String serverLog() {
        return daemons.log(SERVER);
    }

    String kubectl(String... arguments) throws Exception {
        Stream<String> program =
                Stream.of(PROGRAMS.resolve("kubectl").toString(), "--kubeconfig=kubeconfig", "--cache-dir=cache");
        return Programs.run(
                directory, Stream.concat(program, Stream.of(arguments)).toArray(String[]::new));
    }

    private HttpRequest request(String method, String path, String body) {
        return HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port + path))
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
    }

    Response call(String method, String path, String body) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(request(method, path, body), HttpResponse.BodyHandlers.ofString());
        return new Response(response.statusCode(), response.body());
    }

    JsonObject get(String path) throws IOException, InterruptedException {
        return call("GET", path, "").json();
    }

    /** Starts a watch, and returns its events, such as {@code ADDED name} or {@code ERROR 410}. The caller closes it. */
    Stream<String> watch(String path, String resourceVersion) throws IOException, InterruptedException {
        HttpRequest request =
                request("GET", path + "?watch=1&timeoutSeconds=240&resourceVersion=" + resourceVersion, "");
        return http.send(request, HttpResponse.BodyHandlers.ofLines()).body().map(line -> {
            JsonObject event = JsonParser.parseString(line).getAsJsonObject();
            JsonObject object = event.getAsJsonObject("object");
            return event.get("type").getAsString() + " "
                    + (object.has("code") ? object.get("code") : metadata(object, "name"));
        });
    }

    /** Returns a field of an object's metadata; empty if it has none. */
    static String metadata(JsonElement object, String field) {
        JsonElement value = object.getAsJsonObject().getAsJsonObject("metadata").get(field);
        return value == null ? "" : value.getAsString();
    }

    @Override
    public void close() {
        daemons.close();
    }
}
