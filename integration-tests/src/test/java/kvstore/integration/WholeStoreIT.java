package kvstore.integration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import kvstore.ports.FreePorts;
import kvstore.programs.ChildProcess;
import kvstore.programs.ShortLivedJvm;
import kvstore.repeat.GateTest;
import kvstore.repeat.LongTest;
import kvstore.simple.cluster.Groups;
import kvstore.simple.launch.ClusterMain;
import kvstore.simple.operations.GroupService;
import kvstore.simple.operations.Login;
import kvstore.simple.operations.PasswordFile;
import kvstore.simple.server.Client;
import kvstore.simple.server.Command;
import kvstore.simple.server.Reply;
import kvstore.simple.store.SingleGroupMain;
import kvstore.simple.store.StoreMain;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the programs of weeks 9 and 10, each a router and nine Raft nodes in processes of their own. */
class WholeStoreIT {
    private static final String PASSWORD = "correct horse";

    /** More than one page of a backup. */
    private static final int KEYS = 120;

    private final Path data;
    private final Path log;
    private final int port = FreePorts.firstOf(210);
    private final List<Process> started = new ArrayList<>();

    WholeStoreIT(@TempDir Path directory) throws IOException {
        data = directory.resolve("data");
        log = directory.resolve("output.txt");
    }

    @AfterEach
    void killProcesses() throws InterruptedException {
        for (Process process : started) {
            ChildProcess.kill(process);
        }
    }

    @Test
    @GateTest
    void week10SurvivesAKilledLeaderAndIsRestoredFromItsBackup() throws Exception {
        Process store = start(StoreMain.class);
        try (Client client = logIn(port);
                Client stranger = new Client(port);
                Client bypass = new Client(port + 1)) {
            assertThat(stranger.handle(Command.of("GET", 0))).isEqualTo(Login.NO_AUTH);
            assertThat(bypass.handle(Command.of("GET", 0))).isEqualTo(GroupService.NOT_THE_ROUTER);
            writeAcrossAFailover(client);

            await(client, Command.of("BACKUP", "first"), new Reply.Int(KEYS));
        }
        store.destroy();
        store.waitFor();
        assertThat(matches("(\\w+) has shut down cleanly").stream().map(line -> line.group(1)))
                .hasSize(Groups.COUNT * Groups.NODES)
                .startsWith("router");

        Files.move(data, data.resolveSibling("lost"));
        start(StoreMain.class);

        try (Client client = logIn(port)) {
            await(client, Command.of("DBSIZE"), new Reply.Int(0));
            await(client, Command.of("RESTORE", "first"), new Reply.Int(KEYS));
            List<Reply> owners = new ArrayList<>();
            for (int key = 0; key < KEYS; key++) {
                owners.add(client.handle(Command.of("OWNER", key)));
            }
            assertThat(owners).as("the groups that the restore uses").contains(new Reply.Int(2), new Reply.Int(3));
            assertHasAllKeys(client);
        }
    }

    @Test
    @LongTest
    void week9SurvivesAKilledLeader() throws Exception {
        start(ClusterMain.class);

        try (Client client = new Client(port, Duration.ofMinutes(2))) {
            writeAcrossAFailover(client);

            assertHasAllKeys(client);
        }
    }

    @Test
    @LongTest
    void restoreOfOneGroupKeepsAWriteThroughAnotherNode() throws Exception {
        Process store = ChildProcess.start(command(SingleGroupMain.class), log);
        started.add(store);
        Eventually.isTrue(() -> matches("listens on port").size() == Groups.NODES || !store.isAlive());
        int keys = 500;
        String last = "key" + (2 * keys - 1);
        try (Client restorer = logIn(port);
                Client other = logIn(port + 1)) {
            for (int key = keys; key < 2 * keys; key++) { // of equal length, so they are restored in this order
                await(restorer, Command.of("SET", "key" + key, "old"), Reply.ok());
            }
            await(restorer, Command.of("BACKUP", "first"), new Reply.Int(keys));
            for (int key = keys; key < 2 * keys; key++) {
                Command delete = Command.of("DEL", "key" + key);
                Eventually.isTrue(() -> restorer.handle(delete) instanceof Reply.Int);
            }
            FutureTask<Reply> restore = new FutureTask<>(() -> restorer.handle(Command.of("RESTORE", "first")));
            Thread.ofVirtual().start(restore);
            Eventually.isTrue(() -> restore.isDone()
                    || other.handle(Command.of("GET", "key" + keys)).equals(bulk("old")));

            await(other, Command.of("SET", last, "new"), Reply.ok());

            restore.get();
            await(other, Command.of("GET", last), bulk("new"));
        }
    }

