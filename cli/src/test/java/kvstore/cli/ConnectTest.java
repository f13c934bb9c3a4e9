package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import kvstore.KeyValueStore;
import kvstore.Snapshot;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.net.KvServer;
import kvstore.net.ServedStore;
import kvstore.net.StoreService;
import kvstore.net.link.Failures;
import kvstore.net.v1.Failure;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that use the store of a server. */
class ConnectTest {
    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path temporary;

    @SuppressWarnings("NullAway.Init")
    private KeyValueStore store;

    @SuppressWarnings("NullAway.Init")
    private ServedStore service;

    @SuppressWarnings("NullAway.Init")
    private KvServer server;

    @SuppressWarnings("NullAway.Init")
    private Run run;

    @BeforeEach
    void serve() throws IOException {
        store = StorageEngine.named("leveled").open(temporary.resolve("served"), StoreOptions.defaults());
        service = new ServedStore(store, "leveled");
        server = KvServer.start(service, "127.0.0.1", 0);
        run = new Run(temporary.resolve("data")).variable("KV_CONNECT", server.address());
    }

    @AfterEach
    void close() throws IOException {
        server.close();
        service.close();
        store.close();
    }

    @Test
    void shellRunsTransactionsAndDeletesPrefixesOnAServer() {
        assertThat(run.input("BEGIN\nGET b\nPUT a:1 1\nPUT b 2\nCOMMIT\nDELETE --prefix a:\n")
                        .kv())
                .as(run.errors())
                .isZero();

        run.kv("scan");
        assertThat(run.output()).isEqualTo("b\t2\n");
    }

    @Test
    void commandsUseAServerInsteadOfADirectory() {
        assertThat(run.kv("put", "user:1", "Alice")).as(run.errors()).isZero();
        assertThat(run.kv("get", "user:1")).isZero();
        assertThat(run.output()).isEqualTo("Alice");
        assertThat(run.kv("scan")).isZero();
        assertThat(run.output()).isEqualTo("user:1\tAlice\n");
        assertThat(run.kv("count")).isZero();
        assertThat(run.output()).isEqualTo("1\n");
        assertThat(run.kv("delete", "user:1")).isZero();
        assertThat(run.kv("get", "user:1")).isEqualTo(1);

        assertThat(temporary.resolve("data")).doesNotExist();
    }

    @Test
    void aServerHasVersionsAndLocksAsAClusterDoes() {
        assertThat(run.kv("put", "a", "1", "--if-absent")).as(run.errors()).isZero();
        assertThat(run.kv("get", "a", "--show", "version")).isZero();
        String version = run.output().strip();
        assertThat(run.kv("put", "a", "2", "--if-version", version)).isZero();
        assertThat(run.kv("put", "a", "3", "--if-version", version)).isEqualTo(1);

        assertThat(run.kv("lock", "job", "--", "sh", "-c", "exit 7"))
                .as(run.errors())
                .isEqualTo(7);
        assertThat(run.kv("get", "job")).isEqualTo(1);
    }

    @Test
    void importAndExportRoundTrip() {
        String lines = "{\"key\":\"a\",\"value\":\"1\"}\n{\"key\":\"b\",\"value\":\"2\"}\n";

        assertThat(run.input(lines).kv("import", "-")).as(run.errors()).isZero();
        assertThat(run.kv("export", "-")).isZero();

        assertThat(run.output()).isEqualTo(lines);
    }

    @Test
    void importIntoAShardedClusterMaySplitBatches() throws IOException {
        try (KvServer divided = KvServer.start(new DividedService(service), "127.0.0.1", 0)) {
            run.variable("KV_CONNECT", divided.address());

            assertThat(run.input("a\t1\nb\t2\n").kv("import", "-", "--format", "lines"))
                    .as(run.errors())
                    .isZero();

            assertThat(run.kv("count")).isZero();
            assertThat(run.output()).isEqualTo("2\n");
        }
    }

    /** Rejects what a cluster with one key per shard would reject. */
    private record DividedService(StoreService store) implements StoreService {
        @Override
        public CompletableFuture<HelloReply> hello(HelloRequest request) {
            return store.hello(request);
        }

        @Override
        public void ask(List<Request> requests, Consumer<Reply> answer) {
            for (Request request : requests) {
                if (request.getWrite().getChangesCount() > 1
                        && !request.getWrite().getApart()) {
                    Failure refusal = Failures.of(Failure.Reason.INVALID, "the keys are in several groups");
                    answer.accept(Failures.reply(request.getId(), refusal));
                } else {
                    store.ask(List.of(request), answer);
                }
            }
        }

        @Override
        public CompletableFuture<Snapshot> snapshot(boolean forwarded) {
            return store.snapshot(forwarded);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"flush", "sync", "compact", "stats"})
    void maintenanceCommandsWorkRemotely(String command) {
        assertThat(run.kv(command)).as(run.errors()).isZero();
    }

    @Test
    void theShellAnswersAsOnADirectory() {
        assertThat(run.input("PUT k v\nGET k\nSCAN\n").kv()).as(run.errors()).isZero();

        assertThat(run.output()).isEqualTo("✅ OK\n📦 v\nk\tv\n");
    }

    @Test
    void directoryOptionOverridesTheServerVariable() {
        assertThat(run.kv("--data", temporary.resolve("other").toString(), "put", "k", "v"))
                .isZero();

        assertThat(Files.isDirectory(temporary.resolve("other"))).isTrue();
        assertThat(run.kv("count")).isZero();
        assertThat(run.output()).isEqualTo("0\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "verify               | needs the files of a store",
                "upgrade              | needs the files of a store",
                "explain get k        | needs the files of a store",
                "checkpoint copy      | its files are the server's",
                "--data other count   | --connect and --data name two stores",
                "--engine lsm count   | --engine cannot be used with --connect",
            })
    void unsupportedRemoteCommandsAreExplained(String command, String words) {
        assertThat(run.kv(("--connect " + server.address() + " " + command).split(" ")))
                .isEqualTo(2);

        assertThat(run.errors()).contains(words).hasLineCount(1);
    }

    @Test
    void aServerThatIsNotThereIsNamed() throws IOException {
        server.close();

        assertThat(run.kv("get", "k")).isEqualTo(4);

        assertThat(run.errors())
                .startsWith("kv: no server answers at " + server.address())
                .hasLineCount(1);
    }

    @Test
    void aPortAloneIsNoAddress() {
        assertThat(run.kv("--connect", "7401", "get", "k")).isEqualTo(2);

        assertThat(run.errors()).contains("has no port", "such as 127.0.0.1:7401");
    }
}
