package kvstore.packages;

import static kvstore.packages.InstallPage.command;
import static kvstore.packages.Shell.quoted;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import kvstore.programs.ChildProcess;
import kvstore.programs.PrivateNetwork;
import kvstore.programs.Programs;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of {@code docs/operate/install.md} on guests with systemd. The switch is the operator's machine. */
@LongTest
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class SystemdIT {
    private static final String RELEASED = "07f1f14c";
    private static final String CURRENT = "current";
    private static final String MAIN_PID = "systemctl show --value --property MainPID ";

    @TempDir
    @SuppressWarnings("NullAway.Init")
    static Path packages;

    @TempDir
    private Path directory;

    private @Nullable PrivateNetwork network;

    @SuppressWarnings("NullAway.Init")
    private Shell operator;

    private final List<Guest> guests = new ArrayList<>();

    /** The release is packaged by its own scripts. Its list of libraries affects only the SBOM, which is not used. */
    @BeforeAll
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    static void buildPackages() throws IOException {
        Path releasedJar = Programs.cached("released/" + RELEASED + ".jar", "the upgrade under systemd");
        Guest.requireSupport();
        new Shell(packages).run("""
                export JAVA_HOME=%s
                repository=%s jar=%s released=%s
                mkdir sources
                git -C "$repository" archive $released packages pom.xml cli/src/main/resources | tar -x -C sources
                cp "$repository/cli/target/kv.jar" "$repository/cli/target/libraries.txt" "$jar" .
                sources/packages/build --jar $released.jar $released
                "$repository/packages/build" --jar kv.jar current
                dpkg-deb --extract current/*.deb operator
                """.formatted(
                quoted(System.getProperty("java.home")), quoted(Shell.REPOSITORY), quoted(releasedJar), RELEASED));
    }

    @AfterEach
    void powerOff() throws Exception {
        try {
            for (Guest guest : guests) {
                guest.kill();
            }
        } finally {
            if (network != null) {
                network.close();
            }
        }
    }

    @Test
    void clusterKeepsItsDataFromInstallationToPurge() throws Exception {
        startCluster(CURRENT);
        admin(command("kv users add"));

        assertReloads(guest(1), "kvstore", "reloaded the certificates");
        assertThat(guest(1).run(command("pid=") + "; " + command("jcmd"))).contains("Full thread dump");
        guest(1).reboot();
        guest(1).await(command("systemctl status"), " leads\"");
        loseAndRegainTheQuorum();
        replaceLostDisk(guest(2));
        removeReinstallAndPurge(guest(3));

        assertThat(admin("kv get shop:1")).contains("apples");
    }

    @Test
    void upgradeRestartsANodeOnlyOnRequestEvenWithNeedrestart() throws Exception {
        startCluster(RELEASED);

        for (Guest guest : guests) {
            guest.run("echo '$nrconf{restart} = \"a\";' > /etc/needrestart/conf.d/automatic.conf");
            String before = guest.run(MAIN_PID + "kvstore");

            assertThat(install(guest, CURRENT)).containsPattern("(?s)being deferred:.*kvstore.service");
            assertThat(guest.run(MAIN_PID + "kvstore")).isEqualTo(before);

            guest.run(command("kv service restart"));
            assertThat(guest.run(MAIN_PID + "kvstore")).isNotIn(before, "0");
        }

        admin(command("kv cluster status"));
        assertThat(admin("kv put shop:2 pears; kv scan")).contains("apples", "pears");
    }

    @Test
    void singleServerSurvivesAReloadAndAReboot() throws Exception {
        boot(1, CURRENT);
        guest(1).run(command("enable --now kvstore-serve"));
        guest(1).run("kv --connect 127.0.0.1:7401 put shop:1 apples");

        assertReloads(guest(1), "kvstore-serve", "there are no certificates");
        guest(1).reboot();

        assertThat(guest(1).run("kv --connect 127.0.0.1:7401 get shop:1")).contains("apples");
    }

    /** Root creates the node, first in the package's directory, and then in one that the service has owned. */
    @Test
    void serviceOwnsTheFilesThatRootHasCreated() throws Exception {
        boot(1, CURRENT);
        String create =
                "kv service new --address 127.0.0.1; find /var/lib/kvstore ! -user kvstore -printf 'root has %p'";

        assertThat(guest(1).run(create)).doesNotContain("root has");
        guest(1).run("systemctl stop kvstore");
        assertThat(guest(1).run("! kv node --check --data /var/lib/kvstore 2>&1"))
                .contains("sudo -u kvstore");
        guest(1).run("sudo -u kvstore kv node --check --data /var/lib/kvstore");

        guest(1).run("rm /etc/kvstore/node.conf; find /var/lib/kvstore -mindepth 1 -delete");
        assertThat(guest(1).run(create)).doesNotContain("root has");
    }

    @Test
    void serviceIsRecoveredAndRestoredAsTheBackupPageDescribes() throws Exception {
        boot(1, CURRENT);
        String admin = " --connect 10.0.0.1 --certs certs/admin";
        guest(1).run("kv certs create 10.0.0.1; kv service new --address 10.0.0.1 --certs certs/10.0.0.1");
        guest(1).run("kv put shop:1 apples" + admin + "; kv backup /backups/shop" + admin);
        guest(1).run("kv put shop:2 pears" + admin);
        guest(1).run("kv delete shop:1" + admin + "; kv restore /backups/shop --prefix shop:" + admin);

        guest(1).run(backupRecipe("kvstore.old"));
        assertThat(guest(1).run("kv scan" + admin)).contains("apples", "pears");

        guest(1).run("systemctl stop kvstore; rm /etc/kvstore/node.conf; find /var/lib/kvstore -mindepth 1 -delete");
        guest(1).run(backupRecipe("kv service new --for-restore"));
        assertThat(guest(1).run("kv scan" + admin)).contains("apples").doesNotContain("pears");
    }

    @Test
    void serviceRepairsACorruptTableAndACorruptManifest() throws Exception {
        startCluster(CURRENT);
        admin("kv flush --connect " + PrivateNetwork.addressOf(2));

        corrupt(guest(2), "sstable_*.db");
        assertThat(admin("kv cluster check 2>&1 || kv cluster status 2>&1 || true"))
                .contains("sstable_");
        awaitHealth();

        guest(3).run("systemctl stop kvstore");
        corrupt(guest(3), "MANIFEST");
        guest(3).run("systemctl start kvstore");
        awaitHealth();

        assertThat(admin("kv cluster check; kv get shop:1")).contains("apples");
    }

    private static void corrupt(Guest guest, String pattern) throws IOException {
        guest.run("file=$(ls /var/lib/kvstore/*/data/state-*/" + pattern + " | tail -n 1);"
                + " printf corrupt | dd of=\"${file:?}\" bs=1 seek=20 conv=notrunc");
    }

    private void awaitHealth() throws Exception {
        Eventually.isTrue(() ->
                admin("if kv cluster status; then echo 'exit status 0'; fi").contains("exit status 0"));
    }

    /** Returns the block of commands in {@code docs/operate/backup.md} that contains a text. */
    private static String backupRecipe(String text) throws IOException {
        return Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(Shell.REPOSITORY.resolve("docs/operate/backup.md")))
                .results()
                .map(block -> block.group(1).strip())
                .filter(block -> block.contains(text))
                .findFirst()
                .orElseThrow();
    }

    private static void assertReloads(Guest guest, String unit, String outcome) throws Exception {
        String before = guest.run(MAIN_PID + unit);
        guest.run(command("systemctl reload").replace("kvstore", unit));
        guest.await("journalctl --unit " + unit, "SIGHUP: " + outcome);
        assertThat(guest.run(MAIN_PID + unit)).isEqualTo(before);
    }

    private void loseAndRegainTheQuorum() throws Exception {
        guest(3).kill();
        ChildProcess refused = guest(2).shell().attempt(command("kv service restart"));
        assertThat(refused.status()).isNotZero();
        assertThat(refused.output()).contains("--force");

        // The JVM can no longer start processes, as after the installation of a package with another JDK.
        guest(1).run("rm /usr/lib/kvstore/runtime/lib/jspawnhelper");
        guest(2).kill();
        guest(1).await(command("systemctl status"), "Status: \"waiting: ");

        guest(2).boot();
        guest(3).boot();
        for (Guest guest : guests) {
            guest.await(command("systemctl status"), " leads\"");
        }
    }

    private static void replaceLostDisk(Guest guest) throws Exception {
        guest.run("systemctl stop kvstore; find /var/lib/kvstore -mindepth 1 -delete; ! systemctl start kvstore");
        assertThat(guest.await(command("journalctl"), "there is no node in"))
                .contains("kv service join ADDRESS --replaces NODE")
                .doesNotContain("--new");
        guest.run(command("--address 10.0.0.2") + " " + command("--replaces"));
    }

    private void removeReinstallAndPurge(Guest guest) throws IOException {
        guest.run(command("apt remove") + " --yes; ! pgrep --uid kvstore");
        install(guest, CURRENT);
        guest.run(command("kv service restart"));

        guest.run(command("apt purge") + " --yes; ! pgrep --uid kvstore");
        assertThat(guest.run("find /etc -path '*kvstore*' ! -type d")).isEmpty();
        guest.run("test -s /var/lib/kvstore/NODE");
    }

    private void startCluster(String version) throws Exception {
        boot(3, version);
        operate(command("kv certs create"));
        for (int host = 1; host <= guests.size(); host++) {
            String address = PrivateNetwork.addressOf(host);
            operate("cp -r certs/" + address + " " + quoted(guest(host).home()));
            guest(host).run(command("--address " + address));
        }
        admin(command("kv cluster status"));
        admin("kv put shop:1 apples");
    }

    private void boot(int count, String version) throws Exception {
        network = new PrivateNetwork(count);
        operator = Shell.in(network, directory);
        for (int host = 1; host <= count; host++) {
            guests.add(new Guest(network, host, directory));
            guest(host).boot();
            install(guest(host), version);
            assertThat(guest(host).run(MAIN_PID + "kvstore")).isEqualTo("0");
        }
    }

    private String install(Guest guest, String version) throws IOException {
        operate("cd " + quoted(guest.home()) + "; rm -f *.deb; cp " + quoted(packages.resolve(version)) + "/*.deb .");
        return guest.run(command("apt install"));
    }

    private Guest guest(int host) {
        return guests.get(host - 1);
    }

    private String admin(String line) throws IOException {
        return operate(command("export KV_CONNECT") + "; " + line);
    }

    private String operate(String line) throws IOException {
        return operator.run("PATH=" + quoted(packages.resolve("operator/usr/bin")) + ":$PATH; " + line);
    }
}
