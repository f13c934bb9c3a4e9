package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.course.learn.Week.WEEK1;
import static kvstore.course.learn.Week.WEEK10;
import static kvstore.course.learn.Week.WEEK2;
import static kvstore.course.learn.Week.WEEK3;
import static kvstore.course.learn.Week.WEEK4;
import static kvstore.course.learn.Week.WEEK5;
import static kvstore.course.learn.Week.WEEK7;
import static kvstore.course.learn.Week.WEEK8;
import static kvstore.course.learn.Week.WEEK9;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import kvstore.KeyValueStore;
import kvstore.cli.Run;
import kvstore.course.launch.Deployment;
import kvstore.directory.CheckedText;
import kvstore.io.RealDisk;
import kvstore.ports.FreePorts;
import kvstore.repeat.LongTest;
import kvstore.simple.operations.Login;
import kvstore.simple.operations.PasswordFile;
import kvstore.simple.operations.PasswordHash;
import kvstore.simple.server.Client;
import kvstore.simple.server.Command;
import kvstore.simple.server.Reply;
import kvstore.simple.server.ServerMain;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs working copies of weeks 4 to 9 as processes. */
@LongTest
class OwnStoreIT {
    /** Enough for a snapshot, and for flushes of both stores. */
    private static final int KEYS = 1100;

    private static final String PADDING = "x".repeat(300);

    private final Student student;
    private final Path data;
    private final Run run;
    private final List<ProcessHandle> unrelated =
            ProcessHandle.current().children().toList();
    private final int port = FreePorts.firstOf(210) + 100;

