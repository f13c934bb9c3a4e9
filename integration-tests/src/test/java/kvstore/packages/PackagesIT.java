package kvstore.packages;

import static kvstore.packages.Shell.quoted;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import kvstore.ports.FreePorts;
import kvstore.programs.ChildProcess;
import kvstore.programs.Programs;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds the packages from the jar of this build, and runs a node with TLS from each. Nothing is installed on this
 * machine.
 */
@LongTest
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class PackagesIT {
    @TempDir
    @SuppressWarnings("NullAway.Init")
    static Path directory;

    @SuppressWarnings("NullAway.Init")
    private static Shell shell;

    @BeforeAll
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    static void build() throws Exception {
        Programs.require("dpkg-deb", "the packages");
        shell = new Shell(directory);
        Path built = Shell.REPOSITORY.resolve("cli/target");
        shell.run("mkdir jar; cp " + quoted(built.resolve("kv.jar")) + " " + quoted(built.resolve("libraries.txt"))
                + " jar");
        shell.run(buildInto("packages"));
        shell.run(
                "mkdir tarball; tar -xf packages/*.tar.gz -C tarball --strip-components 1; dpkg-deb -x packages/*.deb deb");
        shell.run("tarball/bin/kv certs create 127.0.0.1");
    }

    private static String buildInto(String target) {
        return "JAVA_HOME=" + quoted(System.getProperty("java.home")) + " "
                + quoted(Shell.REPOSITORY.resolve("packages/build")) + " --jar jar/kv.jar " + quoted(target);
    }

    @Test
    void anotherBuildHasTheSameBytes() throws Exception {
        shell.run("umask 077; TZ=Asia/Tokyo " + buildInto("some where/else"));

        assertThat(directory.resolve("some where/else/SHA256SUMS"))
                .hasSameTextualContentAs(directory.resolve("packages/SHA256SUMS"));
        assertThat(shell.run("cd packages; sha256sum --check SHA256SUMS")).hasLineCount(4);
    }

    @Test
    void listOfContentsNamesLibrariesAndRuntime() throws Exception {
        JsonObject list =
                JsonParser.parseString(shell.run("cat packages/*.cdx.json")).getAsJsonObject();

        assertThat(list.getAsJsonArray("components").asList())
                .extracting(component ->
                        component.getAsJsonObject().get("purl").getAsString().replaceAll(".*/|@.*", ""))
                .contains("ratis-server", "grpc-netty-shaded", "netty-codec-http2", "jctools-core", "openjdk", "libc6")
                .doesNotContain("junit-jupiter");
    }

    @Test
    void packagesCarryTheThirdPartyNotices() {
        assertThat(List.of("tarball", "deb/usr/lib/kvstore"))
                .allSatisfy(root -> assertThat(directory.resolve(root).resolve("THIRD-PARTY-NOTICES.txt"))
                        .content(StandardCharsets.UTF_8)
                        .contains("Legion of the Bouncy Castle"));
    }

    @Test
    void debianPackageHasTheFilesThatPolicyRequires() throws Exception {
        assertThat(directory.resolve("deb/usr/share/doc/kvstore/copyright")).isNotEmptyFile();
        assertThat(shell.run("zcat deb/usr/share/doc/kvstore/changelog.gz; dpkg-deb --field packages/*.deb"))
                .startsWith("kvstore (")
                .doesNotContainPattern("@[A-Z]+@|root@localhost");
    }

    @Test
    void removingThePackageLeavesItsUnitsEnabledForAReinstallation() throws Exception {
        assertThat(shell.run("dpkg-deb --info packages/*.deb prerm"))
                .contains("systemctl stop")
                .doesNotContain("disable");
    }

    @Test
    void tarballRunsANodeAndHasNoCourse() throws Exception {
        runANode("tarball/bin/kv", "tarball-data");

        assertThat(shell.run("tarball/bin/kv --help")).contains("service").doesNotContain("quiz");
    }

    @Test
    void runtimeHasExcelsCodePages() throws Exception {
        assertThat(shell.run(
                        "printf 'key,value\\na,\\310\\307\\n' | tarball/bin/kv --data arabic import - --encoding windows-1256"
                                + " && tarball/bin/kv --data arabic export - | od -An -tx1 | tr -d ' \\n'"))
                .contains("d8a8d8a7");
    }

    @Test
    void debianPackageRunsANode() throws Exception {
        runANode("deb/usr/bin/kv", "deb-data");
    }

    @Test
    void systemdUnderstandsTheUnits() throws Exception {
        Programs.require("systemd-analyze", "the units of the package");
        shell.run(
                "mkdir units; cp deb/lib/systemd/system/* units; sed -i \"s,=/usr/bin/kv,=$PWD/deb/usr/bin/kv,\" units/*");

        String said = shell.run("systemd-analyze verify units/kvstore.service units/kvstore-serve.service");

        assertThat(said).doesNotContain("kvstore");
    }

    /** Uses the image's files, user, environment and command, as a container engine would. */
    @Test
    void imageRunsANode() throws Exception {
        Programs.require("umoci", "the image");
        ChildProcess tried = shell.attempt(
                "mkdir tried; unshare --mount sh -ec 'mount -t proc proc tried; chroot --userspec 1:1 / true'");
        if (tried.status() != 0) {
            Programs.skip(
                    "the image",
                    "this user cannot mount and chroot: " + tried.output().strip());
        }
        shell.run(
                "mkdir oci; tar -xf packages/*-image-*.tar -C oci; umoci unpack --image \"oci:$(umoci list --layout oci)\" image");
        JsonObject process = JsonParser.parseString(shell.run("cat image/config.json"))
                .getAsJsonObject()
                .getAsJsonObject("process");
        JsonObject user = process.getAsJsonObject("user");
        String owner = user.get("uid") + ":" + user.get("gid");
        shell.run("cp -r certs image/rootfs; chown -R " + owner + " image/rootfs/certs");
        Files.writeString(
                directory.resolve("in-image"),
                "mount -t proc proc image/rootfs/proc\n"
                        + "for name in null random urandom; do\n"
                        + "    touch image/rootfs/dev/$name; mount --bind /dev/$name image/rootfs/dev/$name\n"
                        + "done\n"
                        + "exec env " + words(process.getAsJsonArray("env").asList())
                        + " \"$(command -v chroot)\" --userspec " + owner
                        + " image/rootfs "
                        + words(process.getAsJsonArray("args").asList().subList(0, 1)) + " \"$@\"\n");

        runANode("unshare --mount sh -e in-image", "/data");

        assertThat(owner).doesNotStartWith("0:");
        assertThat(directory.resolve("image/rootfs/data/NODE")).exists();
    }

    private static String words(List<JsonElement> words) {
        return words.stream().map(word -> quoted(word.getAsString())).collect(Collectors.joining(" "));
    }

    /** Runs a node and uses a non-ASCII key, which Java would corrupt if the locale's files were missing. */
    private static void runANode(String kv, String data) throws Exception {
        int port = FreePorts.firstOf(3);
        String address = "127.0.0.1:" + port;
        Path log = Files.createTempFile(directory, "node", ".log");
        Process node = shell.start(
                "exec " + kv + " node --data " + data + " --new --certs certs/127.0.0.1 --address " + address
                        + " --log-address 127.0.0.1:" + (port + 1) + " --http-port " + (port + 2),
                log);
        try {
            Eventually.isTrue(() -> !node.isAlive() || Files.readString(log).contains("n1 leads"));
            assertThat(node.isAlive()).as(Files.readString(log)).isTrue();
            String client = kv + " --certs certs/admin --connect " + address;
            String key = " \"$(printf 'Troms\\303\\270')\"";

            shell.run(client + " put" + key + " north");

            assertThat(shell.run(client + " scan")).contains("Tromsø\tnorth");
            assertThat(Files.readString(log)).doesNotContain("NoClassDefFoundError", "ClassNotFoundException");
        } finally {
            ChildProcess.kill(node);
        }
    }
}
