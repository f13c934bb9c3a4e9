package kvstore.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kvstore.KeyValueStore;
import kvstore.Snapshot;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.cli.terminal.Environment;
import kvstore.io.sim.SimulatedDisk;
import kvstore.net.KvServer;
import kvstore.net.ServedStore;
import kvstore.net.StoreService;
import kvstore.net.link.Failures;
import kvstore.net.link.Features;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripts and imports whose lines share requests to a server. */
@Timeout(300)
@SuppressWarnings("NullAway.Init")
class RemoteScriptsTest {
    @TempDir
    private Path temporary;

    private final AtomicInteger writes = new AtomicInteger();
    private final AtomicInteger snapshots = new AtomicInteger();
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
    private KeyValueStore store;
    private ServedStore service;
    private KvServer server;
    private Run run;

    /** The failure of each write that contains the key {@code bad}. */
    private volatile Reason failure = Reason.DENIED;

    private volatile boolean hasSnapshots = true;
    private volatile UnaryOperator<HelloReply.Builder> handshake = UnaryOperator.identity();

    @BeforeEach
    void serve() throws IOException {
        store = StorageEngine.named("leveled")
                .open(Path.of("/data"), StoreOptions.defaults().withDisk(new SimulatedDisk()));
        service = new ServedStore(store, "leveled");
        server = KvServer.start(new FaultyService(), "127.0.0.1", 0);
        run = new Run(temporary.resolve("unused")).variable("KV_CONNECT", server.address());
    }

    @AfterEach
    void close() throws IOException {
        server.close();
        service.close();
        store.close();
    }