    private static Reply bulk(String value) {
        return new Reply.Bulk(value.getBytes(UTF_8));
    }

    @Test
    void week10CreatesNoFileWithoutAPassword() throws IOException {
        ProcessBuilder store = command(StoreMain.class);
        store.environment().remove(PasswordFile.VARIABLE);

        ChildProcess result = ChildProcess.run(store, Duration.ofMinutes(2));

        assertThat(result.status()).isOne();
        assertThat(result.output()).contains("store: no password").doesNotContain("Exception");
        assertThat(data).doesNotExist();
    }

    @Test
    @LongTest
    void week10StopsWithoutItsRouterAndNeverReplacesALostGroup() throws IOException {
        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            ChildProcess taken = ChildProcess.run(command(StoreMain.class), Duration.ofMinutes(3));

            assertThat(taken.status()).isOne();
            assertThat(taken.output()).contains("cannot listen", "without the router");
        }
        Files.move(data.resolve("g2"), data.resolveSibling("lost"));

        ChildProcess lost = ChildProcess.run(command(StoreMain.class), Duration.ofMinutes(2));

        assertThat(lost.status()).isOne();
        assertThat(lost.output()).contains(data.resolve("g2") + " is missing");
        assertThat(data.resolve("g2")).doesNotExist();
    }

    /** Spreads the keys over two groups, and kills the leader of one after half of the writes. */
    private void writeAcrossAFailover(Client client) throws Exception {
        await(client, Command.of("JOIN", 2), Reply.ok());
        List<Reply> owners = new ArrayList<>();
        for (int key = 0; key < KEYS; key++) {
            if (key == KEYS / 2) {
                killLeader("g2");
            }
            await(client, Command.of("SET", key, "value " + key), Reply.ok());
            owners.add(client.handle(Command.of("OWNER", key)));
        }
        assertThat(List.of(owners.subList(0, KEYS / 2), owners.subList(KEYS / 2, KEYS)))
                .allSatisfy(half -> assertThat(half).contains(new Reply.Int(1), new Reply.Int(2)));
    }

    private ProcessBuilder command(Class<?> main) {
        ProcessBuilder store = new ProcessBuilder(ChildProcess.java(main, data.toString(), Integer.toString(port)));
        store.environment().put(PasswordFile.VARIABLE, PASSWORD);
        store.environment().put("JAVA_TOOL_OPTIONS", String.join(" ", ShortLivedJvm.OPTIONS)); // for its children
        return store;
    }

    /** Waits until the router listens, and each group has elected a leader. */
    private Process start(Class<?> main) throws Exception {
        Files.deleteIfExists(log);
        Process process = ChildProcess.start(command(main), log);
        started.add(process);
        for (int group = 1; group <= Groups.COUNT; group++) {
            String elected = "g" + group + "n\\d \\S+ leader in term";
            Eventually.isTrue(() -> !matches(elected).isEmpty() || !process.isAlive());
        }
        Eventually.isTrue(() -> !matches("router listens on port").isEmpty() || !process.isAlive());
        assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
        return process;
    }

    private void killLeader(String group) throws Exception {
        String leader = matches("(" + group + "n\\d) \\S+ leader in term (\\d+)").stream()
                .max(Comparator.comparingLong(line -> Long.parseLong(line.group(2))))
                .orElseThrow()
                .group(1);
        long pid =
                Long.parseLong(matches(leader + " is process (\\d+)").getFirst().group(1));
        ProcessHandle.of(pid).orElseThrow().destroyForcibly();
        Eventually.isTrue(() -> !matches(leader + " has exited").isEmpty());
    }

    private List<MatchResult> matches(String pattern) throws IOException {
        return Pattern.compile(pattern).matcher(Files.readString(log)).results().toList();
    }

    private static Client logIn(int port) throws IOException {
        Client client = new Client(port, Duration.ofMinutes(2));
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
