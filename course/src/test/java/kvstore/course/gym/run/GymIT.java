package kvstore.course.gym.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import kvstore.cli.process.ProcessState;
import kvstore.course.gym.Failure;
import kvstore.course.gym.SentMessage;
import kvstore.course.gym.TransactionSettings;
import kvstore.programs.ShortLivedJvm;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests with real processes that correct programs pass and typical bugs are detected. */
@Timeout(300)
@LongTest
class GymIT {
    private static final Links PERFECT = new Links(0, Links.Spread.CONSTANT, 0, 0);
    private static final Links ROUGH = new Links(5, Links.Spread.EXPONENTIAL, 0.2, 0.2);
    private static final Duration SHORT = Duration.ofSeconds(1);
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final long SECOND = 1_000_000;
    private static final Fault CUT = new Fault(Fault.Kind.PARTITION, SECOND / 10, SECOND, Set.of("n1"));

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "echo, echo",
        "unique-ids, unique-ids",
        "broadcast, set",
        "g-set, set",
        "g-counter, counter",
        "pn-counter, counter",
        "lin-kv, register",
        "txn-list-append, transaction",
        "txn-rw-register, transaction"
    })
    void aRightProgramPassesAlsoOnABadNetwork(String workload, String node) throws Exception {
        Gym.Result result = run(workload, List.of(CUT), ROUGH, node);

        assertThat(result.failure()).isEmpty();
        assertThat(result.notes()).first().asString().doesNotStartWith("0 requests");
    }

    @Test
    void anAnswerWithAnotherContentIsFound() throws Exception {
        Failure failure = failure("echo", List.of(), "echo", "wrong");

        assertThat(failure.what()).contains("has answered with another content than it got");
        assertThat(failure.proof()).hasSize(2);
    }

    @Test
    void idsFromAClockAreFoundWithBothAnswers() throws Exception {
        Failure failure = failure("unique-ids", List.of(), "unique-ids", "wrong");

        assertThat(failure.what()).contains("have given out the same id");
        assertThat(failure.proof())
                .map(sent -> sent.message().type())
                .contains("generate_ok")
                .hasSize(4);
    }

    @Test
    void aBroadcastThatForgetsAfterAPartitionIsFoundWithTheMessageThatWasLost() throws Exception {
        Failure failure = failure("broadcast", List.of(CUT), "set", "wrong");

        assertThat(failure.what()).containsPattern("n[1-3] lacks [0-9]+.* which n[1-3] has acknowledged");
        assertThat(failure.proof()).map(SentMessage::fate).contains("lost: partition: n1 | the others");
    }

    @Test
    void aCounterThatLosesNumbersIsFound() throws Exception {
        Failure failure = failure("g-counter", List.of(), "counter", "wrong");

        assertThat(failure.what())
                .containsPattern("has counted [0-9]+, but the numbers that were acknowledged make [0-9]+");
    }

    @Test
    void aStoreThatReadsItsOwnCopyIsFoundInAFewMessages() throws Exception {
        Failure failure = failure("lin-kv", List.of(), "register", "wrong");

        assertThat(failure.what()).contains("are not linearizable");
        assertThat(failure.proof()).hasSizeBetween(2, 20);
    }

    @ParameterizedTest
    @ValueSource(strings = {"txn-list-append", "txn-rw-register"})
    void transactionsOnSeparateDatabasesFail(String workload) throws Exception {
        Failure failure = failure(workload, List.of(), "transaction", "wrong");

        assertThat(failure.what()).startsWith("the transactions are not strict-serializable");
        assertThat(failure.proof()).map(sent -> sent.message().type()).contains("txn", "txn_ok");
    }

    /** The final polls need many rounds, which must continue although no time is allowed for convergence. */
    @Test
    void kafkaNodesWithOneLeaderPass() throws Exception {
        Gym.Result result = run("kafka", List.of(), PERFECT, Duration.ZERO, "kafka");

        assertThat(result.failure()).isEmpty();
    }

    @Test
    void kafkaNodesWithSeparateLogsFail() throws Exception {
        Failure failure = failure("kafka", List.of(), "kafka", "wrong");

        assertThat(failure.what()).startsWith("duplicate offset in key");
    }

    @Test
    void killedNodeIsRestartedAndInitialized() throws Exception {
        Fault kill = new Fault(Fault.Kind.KILL, SECOND / 5, SECOND / 2, Set.of("n2"));

        assertThat(run("lin-kv", List.of(kill), PERFECT, "register").failure()).isEmpty();

        assertThat(messages())
                .filteredOn(line -> line.contains("c0 > n2 {\"type\":\"init\""))
                .hasSize(2);
        assertThat(messages()).anyMatch(line -> line.endsWith("killed: n2"));
    }

    @Test
    void raftIsLinearizableAlthoughANodeIsKilledAndAnotherOneIsCutOff() throws Exception {
        Fault kill = new Fault(Fault.Kind.KILL, 2 * SECOND, 3 * SECOND, Set.of("n1"));
        Fault cut = new Fault(Fault.Kind.PARTITION, 4 * SECOND, 5 * SECOND, Set.of("n2"));

        Links links = new Links(2, Links.Spread.UNIFORM, 0.02, 0.1);

        // On a busy machine the run may end before a leader is elected. Such a run is inconclusive and is retried.
        Gym.Result result = Eventually.present(() -> Optional.of(run("lin-kv", List.of(kill, cut), links, "raft"))
                .filter(run -> !run.failure().toString().contains(" was answered")));

        assertThat(result.failure()).isEmpty();
    }

    @Test
    void pausedNodeSendsNothing() throws Exception {
        Fault pause = new Fault(Fault.Kind.PAUSE, SECOND / 5, SECOND, Set.of("n1"));

        assertThat(run("echo", List.of(pause), PERFECT, "echo").failure()).isEmpty();

        List<String> lines = messages();
        List<String> during = lines.subList(indexOf(lines, "paused: n1"), indexOf(lines, "the fault is over"));
        assertThat(during).filteredOn(line -> line.contains(" n2 > ")).hasSizeGreaterThan(5);
        assertThat(during)
                .filteredOn(line -> line.contains(" n1 > "))
                .hasSizeLessThan(3); // it may have been sending when it was paused
    }

    private static int indexOf(List<String> lines, String end) {
        return lines.indexOf(
                lines.stream().filter(line -> line.endsWith(end)).findFirst().orElseThrow());
    }

    /** Closes the gym the way Ctrl-C does. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void closeTerminatesDescendantsOfBusyNodes() throws Exception {
        Path script =
                Path.of(GymIT.class.getResource("/kvstore/course/gym/node.sh").toURI());
        Path child = directory.resolve("run/n1/child");
        ExecutorService thread = Executors.newSingleThreadExecutor();
        try (RunDirectory files = RunDirectory.open(directory.resolve("run"), List.of("n1"))) {
            Gym gym = new Gym(
                    setup(
                            "echo",
                            List.of("n1"),
                            List.of(),
                            PERFECT,
                            SHORT,
                            0.01,
                            List.of("sh", script.toString(), "stays")),
                    files);
            CompletableFuture<Void> run = CompletableFuture.runAsync(
                    () -> {
                        try {
                            gym.run();
                        } catch (Exception e) {
                            throw new IllegalStateException(e);
                        }
                    },
                    thread);
            Eventually.isTrue(
                    () -> Files.exists(child) && Files.readString(child).endsWith("\n"));
            ProcessHandle started = ProcessHandle.of(
                            Long.parseLong(Files.readString(child).strip()))
                    .orElseThrow();

            gym.close();

            assertThat(ProcessState.hasEnded(started)).isTrue();
            run.get();
        } finally {
            thread.shutdown();
        }
    }

    /** Returns the failure of a run. Retries, because a slow machine may not get far enough in one attempt. */
    private Failure failure(String workload, List<Fault> faults, String... node) throws Exception {
        Links links = new Links(5, Links.Spread.CONSTANT, 0, 0);
        Optional<Failure> failure = Optional.empty();
        for (int runs = 0; failure.isEmpty() && runs < 5; runs++) {
            failure = run(workload, faults, links, SHORT, node).failure();
        }
        return failure.orElseThrow();
    }

    private Gym.Result run(String workload, List<Fault> faults, Links links, String... node) throws Exception {
        return run(workload, faults, links, LONG, node);
    }

    private Gym.Result run(String workload, List<Fault> faults, Links links, Duration convergence, String... node)
            throws Exception {
        List<String> command = ShortLivedJvm.command(
                "-Xmx64m", "-cp", System.getProperty("java.class.path"), "kvstore.course.gym.nodes.ExampleNode");
        command.addAll(List.of(node));
        List<String> nodes = List.of("n1", "n2", "n3");
        try (RunDirectory files = RunDirectory.open(directory.resolve("run"), nodes)) {
            return new Gym(setup(workload, nodes, faults, links, convergence, 150, command), files).run();
        }
    }

    private static Setup setup(
            String workload,
            List<String> nodes,
            List<Fault> faults,
            Links links,
            Duration convergence,
            double rate,
            List<String> command) {
        return new Setup(
                command,
                workload,
                nodes,
                2 * nodes.size(),
                rate,
                Duration.ofMillis(Math.max(
                        1200,
                        200 + faults.stream().mapToLong(Fault::endMicros).max().orElse(0) / 1000)),
                convergence,
                links,
                faults,
                Topology.GRID,
                TransactionSettings.DEFAULT,
                0,
                1);
    }

    private List<String> messages() throws Exception {
        return Files.readAllLines(directory.resolve("run/messages.log"));
    }
}
