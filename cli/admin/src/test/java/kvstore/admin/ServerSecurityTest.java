package kvstore.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import kvstore.admin.cluster.ClusterBootstrap;
import kvstore.admin.cluster.NodeProcesses;
import kvstore.admin.cluster.PersistentOption;
import kvstore.admin.server.HangupHandler;
import kvstore.admin.server.ServerFlags;
import kvstore.cli.Run;
import kvstore.cli.launch.Launcher;
import kvstore.cli.terminal.Environment.Terminals;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cluster.v1.Member;
import kvstore.io.RealDisk;
import kvstore.net.link.Certificates;
import kvstore.net.link.Encryption;
import kvstore.production.certs.CertificateAuthority;
import kvstore.production.certs.CertificateDirectories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What commands check about TLS before they listen or connect, and the reload on SIGHUP. No command here gets as far as
 * listening.
 */
@Timeout(300)
class ServerSecurityTest {
    /** Loopback in a spelling that the guard does not recognize, so that a broken guard exposes nothing. */
    private static final String EXPOSED = "::ffff:127.0.0.1";

    private static final String REFUSAL = "any client that reaches " + EXPOSED;

    /**
     * The error that {@code kv node} reports in an empty directory once it has passed all the security checks tested
     * here.
     */
    private static final String NO_NODE = "there is no node in";

    @TempDir
    private Path directory;

