package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import kvstore.cli.owner.OwnerDisk;
import kvstore.cli.owner.UserDirectory;
import kvstore.io.RealDisk;
import kvstore.ports.FreePorts;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Root's commands, with umask 077, in a directory of the user nobody. Only root can enter the working directory. */
@LongTest
@Timeout(300)
class RootCommandsIT {
    private static final int PORTS = 210;
    private static final String PRELUDE = """
            set -e; umask 077
            nobody() { setpriv --reuid=nobody --regid=65534 --clear-groups "$@"; }
            """;

    @TempDir
    Path directory;

    @BeforeEach
    void createDirectory() throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root") && Files.exists(Path.of("/usr/bin/setpriv")));
        run("install -d -o nobody -m 700 data; echo intact > outside");
    }

    @Test
    void storeRemainsTheOwnersAndOtherFilesRemainRoots() throws Exception {
        run("""
                echo '{"key":"a","value":"1"}' > input
                "$KV" import input; "$KV" compact
                rm data/LOCK
                "$KV" export output; cmp input output
                "$KV" checkpoint copy
                "$KV" import /dev/fd/5 5< input
                """);

        assertOwnerHasAllFiles();
        assertThat(run("find output copy ! -user root")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Xlog:gc:file=output", "-XX:StartFlightRecording=filename=output"})
    void jvmOptionsWriteRootsFiles(String option) throws Exception {
        run("KV_JAVA_OPTS=" + option + " \"$KV\" put a 1; test -s output");

        assertOwnerHasAllFiles();
    }

    @Test
    void commandNeedsNoTemporaryDirectory() throws Exception {
        assertThat(run("KV_JAVA_OPTS=-Djava.io.tmpdir=missing \"$KV\" put a 1 2>&1"))
                .contains("remains root");

        assertOwnerHasAllFiles();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"$KV\" export output",
                "\"$KV\" import /dev/fd/5 5< /dev/null",
                "chown root data/wal.log; \"$KV\" compact",
                "chown daemon data; \"$KV\" compact",
                "setpriv --bounding-set=-setuid \"$KV\" compact"
            })
    void commandThatRemainsRootWarnsAndNamesTheOwner(String command) throws Exception {
        assertThat(run("\"$KV\" put a 1 2>&1")).doesNotContain("warning");

        assertThat(run(command + " 2>&1"))
                .containsOnlyOnce("the command remains root, because ")
                .contains("'sudo -u nobody'");
    }

    @Test
    void commandHasTheSupplementaryGroupsOfTheOwner() throws Exception {
        assertThat(run("""
                mkfifo input
                "$KV" import input &
                exec 3> input # blocks until the second JVM reads
                grep Groups: "/proc/$(pgrep --parent $!)/status"
                exec 3>&-; wait $!
                """).split("\\s+")).contains(run("id -G nobody").split("\\s+"));
    }

    @Test
    void ownerNeedsNoAccount() throws Exception {
        assertThat(run("chown 54321:54321 data; \"$KV\" put a 1 2>&1")).doesNotContain("warning");

        assertThat(run("find data ! -uid 54321")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"root", "daemon"})
    void storeKeepsItsOwnerInTheDirectoryOfAnotherUser(String user) throws Exception {
        run("\"$KV\" put a 1; chown " + user + " data; \"$KV\" compact");

        assertThat(run("find data/* ! -user nobody")).isEmpty();
    }

    @Test
    void rootThatCannotChangeOwnersWarnsOnce() throws Exception {
        assertThat(run("setpriv --bounding-set=-chown,-setuid \"$KV\" put a 1 2>&1"))
                .containsOnlyOnce("cannot transfer files to nobody");
    }

    @Test
    void optionsFromTheEnvironmentStayOffTheCommandLine() throws Exception {
        assertThat(run("""
                mkfifo input
                JAVA_TOOL_OPTIONS=-Dpassword=secret "$KV" import input &
                exec 3> input # blocks until the second JVM reads
                pgrep --list-full --parent $!
                exec 3>&-; wait $!
                """)).contains("import input").doesNotContain("secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"@options", "-Dpassword=\"secret\"", "-XX:+HeapDumpOnOutOfMemoryError"})
    void optionsThatCannotBeInheritedKeepTheCommandRootWithAWarning(String option) throws Exception {
        run("echo -Dpassword=secret > options");

        assertThat(run("JDK_JAVA_OPTIONS='" + option + "' \"$KV\" put a 1 2>&1"))
                .contains("remains root");
        assertOwnerHasAllFiles();
    }

    @Test
    void killedShellLeavesNoFileOfRoot() throws Exception {
        Process shell = start("shell");
        try {
            send(shell, "PUT a 1\nFLUSH\nPUT b finished\nGET b\n");
            awaitOutput("finished");
            assertThat(run("! \"$KV\" get a 2>&1")).contains("already open");
            assertThat(run("! \"$KV\" export - 2>&1")).contains("process " + shell.pid());
        } finally {
            shell.destroyForcibly().waitFor();
        }

        assertOwnerHasAllFiles();
        assertThat(run("\"$KV\" get b")).contains("finished");
    }

    @Test
    void killedNodeAndItsRestoreAndRecoveryLeaveNoFileOfRoot() throws Exception {
        String address = "127.0.0.1:" + FreePorts.firstOf(PORTS);
        Process node = start("node --new --address " + address);
        try {
            awaitOutput("listens on");
            run("export KV_CONNECT=" + address + "; \"$KV\" put a 1; \"$KV\" backup backups");
        } finally {
            node.destroyForcibly().waitFor();
        }
        Eventually.isTrue(() ->
                RealDisk.instance().lockedBy(directory.resolve("data/LOCK")).isEmpty());
        run("""
                install -d -o nobody restored recovered
                "$KV" restore backups --data restored
                "$KV" cluster recover --from data --data recovered
                """);

        assertThat(run("find data restored recovered ! -user nobody; find backups ! -user root"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"renew 127.0.0.1", "create 127.0.0.1 127.0.0.2", "user shop"})
    void certificatesBelongToTheOwnerOfTheirAuthority(String arguments) throws Exception {
        run("\"$KV\" certs create 127.0.0.1 --dir data; chown -R nobody data");

        run("\"$KV\" certs " + arguments + " --dir data");

        assertOwnerHasAllFiles();
    }

    @ParameterizedTest
    @ValueSource(strings = {"root data/authority/ca.key", "-R daemon data/127.0.0.1"})
    void renewalAmongFilesOfSeveralUsersWarnsThatTheNewFilesAreRoots(String change) throws Exception {
        run("\"$KV\" certs create 127.0.0.1 --dir data; chown -R nobody data; chown " + change);

        assertThat(run("\"$KV\" certs renew 127.0.0.1 --dir data 2>&1")).contains("the new files belong to root");
        assertThat(run("find data/127.0.0.1/* ! -user root")).isEmpty();
    }

    @Test
    void rootsAuthorityKeepsItsCertificatesInTheDirectoryOfAnotherUser() throws Exception {
        run("\"$KV\" certs create 127.0.0.1 --dir data; \"$KV\" certs renew 127.0.0.1 --dir data");

        assertThat(run("find data/* ! -user root")).isEmpty();
    }

    @Test
    void terminatedServerClosesItsStore() throws Exception {
        Process server = start("serve --port 0");
        try {
            awaitOutput("127.0.0.1:");
        } finally {
            server.destroy();
        }

        assertThat(server.waitFor()).isEqualTo(143);
        assertThat(Files.readString(directory.resolve("data/LOCK"))).isEqualTo("\n");
        assertOwnerHasAllFiles();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cd data; nobody ln -s ../outside LOCK",
                "ln outside data/LOCK",
                "rmdir data; mkdir roots; ln -s roots data; chown -h nobody data"
            })
    void linksAreRefused(String link) throws Exception {
        run(link);

        assertThat(run("! \"$KV\" put a 1 2>&1")).contains("which root does not follow");
        assertOutsideIsIntact();
    }

    @Test
    void linksPlacedAfterTheCheckAreNotFollowed() throws Exception {
        Path data = directory.resolve("data");
        UserDirectory checked = UserDirectory.withoutLinks(data).orElseThrow();
        OwnerDisk disk = new OwnerDisk(data, checked, Assertions::fail);
        Path link = Files.createSymbolicLink(data.resolve("LOCK"), directory.resolve("outside"));
        run("ln outside data/wal.log; ln -s .. data/replication");

        assertThatIOException().isThrownBy(() -> disk.lock(link));
        assertThatIOException().isThrownBy(() -> disk.openLog(link, 0));
        assertThatIOException().isThrownBy(() -> disk.create(link));
        checked.transferNew();

        assertOutsideIsIntact();
    }

    @Test
    void transferToTheServiceSkipsOnlyLinksThatLeadOutside() throws Exception {
        run("cd data; mkdir shard; touch NODE table; ln table shard/table; ln ../outside link");

        UserDirectory.at(directory.resolve("data")).orElseThrow().transferAll();

        assertThat(run("find data ! -user nobody")).isEqualTo("data/link\n");
        assertOutsideIsIntact();
    }

    @Test
    void lockedOutOwnerGetsTheFileAndTheRemedy() throws Exception {
        run("\"$KV\" put a 1; chown root data/wal.log");
        Path data = directory.resolve("data").toRealPath();
        String advice = data + "/wal.log belongs to root, so nobody cannot use it; run: sudo chown -R nobody " + data;
        // The capability lets the user read a repository in root's home directory.
        String owner =
                "nobody --securebits=+no_setuid_fixup --inh-caps=+dac_read_search --ambient-caps=+dac_read_search";

        assertThat(run("! " + owner + " \"$KV\" put b 2 2>&1")).contains(advice);
        assertThat(run("\"$KV\" put b 2 2>&1")).contains(advice);
        run("chown -R nobody data; " + owner + " \"$KV\" put c 3");
    }

    private void assertOwnerHasAllFiles() throws Exception {
        assertThat(run("find data ! -user nobody")).isEmpty();
    }

    private void assertOutsideIsIntact() throws Exception {
        assertThat(run("stat -c %U outside; cat outside")).isEqualTo("root\nintact\n");
    }

    private String run(String script) throws Exception {
        KvProcess.Ended ended = new KvProcess(directory).shell(PRELUDE + script);
        assertThat(ended.status()).as(ended.toString()).isZero();
        return ended.out();
    }

    private Process start(String arguments) throws IOException {
        Files.createFile(directory.resolve("log"));
        return new KvProcess(directory)
                .variable("TMPDIR", directory.toString())
                .startShell(PRELUDE + "exec \"$KV\" " + arguments + " > log 2>&1");
    }

    private static void send(Process process, String lines) throws IOException {
        process.getOutputStream().write(lines.getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
    }

    private void awaitOutput(String text) throws Exception {
        Eventually.isTrue(() -> Files.readString(directory.resolve("log")).contains(text));
    }
}
