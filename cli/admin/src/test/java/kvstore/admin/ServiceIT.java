package kvstore.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import kvstore.admin.cluster.PersistentOption;
import kvstore.cli.Run;
import kvstore.cli.terminal.ExitStatus;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code kv service} with nodes that run as separate processes. */
@EnabledOnOs(OS.LINUX)
@Timeout(900)
@LongTest
class ServiceIT {
    @TempDir
    Path directory;

    private final List<InstalledMachine> machines = new ArrayList<>();

    @AfterEach
    void endTheNodes() throws Exception {
        for (InstalledMachine machine : machines) {
            machine.kill();
        }
    }

    /** One combined scenario, because each node takes seconds to start. */
    @Test
    void threeMachinesBecomeAClusterAndRestartOnlyWhileTheOthersHaveAMajority() throws Exception {
        InstalledMachine first = machine();
        InstalledMachine second = machine();
        InstalledMachine third = machine();
        Run admin = new Run(directory.resolve("unused"));
        assertThat(admin.kv(
                        "certs",
                        "create",
                        "127.0.0.1",
                        "--dir",
                        directory.resolve("certs").toString()))
                .isZero();
        admin.variable("KV_CERTS", directory.resolve("certs/admin").toString());
        String certs = "--certs=" + directory.resolve("certs/127.0.0.1");

        assertDone(first, first.setUp("new", certs), "n1 runs at " + first.address());
        assertThat(admin.kv("--connect", first.address(), "put", "city", "Oslo"))
                .as(admin.errors())
                .isZero();
        assertDone(second, second.setUp("join", first.address(), certs), "n2 has caught up");
        assertDone(third, third.setUp("join", first.address(), certs), "n3 has caught up");
        assertThat(first.file("run/enabled")).exists();
        assertThat(Files.readAllLines(first.file("run/all-settings"))).noneMatch(line -> line.matches("[^#]*--new.*"));
        assertThat(Files.getPosixFilePermissions(first.file("etc/kvstore/certs/tls.key")))
                .isEqualTo(PosixFilePermissions.fromString("rw-r-----"));

        Eventually.isTrue(() -> admin.kv("--connect", first.address(), "cluster", "status") == 0
                && !admin.output().contains("spare"));
        ProcessHandle before = first.process().orElseThrow();
        third.kill();
        assertThat(first.run().kv("service", "restart")).isEqualTo(ExitStatus.IO_ERROR);
        assertThat(first.run().errors()).contains("without n1 the other nodes have no quorum", "first start", "n3");
        assertThat(first.process()).contains(before);

        assertDone(third, third.run().kv("service", "restart"), "n3 runs development and has caught up");
        assertDone(first, first.run().kv("service", "restart"), "n1 runs development and has caught up");
        assertThat(first.process().orElseThrow()).isNotEqualTo(before);
        assertThat(admin.kv("--connect", first.address(), "get", "city"))
                .as(admin.errors())
                .isZero();
        assertThat(admin.output()).contains("Oslo");

        third.loseDisk();
        assertDone(third, third.setUp("join", first.address(), "--replaces", "n3", certs), "n3 has caught up");
        assertThat(third.file("etc/kvstore/node.conf")).content().doesNotContain("--replaces", "--join");

        second.loseDisk();
        third.loseDisk();
        first.loseDisk(); // the manual says to move this node's data away
        assertThat(first.run()
                        .kv(
                                "cluster",
                                "recover",
                                "--accept-loss",
                                "--from",
                                first.lostData().toString(),
                                "--data",
                                first.file("var/lib/kvstore").toString(),
                                "--address",
                                first.address()))
                .as(first.run().errors())
                .isZero();
        assertDone(first, first.setUp("new", "--certs=" + first.file("etc/kvstore/certs")), "n1 runs at");
        assertDone(second, second.setUp("join", first.address(), certs), "n2 has caught up");
        assertDone(third, third.setUp("join", first.address(), certs), "n3 has caught up");
        assertThat(admin.kv("--connect", third.address(), "get", "city"))
                .as(admin.errors())
                .isZero();
    }