    @AfterEach
    void leavePackagedMode() {
        System.clearProperty(Launcher.PACKAGED_PROPERTY);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "serve --port 0 --host %s",
                "follow 127.0.0.1:1 --port 0 --host %s",
                "node --new --address [%s]:7401",
                "node --new --address 127.0.0.1:7401 --listen [%s]",
                "node --new --log-address [%s]:7601"
            })
    void serverBeyondLoopbackNeedsCertificates(String line) {
        Run run = checkout();

        assertThat(run.kv(line.formatted(EXPOSED).split(" ", -1))).isEqualTo(ExitStatus.USAGE);
        assertThat(run.errors()).contains(REFUSAL, "--certs", "--insecure");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void nodeChecksItsRememberedAddress() throws IOException {
        Member place = Member.newBuilder()
                .setAddress("[" + EXPOSED + "]:7401")
                .setLogAddress("[" + EXPOSED + "]:7601")
                .build();
        ClusterBootstrap.in(directory.resolve("data"), Optional.empty(), place);
        Run run = checkout();

        assertThat(run.kv("node", "--no-certs")).isEqualTo(ExitStatus.USAGE);
        assertThat(run.errors()).contains(REFUSAL);
    }

    @Test
    void nodeChecksItsRememberedBindAddress() throws IOException {
        PersistentOption.LISTEN.write(Files.createDirectory(directory.resolve("data")), "[" + EXPOSED + "]");
        Run run = checkout();

        assertThat(run.kv("node")).isEqualTo(ExitStatus.USAGE);
        assertThat(run.errors()).contains(REFUSAL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"serve --port 0", "node"})
    void serverDoesNotSilentlyIgnoreCertificatesInTheEnvironment(String line) throws IOException {
        Run run = checkout().variable("KV_CERTS", nodeCertificates("127.0.0.1").toString());

        assertThat(run.kv(line.split(" ", -1))).isEqualTo(ExitStatus.USAGE);
        assertThat(run.errors()).contains("KV_CERTS", "--certs", "--no-certs");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "node --insecure --listen [%s]",
                "--insecure node --listen [%s]",
                "node --address localhost:7401 --listen [::1]:7401",
                "node --address=127.0.0.1"
            })
    void loopbackOrInsecurePassesTheGuard(String line) {
        Run run = checkout();

        run.kv(line.formatted(EXPOSED).split(" ", -1));

        assertThat(run.errors()).contains(NO_NODE);
    }

    @Test
    void certificatesPassTheGuard() throws IOException {
        Run run = checkout();

        run.kv("node", "--listen", "[" + EXPOSED + "]", "--certs=" + nodeCertificates("127.0.0.1"));

        assertThat(run.errors()).contains(NO_NODE).hasLineCount(1);
    }

    @Test
    void packagedProgramDoesNotSuggestTheCheckoutLauncher() {
        Run run = packaged();

        run.kv("completion", "--help");
        assertThat(run.output()).contains("kv completion bash").doesNotContain("./kv");
        run.kv("quiz");
        assertThat(run.errors()).contains("clone of the repository").doesNotContain("./kv");
        assertThat(Launcher.command()).isEqualTo("kv");
    }

    @Test
    void nodeWithACertificateForAnotherHostDoesNotJoin() throws IOException {
        Run run = checkout();

        assertThat(run.kv("node", "--join", "127.0.0.1:1", "--certs=" + nodeCertificates("other.test")))
                .isEqualTo(ExitStatus.IO_ERROR);
        assertThat(run.errors()).contains("is for other.test, and not for 127.0.0.1");
    }

    @Test
    void nodeWithoutPeersOnlyWarnsOfACertificateForAnotherHost() throws IOException {
        Run run = checkout();

        run.kv("node", "--certs=" + nodeCertificates("other.test"));

        assertThat(run.errors()).contains("is for other.test, and not for 127.0.0.1", NO_NODE);
    }

    @Test
    void singleServerKeepsItsHostAcrossReloads() throws IOException {
        Path files = nodeCertificates("127.0.0.1");
        Path other = nodeCertificates("other.test");
        Certificates certificates = Certificates.in(files);
        ServerFlags.keepHostOnReload(Encryption.with(certificates), "127.0.0.1");
        for (String name : List.of(Certificates.CERTIFICATE, Certificates.KEY)) {
            Files.write(files.resolve(name), Files.readAllBytes(other.resolve(name)));
        }

        assertThat(certificates.reload()).isFalse();
    }

    @Test
    void commandWarnsOfAnExpiringAdminCertificate() throws IOException {
        Path admin = certificates().forUser("admin", Duration.ofDays(2));
        Run run = checkout();

        run.kv("cluster", "status", "--connect", "127.0.0.1:1", "--certs=" + admin);

        assertThat(run.errors())
                .containsOnlyOnce("the admin certificate expires on")
                .contains("kv certs renew admin");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @SuppressWarnings("try") // the handler only has to be installed
    void sighupReloadsTheCertificates() throws Exception {
        assumeFalse(ignoresSighup(), "a JVM that was started with nohup cannot handle SIGHUP");
        Certificates certificates = Certificates.in(nodeCertificates("127.0.0.1"));
        Certificates renewed = Certificates.in(nodeCertificates("127.0.0.1"));
        BlockingQueue<String> log = new LinkedBlockingQueue<>();

        try (HangupHandler handler = HangupHandler.install(Encryption.with(certificates), Terminals.none(), log::add)) {
            NodeProcesses.signal("HUP", ProcessHandle.current());

            assertThat(log.take()).contains("reloaded the certificates");
        }
        assertThat(certificates.own()).isEqualTo(renewed.own());
    }

    /** SIGHUP is the lowest bit of the hexadecimal mask. */
    private static boolean ignoresSighup() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/status")).stream()
                .anyMatch(line -> line.matches("SigIgn:.*[13579bdf]"));
    }

    private Run checkout() {
        return new Run(directory.resolve("data"));
    }

    private Run packaged() {
        System.setProperty(Launcher.PACKAGED_PROPERTY, "true");
        return checkout();
    }

    private Path nodeCertificates(String host) throws IOException {
        return certificates().forNode(List.of(host), CertificateAuthority.DEFAULT_VALIDITY);
    }

    private CertificateDirectories certificates() throws IOException {
        CertificateDirectories made =
                new CertificateDirectories(directory.resolve("certs"), RealDisk.instance(), Clock.systemUTC());
        var _ = made.begin();
        return made;
    }
}