    OwnStoreIT(@TempDir Path directory) throws IOException {
        student = new Student(directory);
        data = directory.resolve("run");
        run = new Run(directory.resolve("unused")).variable("KV_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
    }

    @AfterEach
    void killProcesses() {
        for (ProcessHandle process : processes()) {
            process.destroyForcibly();
            process.onExit().join();
        }
    }

    @Test
    void redisWritesThroughOwnServerRaftAndEngineSurviveTheLeader() throws Exception {
        student.solve(WEEK1, WEEK2, WEEK3, WEEK4, WEEK7, WEEK8);
        trace(WEEK1, "simple/log/WriteAheadLog", "simple-append");
        trace(WEEK2, "simple/lsm/BackgroundLsm", "simple-freeze");
        trace(WEEK3, "simple/leveled/Bloom", "simple-bloom");
        trace(WEEK4, "simple/server/Server", "simple-server");
        trace(WEEK7, "raft/Follower", "append");
        trace(WEEK8, "raft/Follower", "snapshot");
        assertThat(start(WEEK8, "n1", "n2")).as(run::errors).isZero();
        try (Client client = new Client(port)) {
            for (int key = 0; key < KEYS; key++) {
                Command set = Command.of("SET", key, key + PADDING);
                Eventually.isTrue(() -> client.handle(set).equals(Reply.ok())); // a busy machine causes elections
            }
        }
        assertThat(kv("learn", "run", "week8", "n3")).as(run::errors).isZero();

        Eventually.isTrue(() -> kv("learn", "stop", "week8", "leader") == 0);

        Eventually.isTrue(() -> processes().size() == 2);
        try (Client client = new Client(run.output().contains("n3") ? port : port + 2)) {
            for (int key = 0; key < KEYS; key++) {
                assertThat(get(client, key)).isEqualTo(key + PADDING);
            }
        }
        assertThat(data.resolve("n3/log.txt"))
                .content()
                .contains("my week1", "my week2", "my week3", "my week4", "my week7", "my week8");
        assertThat(kv("learn", "stop", "week8")).isZero();
        Eventually.isTrue(() -> processes().isEmpty());
    }

    @Test
    void ownRouterResumesAJoinAfterItAndALeaderAreKilled() throws Exception {
        student.solve(WEEK5, WEEK7, WEEK9);
        trace(WEEK7, "raft/State", "save");
        trace(WEEK5, "simple/sharding/Ring", "simple-ring");
        // The first router dies after it has copied one key.
        Student.edit(
                student.source(WEEK9, "simple/cluster/GroupRouter"),
                "(?s)entry : missing.*?;",
                "$0 if (Boolean.getBoolean(\"dies\")) Runtime.getRuntime().halt(1);");
        run.variable("KV_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -Ddies=true");
        assertThat(start(WEEK9)).as(run::errors).isZero();
        try (Client client = new Client(port, Duration.ofMinutes(2))) {
            for (int key = 0; key < 40; key++) {
                assertThat(client.handle(Command.of("INCR", key))).isEqualTo(new Reply.Int(1));
            }
            assertThatThrownBy(() -> client.handle(Command.of("JOIN", 2))).isInstanceOf(IOException.class);
            Eventually.isTrue(() -> kv("learn", "stop", "week9", "router", "g1leader", "g2leader") == 0);
            run.variable("KV_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
            assertThat(start(WEEK9, "router")).as(run::errors).isZero();

            assertThat(client.handle(Command.of("JOIN", 2))).isEqualTo(Reply.ok());

            for (int key = 0; key < 40; key++) {
                assertThat(client.handle(Command.of("INCR", key))).isEqualTo(new Reply.Int(2));
            }
        }
        assertThat(data.resolve("router/log.txt")).content().contains("my week5");
        assertThat(data.resolve("g2/n1/log.txt")).content().contains("my week7", "in term");
    }

    @Test
    void week10RunsTheFinalProgramOnTheStudentsRouterAndNeverReplacesALostGroup() throws Exception {
        student.solve(WEEK9, WEEK10);
        trace(WEEK9, "simple/cluster/GroupRouter", "project");
        Deployment.open(WEEK10, data, port);
        new PasswordFile(RealDisk.instance(), data.resolve("router")).write(PasswordHash.of("correct horse", 1));

        assertThat(start(WEEK10, "router", "g1")).as(run::errors).isZero();

        assertThat(run.errors()).startsWith("Your code: week9, week10\nOur code: week1,");
        assertThat(run.output()).containsPattern("g1n. .*\\(leader\\)");
        try (Client client = new Client(port)) {
            assertThat(client.handle(Command.of("GET", "a"))).isEqualTo(Login.NO_AUTH);
            assertThat(client.handle(Command.of("AUTH", "correct horse"))).isEqualTo(Reply.ok());
            Eventually.isTrue(() -> client.handle(Command.of("SET", "a", 1)).equals(Reply.ok()));
        }
        assertThat(data.resolve("router/log.txt")).content().contains("my week9");
        Files.move(data.resolve("g2"), data.resolveSibling("lost"));
        assertThat(kv("learn", "stop", "week10")).as(run::errors).isZero();
        assertThat(start(WEEK10)).isNotZero();
        assertThat(run.errors()).contains("g2 is missing");
        assertThat(data.resolve("g2")).doesNotExist();
    }

    /** Whether the node itself is found depends on the system, and on the length of its class path. */
    @Test
    void stopSucceedsOnlyIfTheNodeOfALostGroupHasStoppedToo() throws Exception {
        assertThat(kv("learn", "run", "week9", "router", "g2n1", "--port=" + port))
                .as(run::errors)
                .isZero();
        Files.move(data.resolve("g2"), data.resolveSibling("lost"));

        int status = kv("learn", "stop", "week9");

        Eventually.isTrue(() -> processes().size() == (status == 0 ? 0 : 1));
        assertThat(run.output() + run.errors()).contains(status == 0 ? "g2n1 killed" : "cannot be stopped: g2n1 at");
    }

    @Test
    void week10OfAnEarlierReleaseKeepsItsServerAndData() throws Exception {
        try (KeyValueStore store = ServerMain.openStore(data.resolve("server/store"))) {
            store.put("a".getBytes(UTF_8), "1".getBytes(UTF_8));
        }
        new PasswordFile(RealDisk.instance(), data.resolve("server")).write(PasswordHash.of("correct horse", 1));
        Files.write(data.resolve("RUN"), CheckedText.encode("processes format 1\nweek10 from port " + port + "\n"));

        assertThat(kv("learn", "run", "week10")).as(run::errors).isZero();

        try (Client client = new Client(port)) {
            assertThat(client.handle(Command.of("AUTH", "correct horse"))).isEqualTo(Reply.ok());
            assertThat(client.handle(Command.of("GET", "a"))).isEqualTo(new Reply.Bulk("1".getBytes(UTF_8)));
        }
    }

    @Test
    void logsOfTheReferenceProjectAreNotReplayedByOtherCode() throws IOException {
        student.solve(WEEK9);
        assertThat(kv("learn", "run", "week9", "router", "--port=" + port))
                .as(run::errors)
                .isZero();
        assertThat(kv("learn", "stop", "week9")).isZero();

        assertThat(start(WEEK9)).isEqualTo(2);
        assertThat(run.errors()).contains("cannot replay");
        assertThat(run.kv("raft", "start", "--data=" + data.resolve("g1"))).isEqualTo(2);
    }

    @Test
    void week10KeepsItsDirectoryUntilTheStudentsWeek9ReplacesOurs() throws IOException {
        student.solve(WEEK10);
        Deployment.open(WEEK10, data, port);
        assertThat(kv("learn", "run", "week10", "g1n1")).as(run::errors).isZero();
        assertThat(kv("learn", "stop", "week10")).isZero();

        assertThat(start(WEEK10, "g1n1")).as(run::errors).isZero();
        assertThat(kv("learn", "stop", "week10")).isZero();
        student.solve(WEEK9);

        assertThat(start(WEEK10, "g1n1")).isEqualTo(2);
        assertThat(run.errors()).contains("cannot replay");
    }

    @Test
    void raftStartAndStatusAnnounceNoPortThatRunningNodesLack() {
        assertThat(kv("learn", "run", "week7", "n1", "--port=" + port))
                .as(run::errors)
                .isZero();

        assertThat(kv("raft", "start")).isEqualTo(2);
        assertThat(run.errors()).contains("serve only Redis clients");
        kv("raft", "status");
        assertThat(run.output()).contains("Redis address", "127.0.0.1:" + port + " ");
    }

    @Test
    void watchShowsEachNodeUntilAllHaveStopped() throws Exception {
        assertThat(kv("learn", "watch", "week7")).isEqualTo(2);
        assertThat(run.errors()).contains("kv learn run week7");
        assertThat(kv("learn", "run", "week7", "n1", "n2", "--port=" + port))
                .as(run::errors)
                .isZero();
        Run watcher = new Run(student.directory());

        CompletableFuture<Integer> watching =
                CompletableFuture.supplyAsync(() -> watcher.kv("learn", "watch", "week7", "--data=" + data));
        watcher.awaitOutput("leader");
        assertThat(kv("learn", "stop", "week7")).isZero();

        assertThat(watching.get()).isZero();
        assertThat(watcher.output())
                .containsPattern("role +term +log +commit")
                .containsPattern("n[12] +\\S+ +leader +\\d+ +\\d+ +\\d+")
                .containsPattern("n1 .* not running\nn2 .* not running\nn3 .* not running");
    }

    @Test
    void gymFindsOwnNodesLinearizableUnderFaults() throws IOException {
        student.solve(WEEK7);
        trace(WEEK7, "raft/State", "save");
        run.variable("KV_WORKING_COPY", student.copy(WEEK7).toString());

        int status = run.kv(
                "gym",
                "--mine",
                "-w",
                "lin-kv",
                "--node-count=3",
                "--time-limit=15",
                "--rate=20",
                "--nemesis=partition,pause,kill",
                "--log-stderr",
                "--into=" + data);

        assertThat(status).as(() -> run.output() + run.errors()).isZero();
        assertThat(run.errors()).contains("Our code: week1, week2, week3", "n0: my week7");
    }

    @Test
    void gymFindsALeaderThatDoesNotConfirmItsReads() throws IOException {
        student.solve(WEEK8);
        Student.edit(
                student.source(WEEK8, "raft/Leader"),
                "reads\\.add\\(.*;",
                "state.then(new Answer(request, Result.DONE));");
        run.variable("KV_WORKING_COPY", student.copy(WEEK8).toString());

        int status = run.kv(
                "gym",
                "--mine",
                "-w",
                "lin-kv",
                "--node-count=3",
                "--time-limit=40",
                "--rate=30",
                "--concurrency=30",
                "--nemesis=suspend",
                "--nemesis-interval=3",
                "--test-count=3",
                "--into=" + data);

        assertThat(status).as(() -> run.output() + run.errors()).isEqualTo(3);
        assertThat(run.output()).contains("not linearizable");
    }

    @Test
    void crashDuringStartShowsItsStackTraceAndLeavesNoProcess() throws Exception {
        student.solve(WEEK7);
        student.prepend(
                WEEK7, "raft/Leader", "old-terms", "if (saved > 0) throw new IllegalStateException(\"marker\");");
        run.variable("KV_WORKING_COPY", student.copy(WEEK7).toString());

        assertThat(kv("raft", "start", "--mine", "--port=" + (port - 100))).isEqualTo(4);

        assertThat(run.errors()).containsPattern("n\\d crashed.*marker\\s+at kvstore.raft.Leader.commit");
        Eventually.isTrue(() -> processes().isEmpty());
    }

    @ParameterizedTest
    @CsvSource({
        "{}, endless loop",
        "System.out.println(key);, endless loop",
        "System.exit(0);, called System.exit",
        "all.add(new byte[1 << 20]);, OutOfMemoryError"
    })
    void endlessLoopEndsItsProcessAndIsLocated(String body, String reason) throws Exception {
        student.solve(WEEK4);
        student.prepend(
                WEEK4,
                "simple/server/Commands",
                "simple-commands",
                "var all = new java.util.ArrayList<byte[]>(); while (key != null) " + body);
        run.variable("KV_JAVA_OPTS", "-Xmx64m -Dkv.loop.seconds=2");
        assertThat(start(WEEK4)).as(run::errors).isZero();

        try (Client client = new Client(port)) {
            assertThatThrownBy(() -> client.handle(Command.of("SET", "a", 1))).isInstanceOf(IOException.class);
        }

        Eventually.isTrue(() -> processes().isEmpty());
        assertThat(kv("learn", "stop", "week4")).isZero();
        assertThat(run.errors()).contains("server crashed", reason, "Commands.set(Commands.java:");
    }

    @Test
    void runningReferenceProcessIsNotReportedAsTheStudents() throws IOException {
        student.solve(WEEK4);
        assertThat(kv("learn", "run", "week4", "--port=" + port))
                .as(run::errors)
                .isZero();

        assertThat(start(WEEK4)).isEqualTo(2);

        assertThat(run.errors()).contains("running other code");
    }

    @ParameterizedTest
    @CsvSource({"week5, s3, 4", "week6, c, 3"})
    void addedProcessIsRestartedWithTheOthers(String week, String added, int count) throws Exception {
        assertThat(kv("learn", "run", week, added, "--port=" + port))
                .as(run::errors)
                .isZero();
        assertThat(kv("learn", "stop", week)).isZero();

        assertThat(kv("learn", "run", week)).as(run::errors).isZero();

        assertThat(processes()).hasSize(count);
        try (Client client = new Client(port)) {
            Eventually.isTrue(() -> client.handle(Command.of("SET", "a", 1)).equals(Reply.ok()));
        }
    }

    /** Makes a solution print its week, to show that the copy's code runs. */
    private void trace(Week week, String name, String task) throws IOException {
        student.prepend(week, name, task, "System.out.println(\"my " + week + "\");");
    }

    private int start(Week week, String... names) {
        Stream<String> command =
                Stream.of("learn", "run", "--mine", "--into=" + student.copy(week), "--port=" + port, week.toString());
        return kv(Stream.concat(command, Stream.of(names)).toArray(String[]::new));
    }

    private int kv(String... arguments) {
        return run.kv(
                Stream.concat(Stream.of(arguments), Stream.of("--data=" + data)).toArray(String[]::new));
    }

    private static String get(Client client, int key) throws Exception {
        Reply reply = Eventually.present(
                () -> Optional.of(client.handle(Command.of("GET", key))).filter(Reply.Bulk.class::isInstance));
        byte[] value = reply.as(Reply.Bulk.class).value();
        return value == null ? "absent" : new String(value, UTF_8);
    }

    private List<ProcessHandle> processes() {
        return ProcessHandle.current()
                .children()
                .filter(ProcessHandle::isAlive)
                .filter(child -> !unrelated.contains(child))
                .toList();
    }
}