    @Test
    void consecutiveLinesShareAnAtomicWriteOrASnapshot() {
        assertThat(run.input(lines(50, i -> "PUT k" + i + " " + i) + lines(50, i -> "GET k" + i))
                        .kv())
                .isZero();

        assertThat(run.output()).isEqualTo(lines(50, _ -> "✅ OK") + lines(50, i -> "📦 " + i));
        assertThat(writes).hasValue(1);
        assertThat(snapshots).hasValue(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void linesShareRequestsToAClusterOnlyIfItHasNoShards(boolean isUnsharded) {
        handshake = reply ->
                reply.setEngine("cluster").addAllFeatures(isUnsharded ? List.of(Features.UNSHARDED) : List.of());

        assertThat(run.input(lines(10, i -> "PUT k" + i + " v") + lines(10, i -> "GET k" + i))
                        .kv())
                .isZero();

        assertThat(writes).hasValue(isUnsharded ? 1 : 10);
        assertThat(snapshots).hasValue(isUnsharded ? 1 : 0);
    }

    @Test
    void eachValueOfARepeatedKeyIsWritten() {
        assertThat(run.input(lines(20, i -> "PUT k " + i)).kv()).isZero();

        assertThat(writes).hasValue(20);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void randomScriptHasTheResultsOfSeparateLines(long seed) {
        Random random = new Random(seed);
        List<String> others = List.of(
                "PUT k1",
                "SET k2 v EX 1",
                "BEGIN",
                "COMMIT",
                "ROLLBACK",
                ":hex on",
                ":hex off",
                "COUNT",
                "# note",
                "",
                "GET a b",
                "PUT \"\" v",
                "DELETE --prefix k19",
                "SCAN",
                "GET \"\"");
        String script = lines(120, _ -> {
            boolean reads = random.nextBoolean();
            return lines(random.nextInt(30), i -> {
                        String key = "k" + random.nextInt(200);
                        return reads ? "get " + key : i % 4 == 0 ? "DEL " + key : "put " + key + " @hex:0" + i % 10;
                    })
                    + others.get(random.nextInt(others.size()));
        });
        Run local = new Run(temporary.resolve("local")).variable("KV_ENGINE", "leveled");

        assertThat(run.input(script).kv())
                .as("seed=%d", seed)
                .isEqualTo(local.input(script).kv("--create"));

        assertThat(run.output()).as("seed=%d", seed).isEqualTo(local.output());
        assertThat(lineNumbers(run)).as("seed=%d", seed).isEqualTo(lineNumbers(local));
        assertThat(run.kv("scan") + run.output()).as("seed=%d", seed).isEqualTo(local.kv("scan") + local.output());
    }

    private static List<String> lineNumbers(Run run) {
        return run.errors().lines().map(line -> line.split(":", -1)[1]).toList();
    }

    @ParameterizedTest
    @EnumSource(names = {"DENIED", "DISK_FULL", "INVALID"})
    void rejectedLineFailsAlone(Reason reason) {
        failure = reason;

        int status = run.input(lines(20, i -> "PUT " + (i == 11 ? "bad" : "k" + i) + " v"))
                .kv();

        assertThat(status).isEqualTo(reason == Reason.INVALID ? 2 : 4);
        assertThat(run.errors()).isEqualTo("kv: line 12: no\n");
        assertThat(run.output()).hasLineCount(19);
        assertThat(run.kv("count") + run.output()).isEqualTo("019\n");
    }

    @Test
    void linesWithAnUnknownOutcomeFailAndAreNotRepeated() {
        failure = Reason.FAILED;

        assertThat(run.input(lines(10, i -> "PUT " + (i == 5 ? "bad" : "k" + i) + " v") + "COUNT\n")
                        .kv())
                .isEqualTo(4);

        assertThat(run.errors()).isEqualTo(lines(10, i -> "kv: line " + (i + 1) + ": no"));
        assertThat(run.output()).hasLineCount(1);
        assertThat(writes).hasValue(1);
    }

    @Test
    void readsRunSeparatelyIfTheSnapshotFails() {
        hasSnapshots = false;

        assertThat(run.input("PUT k v\n" + lines(10, _ -> "GET k")).kv()).isZero();

        assertThat(run.output()).isEqualTo("✅ OK\n" + lines(10, _ -> "📦 v"));
    }

    @Test
    void producerGetsItsAnswersBeforeItCompletesTheNextLine() throws Exception {
        Pipe input = Pipe.open();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        CompletableFuture<Integer> status;
        try (OutputStream producer = Channels.newOutputStream(input.sink())) {
            status = CompletableFuture.supplyAsync(
                    () -> shell(Channels.newInputStream(input.source()), out), Thread::startVirtualThread);
            producer.write((lines(10, i -> "PUT k" + i + " v") + "GET").getBytes(UTF_8));
            Eventually.isTrue(() -> out.toString(UTF_8).lines().count() == 10);
            producer.write(" k3\n".getBytes(UTF_8));
            Eventually.isTrue(() -> out.toString(UTF_8).endsWith("📦 v\n"));
        }

        assertThat(status.get()).isZero();
    }

    @Test
    void closedOutputNamesTheLastLineThatWasRun() throws IOException {
        Pipe output = Pipe.open();
        output.source().close();
        String script = lines(10, i -> "PUT k" + i + " v") + "DELETE k0\n";

        try (OutputStream out = Channels.newOutputStream(output.sink())) {
            assertThat(shell(new ByteArrayInputStream(script.getBytes(UTF_8)), out))
                    .isEqualTo(141);
        }

        assertThat(errors.toString(UTF_8)).contains("the lines after line 10 were not run");
        assertThat(run.kv("count") + run.output()).isEqualTo("010\n");
    }

    @Test
    void importWritesNothingAfterABatchThatFailed() {
        String table = lines(5000, i -> (i == 1500 ? "bad" : "k" + i) + "\tv");

        assertThat(run.input(table).kv("import", "-", "--format", "lines")).isEqualTo(4);

        assertThat(run.errors()).contains("near line 2000", "the 1000 entries before it are imported");
        assertThat(run.kv("count") + run.output()).isEqualTo("01000\n");
    }

    private int shell(InputStream in, OutputStream out) {
        PrintStream err = new PrintStream(errors, true, UTF_8);
        return Kv.run(
                new Environment(in, out, err, Map.of("KV_CONNECT", server.address()), Environment.Terminals.none()));
    }

    private static String lines(int count, IntFunction<String> line) {
        return IntStream.range(0, count).mapToObj(i -> line.apply(i) + "\n").collect(Collectors.joining());
    }

    private final class FaultyService implements StoreService {
        @Override
        public CompletableFuture<HelloReply> hello(HelloRequest request) {
            return service.hello(request)
                    .thenApply(reply -> handshake.apply(reply.toBuilder()).build());
        }

        @Override
        public void ask(List<Request> requests, Consumer<Reply> answer) {
            for (Request request : requests) {
                Write write = request.getWrite();
                writes.addAndGet(request.hasWrite() && !write.getApart() ? 1 : 0);
                if (write.getChangesList().stream()
                        .anyMatch(change -> change.getKey().toStringUtf8().equals("bad"))) {
                    answer.accept(Failures.reply(request.getId(), Failures.of(failure, "no")));
                } else {
                    service.ask(List.of(request), answer);
                }
            }
        }

        @Override
        public CompletableFuture<Snapshot> snapshot(boolean forwarded) {
            snapshots.incrementAndGet();
            return hasSnapshots
                    ? service.snapshot(forwarded)
                    : CompletableFuture.failedFuture(new IOException("no snapshot"));
        }
    }
}