    /** Nothing listens at the advertised address, and the certificate does not name the bind address. */
    @Test
    void nodeBehindNatIsCheckedAtItsBindAddress() throws Exception {
        InstalledMachine machine = machine();
        Run run = machine.run();
        Path certs = directory.resolve("certs");
        String advertised = "127.0.0.2:" + machine.port();
        assertThat(run.kv("certs", "create", "127.0.0.2", "--dir", certs.toString()))
                .isZero();

        int status = run.kv(
                "service",
                "new",
                "--address=" + advertised,
                "--listen=127.0.0.3",
                "--http-port=" + (machine.port() + 1),
                "--certs=" + certs.resolve("127.0.0.2"));
        assertDone(machine, status, "n1 runs at " + advertised);
        assertThat(run.errors()).contains("checking the node at 127.0.0.3");

        Path settings = machine.file("etc/kvstore/node.conf");
        Files.writeString(settings, Files.readString(settings).replace("127.0.0.3", "127.0.0.4"));
        assertThat(run.kv("service", "restart")).isEqualTo(ExitStatus.IO_ERROR);
        assertThat(run.errors()).contains("without n1 the other nodes have no quorum");
        assertDone(machine, run.kv("service", "restart", "--force"), "has caught up");
    }

    @Test
    void restoredNodeBecomesAServiceThatJoinsNoOtherClusterAndRestartsAloneOnlyByForce() throws Exception {
        InstalledMachine old = machine();
        InstalledMachine next = machine();
        Run admin = new Run(directory.resolve("unused"));
        String backups = directory.resolve("backups").toString();
        assertDone(old, old.setUp("new"), "n1 runs at");
        assertThat(admin.kv("--connect", old.address(), "put", "city", "Oslo"))
                .as(admin.errors())
                .isZero();
        assertThat(admin.kv("--connect", old.address(), "backup", backups))
                .as(admin.errors())
                .isZero();
        assertThat(admin.kv(
                        "restore",
                        backups,
                        "--data",
                        next.file("var/lib/kvstore").toString()))
                .as(admin.errors())
                .isZero();

        String exposed = directory.resolve("exposed").toString();
        assertThat(admin.kv("restore", backups, "--data", exposed, "--address", "10.0.0.1"))
                .as(admin.errors())
                .isZero();
        assertThat(admin.kv("node", "--data", exposed)).isEqualTo(ExitStatus.USAGE);
        assertThat(admin.errors()).contains("add --certs DIR", "--insecure");

        assertThat(next.setUp("join", old.address())).isEqualTo(ExitStatus.IO_ERROR);
        assertThat(next.run().errors()).contains("belongs to another cluster");
        assertDone(next, next.setUp("new"), "runs at " + next.address());
        assertThat(next.run().kv("service", "restart")).isEqualTo(ExitStatus.IO_ERROR);
        assertThat(next.run().errors()).contains("the other nodes have no quorum", "--force");
        assertDone(next, next.run().kv("service", "restart", "--force"), "has caught up");

        assertThat(admin.kv("--connect", next.address(), "get", "city"))
                .as(admin.errors())
                .isZero();
        assertThat(Files.readAllLines(old.file("run/all-settings"))).noneMatch(line -> line.matches("[^#]*--new.*"));
    }

    @Test
    void failedStartSaysWhyAndLeavesNoServiceAndCanBeRepeated() throws Exception {
        InstalledMachine machine = machine();
        try (ServerSocket taken = new ServerSocket(machine.port(), 1, InetAddress.getLoopbackAddress())) {
            assertThat(machine.setUp("new")).isEqualTo(ExitStatus.IO_ERROR);
            assertThat(machine.run().errors()).contains("the node did not start", taken.getLocalPort() + " is in use");
        }
        assertThat(machine.run().output()).isEmpty();
        assertThat(machine.file("run/enabled")).doesNotExist();

        assertDone(machine, machine.setUp("new"), "n1 runs at");
        ProcessHandle process = machine.process().orElseThrow();

        assertDone(machine, machine.setUp("new"), "n1 runs at");
        assertThat(machine.setUp("new", "--for-restore")).isEqualTo(ExitStatus.USAGE);
        assertThat(machine.run().errors()).contains("--for-restore needs a new cluster");
        assertThat(machine.setUp("new", "--zone", "north")).isEqualTo(ExitStatus.IO_ERROR);
        assertThat(machine.run().errors()).contains("a node is already running on this machine");
        assertThat(machine.process()).contains(process);
    }

    @Test
    void etcdClientCaWithoutAnEtcdPortIsRejected() throws Exception {
        InstalledMachine machine = machine();

        assertThat(machine.setUp("new", "--etcd-client-ca", "ca.crt")).isNotEqualTo(ExitStatus.DONE);

        assertThat(machine.run().errors()).contains("--etcd-client-ca needs both --etcd-port and --certs");
    }

    @Test
    void successfulCommandLeavesTheUnitEnabled() throws Exception {
        InstalledMachine machine = machine();
        assertDone(machine, machine.setUp("new"), "n1 runs at");
        Path enabled = machine.file("run/enabled");

        Files.delete(enabled);
        assertDone(machine, machine.setUp("new"), "n1 runs at");
        assertThat(enabled).exists();

        Files.delete(enabled);
        machine.kill();
        assertDone(machine, machine.run().kv("service", "restart"), "has caught up");
        assertThat(enabled).exists();
    }

