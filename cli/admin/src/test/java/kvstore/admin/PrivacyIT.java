package kvstore.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import kvstore.cli.Main;
import kvstore.cli.Run;
import kvstore.cli.terminal.ExitStatus;
import kvstore.net.Address;
import kvstore.net.Login;
import kvstore.net.link.BlockingConnection;
import kvstore.ports.FreePorts;
import kvstore.programs.ChildProcess;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Protected data stays protected across restarts, copies and mistakes. In a command, {@code @} is the test's directory. */
@Timeout(600)
class PrivacyIT {
    private static final String CERTS = " --certs @/certs/127.0.0.1";

    private final int port;
    private final String address;
    private final String admin;
    private final List<Thread> servers = new ArrayList<>();

    @TempDir
    private Path directory;

    PrivacyIT() throws IOException {
        port = FreePorts.firstOf(201);
        address = "127.0.0.1:" + port;
        admin = "--connect " + address + " --certs @/certs/admin ";
    }

    @BeforeEach
    void createCertificates() {
        succeeds("certs create 127.0.0.1 --dir @/certs");
    }

    @AfterEach
    void stopServers() throws InterruptedException {
        for (Thread server : servers) {
            server.interrupt();
            server.join();
        }
        servers.clear();
    }

    @Test
    void storeAndItsCheckpointNeedTlsUntilItIsDisabled() throws Exception {
        start("Serving", "serve --data @/store --port " + port + CERTS);
        succeeds(admin + "put secret tea");
        stopServers();
        succeeds("checkpoint @/copy --data @/store");

        assertNeedsDecision("serve --port 0 --data @/store");
        assertNeedsDecision("serve --port 0 --data @/store --insecure");
        assertNeedsDecision("serve --port 0 --data @/copy");

        start("Serving", "serve --port 0 --data @/store --no-certs");
        stopServers();
        start("Serving", "serve --data @/store --port " + port);
        assertThat(succeeds("get secret --connect " + address)).contains("tea");
    }

    @Test
    void standbyOfAProtectedStoreNeedsTls() throws Exception {
        start("Serving", "serve --data @/store --port " + port + CERTS);
        start(address, "follow " + address + " --data @/standby" + CERTS);
        stopServers();

        assertNeedsDecision("follow " + address + " --data @/standby --port 0");
        assertNeedsDecision("serve --port 0 --data @/standby");
    }

    @Test
    void everyRestoreOfAClusterWithTlsNeedsTls() throws Exception {
        startNode("--data @/node --new" + CERTS);
        succeeds(admin + "put secret tea");
        succeeds(admin + "backup @/backups");
        stopServers();

        assertThat(succeeds("restore @/backups --data @/restored")).contains("--certs DIR");
        succeeds("cluster recover --from @/node --data @/recovered");
        succeeds("cluster recover --from @/node --backup @/offline");
        succeeds("restore @/offline --data @/second");

        for (String name : List.of("restored", "recovered", "second")) {
            assertNeedsDecision("node --data @/" + name);
        }
        startNode("--data @/plain --new");
        assertNeedsDecision("restore @/backups --into-empty --connect " + address);
        succeeds("restore @/backups --into-empty --no-certs --connect " + address);
    }

    /** Like a backup by 0.7.0, this one does not record TLS. */
    @Test
    void restoreOfABackupWithUsersNeedsTls() throws Exception {
        startNode("--data @/node --new" + CERTS);
        succeeds(admin + "users add shop --read-all --yes");
        stopServers();
        startNode("--data @/node --no-certs");
        succeeds("backup @/backups --connect " + address);

        assertNeedsDecision("restore @/backups --connect " + address);
        succeeds("restore @/backups --data @/restored");
        assertNeedsDecision("node --data @/restored");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void onlyTheOwnerCanReadTheFilesOfANodeInAnExistingDirectory() throws Exception {
        Path data = Files.createDirectory(directory.resolve("node"));
        startNode("--data @/node --new");
        succeeds("put secret tea --connect " + address);

        Eventually.isTrue(() -> sharedFiles(data).isEmpty());
    }

    private static List<Path> sharedFiles(Path data) throws IOException {
        List<Path> shared = new ArrayList<>();
        Files.walkFileTree(data, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                try {
                    if (!PosixFilePermissions.toString(Files.getPosixFilePermissions(file))
                            .endsWith("------")) {
                        shared.add(file);
                    }
                } catch (NoSuchFileException e) {
                    // The node has renamed a temporary file.
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                return e instanceof NoSuchFileException ? FileVisitResult.CONTINUE : super.visitFileFailed(file, e);
            }
        });
        return shared;
    }

    @Test
    void certificateOfARemovedUserDoesNotAuthenticateALaterOne() throws Exception {
        startNode("--data @/node --new" + CERTS);
        succeeds("certs user sam --dir @/certs");
        succeeds(admin + "users add sam --read-all --yes");
        String count = "count --connect " + address + " --certs @/certs/sam";
        succeeds(count);

        succeeds(admin + "users remove sam --yes");
        succeeds(admin + "users add sam --read-all --password-file @/password");

        Run former = run();
        assertThat(former.kv(words(count))).isNotZero();
        assertThat(former.errors()).contains("were revoked");
        Run later = run().variable("KV_PASSWORD", Files.readString(directory.resolve("password")));
        assertThat(later.kv(words(count + "/ca.crt --user sam"))).isZero();
    }

