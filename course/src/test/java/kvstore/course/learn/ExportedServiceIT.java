package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import kvstore.cli.Run;
import kvstore.ports.FreePorts;
import kvstore.programs.ChildProcess;
import kvstore.repeat.LongTest;
import kvstore.simple.cluster.Groups;
import kvstore.simple.operations.GroupService;
import kvstore.simple.operations.Login;
import kvstore.simple.operations.PasswordFile;
import kvstore.simple.server.Client;
import kvstore.simple.server.Command;
import kvstore.simple.server.Reply;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the export of a solved course as its README describes. */
@LongTest
class ExportedServiceIT {
    private static final String PASSWORD = "correct horse";
    private static final int NODES = 3;

    /** More than one page of a backup. */
    private static final int KEYS = 120;

    private final Student student;
    private final Path project;
    private final Path log;
    private final int port = FreePorts.firstOf(210);
    private final List<Process> started = new ArrayList<>();

    ExportedServiceIT(@TempDir Path directory) throws IOException {
        student = new Student(directory.resolve("learn"));
        project = directory.resolve("my-store");
        log = directory.resolve("output.txt");
    }

    @AfterEach
    void killProcesses() throws InterruptedException {
        for (Process process : started) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void wholeCourseIsOneProgramWithShardsReplicasAPasswordMetricsBackupsAndACleanShutdown() throws Exception {
        student.solve(Week.ofOwnStore().toArray(Week[]::new));
        export();
        assertThat(new ExportedStore(project).verify()).contains("ProjectModelTest", "SimpleOperationsTest");
        assertThat(project.resolve("src/main/java/kvstore/simple/launch/ClusterMain.java"))
                .doesNotExist();
        Process store = startSharded();
        try (Client stranger = new Client(port);
                Client bypass = new Client(port + 1)) {
            assertThat(stranger.handle(Command.of("GET", 0))).isEqualTo(Login.NO_AUTH);
            assertThat(bypass.handle(Command.of("RING", 9, 9, 2))).isEqualTo(GroupService.NOT_THE_ROUTER);
        }
        try (Client client = logIn(0)) {
            await(client, Command.of("JOIN", 2), Reply.ok());
            await(client, Command.of("JOIN", 3), Reply.ok());
            for (int key = 0; key < KEYS; key++) {
                await(client, Command.of("SET", key, "value " + key), Reply.ok());
            }

            killLeader("g2");

            await(client, Command.of("BACKUP", "first"), new Reply.Int(KEYS));
        }
        try (InputStream page = URI.create("http://127.0.0.1:" + (port + 200) + "/metrics")
                .toURL()
                .openStream()) {
            assertThat(new String(page.readAllBytes(), UTF_8)).contains("command=\"SET\"");
        }
        store.destroy();
        store.waitFor();
        assertThat(matches("(\\w+) has shut down cleanly").stream().map(line -> line.group(1)))
                .hasSize(Groups.COUNT * NODES)
                .startsWith("router");

        Files.move(project.resolve("data"), project.resolve("lost"));
        startSharded();
        try (Client client = logIn(0)) {
            await(client, Command.of("RESTORE", "first"), new Reply.Int(KEYS));
            assertHasAllKeys(client);
        }
    }

    @Test
    void withoutShardsThreeNodesSurviveTheirLeaderAndAreRestoredFromTheirBackup() throws Exception {
        student.solve(Week.WEEK8, Week.WEEK10);
        assertThat(export()).contains("It starts three Raft nodes, with a password", "needs your finished week9");
        assertThat(new ExportedStore(project).verify()).contains("SimpleOperationsTest");
        Process cluster = start(NODES);
        for (int node = 0; node < NODES; node++) {
            try (Client stranger = new Client(port + node)) {
                assertThat(stranger.handle(Command.of("GET", 0))).isEqualTo(Login.NO_AUTH);
                assertThat(stranger.handle(Command.of("AUTH", "guess"))).isEqualTo(Login.WRONG_PASSWORD);
            }
            try (Client client = logIn(node)) {
                for (int key = node; key < KEYS; key += NODES) {
                    await(client, Command.of("SET", key, "value " + key), Reply.ok());
                }
            }
        }

        int leader = killLeader("");

        try (Client survivor = logIn((leader + 1) % NODES)) {
            assertHasAllKeys(survivor);
            await(survivor, Command.of("SET", "after", "the failover"), Reply.ok());
            await(survivor, Command.of("BACKUP", "first"), new Reply.Int(KEYS + 1));
        }
        cluster.destroy();
        cluster.waitFor();
        assertThat(matches("n\\d has shut down cleanly")).hasSize(NODES - 1);

        Files.move(project.resolve("data"), project.resolve("lost"));
        byte[] backup = Files.readAllBytes(project.resolve("data-backups/first.backup"));
        Files.write(project.resolve("data-backups/cut.backup"), Arrays.copyOf(backup, backup.length / 2));
        start(NODES);
        try (Client client = logIn(0);
                Client other = logIn(1)) {
            assertThat(client.handle(Command.of("RESTORE", "cut")).toString()).contains("truncated");
            await(client, Command.of("DBSIZE"), new Reply.Int(0));
            await(client, Command.of("RESTORE", "first"), new Reply.Int(KEYS + 1));
            assertHasAllKeys(other);
        }
    }

    @Test
    void withoutRaftTheExportStartsOneServer() throws IOException {
        student.solve(Week.WEEK10);

        assertThat(export()).contains("It starts a Redis server, with a password", "needs your finished week9");

        assertThat(project.resolve("pom.xml")).content().contains("SingleServerMain<");
        assertThat(project.resolve("README.md")).content().contains(PasswordFile.VARIABLE);
    }

    private String export() {
        Run run = new Run(student.directory());
        assertThat(run.kv("learn", "export", project.toString(), "--from=" + student.directory()))
                .as(run::errors)
                .isZero();
        return run.output();
    }

    private Process startSharded() throws Exception {
        Process store = start(1);
        for (int group = 1; group <= Groups.COUNT; group++) {
            String leader = "g" + group + "n\\d \\S+ leader in term";
            Eventually.isTrue(() -> !matches(leader).isEmpty());
        }
        return store;
    }

    /** @param services the number of processes that accept clients */
    private Process start(int services) throws Exception {
        Files.deleteIfExists(log);
        ProcessBuilder store = new ExportedStore(project).start("data", Integer.toString(port));
        store.environment().put(PasswordFile.VARIABLE, PASSWORD);
        Process process = ChildProcess.start(store, log);
        started.add(process);
        Eventually.isTrue(() -> matches("listens on port").size() == services || !process.isAlive());
        assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
        return process;
    }

    /** Kills the leader of the highest term, and returns its index. */
    private int killLeader(String group) throws Exception {
        String number = matches(group + "n(\\d) \\S+ leader in term (\\d+)").stream()
                .max(Comparator.comparingLong(line -> Long.parseLong(line.group(2))))
                .orElseThrow()
                .group(1);
        long pid = Long.parseLong(
                matches(group + "n" + number + " is process (\\d+)").get(0).group(1));
        ProcessHandle.of(pid).orElseThrow().destroyForcibly();
        Eventually.present(
                () -> matches(group + "n" + number + " has exited").stream().findFirst());
        return Integer.parseInt(number) - 1;
    }

    private List<MatchResult> matches(String pattern) throws IOException {
        return Pattern.compile(pattern).matcher(Files.readString(log)).results().toList();
    }

    private Client logIn(int node) throws IOException {
        Client client = new Client(port + node, Duration.ofMinutes(2));
        assertThat(client.handle(Command.of("AUTH", PASSWORD))).isEqualTo(Reply.ok());
        return client;
    }

    private static void assertHasAllKeys(Client client) throws Exception {
        for (int key = 0; key < KEYS; key++) {
            await(client, Command.of("GET", key), new Reply.Bulk(("value " + key).getBytes(UTF_8)));
        }
    }

    /** Retries while the command fails, because a busy machine causes elections. */
    private static void await(Client client, Command command, Reply expected) throws Exception {
        Reply reply = Eventually.present(
                () -> Optional.of(client.handle(command)).filter(found -> !(found instanceof Reply.Failure)));
        assertThat(reply).as("%s", command).isEqualTo(expected);
    }
}