    @Test
    void machineThatHasLostItsDiskBeginsNoSecondCluster() throws Exception {
        InstalledMachine machine = machine();
        Files.writeString(
                machine.file("etc/kvstore/node.conf"), "KV_OPTIONS=\"--address " + machine.address() + "\"\n");

        assertThat(machine.setUp("new")).isEqualTo(ExitStatus.IO_ERROR);

        assertThat(machine.run().errors()).contains("its data is gone", "--replaces");
        assertThat(machine.file("var/lib/kvstore")).isEmptyDirectory();
    }

    @Test
    void listeningBeyondThisMachineNeedsCertificates() throws Exception {
        InstalledMachine machine = machine();

        assertThat(machine.setUp("new", "--listen", "0.0.0.0")).isEqualTo(ExitStatus.USAGE);

        assertThat(machine.run().errors()).contains("any client that reaches 0.0.0.0", "--certs", "--insecure");
        assertThat(machine.file("etc/kvstore")).isEmptyDirectory();
    }

    @Test
    void protectedDataBecomesAServiceWithoutTlsOnlyOnRequest() throws Exception {
        InstalledMachine machine = machine();
        PersistentOption.CERTS.write(machine.file("var/lib/kvstore"), PersistentOption.UNDECIDED);

        assertThat(machine.setUp("new")).isEqualTo(ExitStatus.USAGE);
        assertThat(machine.run().errors()).contains("is protected by TLS");

        assertDone(machine, machine.setUp("new", "--no-certs"), "n1 runs at");
    }

    @Test
    void newNodeIsNotWrittenThroughALink() throws Exception {
        InstalledMachine machine = machine();
        Path outside = Files.writeString(directory.resolve("outside"), "intact");
        Files.createSymbolicLink(machine.file("var/lib/kvstore/LOCK"), outside);

        assertThat(machine.setUp("new")).isEqualTo(ExitStatus.IO_ERROR);

        assertThat(machine.run().errors()).contains("which root does not follow");
        assertThat(outside).hasContent("intact");
    }

    @Test
    void settingOfTheNodeIsNotReadThroughALink() throws Exception {
        InstalledMachine machine = machine();
        Path outside = Files.writeString(directory.resolve("outside"), "secret");
        Files.createSymbolicLink(machine.file("var/lib/kvstore/NODE"), outside);

        assertThat(machine.setUp("new")).isEqualTo(ExitStatus.IO_ERROR);

        assertThat(machine.run().errors()).contains("NODE is a link").doesNotContain("secret");
    }

    @Test
    void certificateOfAUserIsRefusedBeforeAnythingIsChanged() throws Exception {
        InstalledMachine machine = machine();
        assertThat(machine.run()
                        .kv(
                                "certs",
                                "create",
                                "127.0.0.1",
                                "--dir",
                                directory.resolve("certs").toString()))
                .isZero();

        assertThat(machine.setUp("new", "--certs=" + directory.resolve("certs/admin")))
                .isEqualTo(ExitStatus.USAGE);

        assertThat(machine.run().errors()).contains("has no node certificate");
        assertThat(machine.file("etc/kvstore")).isEmptyDirectory();
    }

    @Test
    void certificateOfAnotherMachineIsRefusedBeforeAnythingIsChanged() throws Exception {
        InstalledMachine machine = machine();
        assertThat(machine.run()
                        .kv(
                                "certs",
                                "create",
                                "10.0.0.2",
                                "--dir",
                                directory.resolve("certs").toString()))
                .isZero();

        assertThat(machine.setUp("new", "--certs=" + directory.resolve("certs/10.0.0.2")))
                .isEqualTo(ExitStatus.USAGE);

        assertThat(machine.run().errors()).contains("is for 10.0.0.2, and not for 127.0.0.1");
        assertThat(machine.file("etc/kvstore")).isEmptyDirectory();
    }

    @Test
    void withoutThePackageItSaysWhatToInstall() throws Exception {
        InstalledMachine machine = machine();
        Files.delete(machine.file("etc/kvstore"));

        assertThat(machine.run().kv("service", "restart")).isEqualTo(ExitStatus.IO_ERROR);

        assertThat(machine.run().errors()).contains("needs the Debian package");
    }

    private InstalledMachine machine() throws IOException {
        InstalledMachine machine = new InstalledMachine(directory.resolve("machine" + machines.size()));
        machines.add(machine);
        return machine;
    }

    private static void assertDone(InstalledMachine machine, int status, String output) {
        assertThat(status).as(machine.run().errors()).isZero();
        assertThat(machine.run().output()).contains(output);
    }
}