    @Test
    void readerExportsAClusterUnlessItHasTheEtcdApi() throws Exception {
        startNode("--data @/node --new" + CERTS);
        succeeds("certs user sam --dir @/certs");
        succeeds(admin + "users add sam --read-all --yes");
        String export = "export - --connect " + address + " --certs @/certs/sam";
        succeeds(export);

        succeeds(admin + "etcd enable");

        Run user = run();
        assertThat(user.kv(words(export))).isEqualTo(2);
        assertThat(user.errors()).contains("--without-etcd");
        succeeds(export + " --without-etcd");
    }

    @Test
    void noPortLogsAPasswordThatIsSentAsTheNameOrWithoutTls() throws Exception {
        String secret = "hunter2hunter2";
        String basic = Base64.getEncoder().encodeToString((secret + ":shop").getBytes(UTF_8));
        String json = "{\"name\":\"" + secret + "\",\"password\":\"shop\"}";
        String header = " HTTP/1.1\r\nHost: here\r\nAuthorization: Basic " + basic + "\r\nContent-Length: ";
        List<String> redis = List.of("AUTH " + secret + " shop\r\n", "HELLO 3 AUTH " + secret + " shop\r\n");
        List<String> http = List.of("GET /metrics" + header + "0\r\n\r\n");
        List<String> etcd = List.of(
                "POST /v3/auth/authenticate" + header + json.length() + "\r\n\r\n" + json,
                "POST /v3/kv/range" + header + "14\r\n\r\n{\"key\":\"YQ==\"}");
        Path log = directory.resolve("log");
        String line = "node --data @/node --new --address %s --redis-port %d --http-port %d --etcd-port %d"
                        .formatted(address, port + 1, port + 2, port + 3)
                + CERTS;
        Process node = ChildProcess.start(new ProcessBuilder(ChildProcess.java(Main.class, words(line))), log);
        try {
            Eventually.isTrue(() -> Files.readString(log).contains(" leads"));
            succeeds(admin + "users add shop --read-all --yes");
            String login = "count --connect " + address + " --certs @/certs/admin/ca.crt --user ";
            assertThat(run().variable("KV_PASSWORD", "shop").kv(words(login + secret)))
                    .isNotZero();
            assertThat(run().variable("KV_PASSWORD", secret).kv(words(login + "shop")))
                    .isNotZero();
            send(port + 1, redis);
            send(port + 2, http);
            send(port + 3, etcd);
        } finally {
            node.destroy();
            node.waitFor();
        }

        assertThat(Files.readString(log))
                .contains("an unknown user at 127.0.0.1", "shop at 127.0.0.1")
                .doesNotContain(secret, basic)
                .doesNotContainIgnoringCase(HexFormat.of().formatHex(secret.getBytes(UTF_8)));
    }

    /** Sends each request with TLS and without it, and waits for the response or the end of the connection. */
    private void send(int to, List<String> requests) throws IOException {
        Login nobody = Login.certificates(directory.resolve("certs/admin/ca.crt"));
        for (String request : requests) {
            try (BlockingConnection tls = BlockingConnection.connect(
                            new Address("127.0.0.1", to), Duration.ofMinutes(2), nobody.encryption());
                    Socket plain = new Socket(InetAddress.getLoopbackAddress(), to)) {
                tls.out().write(request.getBytes(UTF_8));
                tls.out().flush();
                assertThat(tls.in().read()).isPositive();
                plain.getOutputStream().write(request.getBytes(UTF_8));
                var _ = plain.getInputStream().read();
            }
        }
    }

    private void assertNeedsDecision(String line) {
        Run run = run();
        assertThat(run.kv(words(line))).as(run.errors()).isEqualTo(ExitStatus.USAGE);
        assertThat(run.errors()).contains("--certs", "--no-certs");
    }

    private void startNode(String options) throws Exception {
        start(" leads", "node --address " + address + " " + options);
    }

    private void start(String ready, String line) throws Exception {
        Run run = run();
        Thread server = new Thread(() -> run.kv(words(line)));
        servers.add(server);
        server.start();
        Eventually.isTrue(() -> !server.isAlive() || run.outputSoFar().contains(ready));
        assertThat(server.isAlive()).as(run.errors()).isTrue();
    }

    private String succeeds(String line) {
        Run run = run();
        assertThat(run.kv(words(line))).as(run.errors()).isZero();
        return run.output();
    }

    private Run run() {
        return new Run(directory.resolve("unused"));
    }

    private String[] words(String line) {
        return Stream.of(("--plain " + line).split(" ", -1))
                .map(word -> word.replace("@", directory.toString()))
                .toArray(String[]::new);
    }
}
