package kvstore.bench.servers;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.lettuce.core.RedisClient;
import io.lettuce.core.api.async.RedisAsyncCommands;
import io.lettuce.core.codec.ByteArrayCodec;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiFunction;
import java.util.function.Function;
import kvstore.bench.process.Program;
import kvstore.bench.survey.Survey;
import kvstore.io.Closing;
import kvstore.net.KvClient;

/**
 * An asynchronous client of the survey, with a server of its own.
 *
 * @param exists reads a key's value, and returns whether there is one
 */
record SurveyClient(
        BiFunction<byte[], byte[], CompletableFuture<?>> set,
        Function<byte[], CompletableFuture<Boolean>> exists,
        Closeable client,
        Closeable server)
        implements Closeable {
    private static final String ETCD_PORT = "18961";
    private static final String ETCD_URL = "http://127.0.0.1:" + ETCD_PORT;
    private static final String PEER_ADDRESS = "127.0.0.1:18962";

    private interface Connect {
        SurveyClient connect() throws IOException, InterruptedException;
    }

    static SurveyClient ours(Path directory) throws IOException, InterruptedException {
        MeasuredServer server = MeasuredServer.ours(directory, false);
        return closingOnFailure(server, () -> {
            KvClient client = KvClient.connect(server.grpcAddress());
            return new SurveyClient(
                    client::putAsync, key -> client.getAsync(key).thenApply(Objects::nonNull), client, server);
        });
    }

    static SurveyClient lettuce(Path directory) throws IOException, InterruptedException {
        MeasuredServer server = MeasuredServer.redis(directory, false);
        return closingOnFailure(server, () -> {
            RedisClient client = RedisClient.create("redis://127.0.0.1:" + server.redisPort());
            RedisAsyncCommands<byte[], byte[]> commands =
                    client.connect(ByteArrayCodec.INSTANCE).async();
            return new SurveyClient(
                    (key, value) -> commands.set(key, value).toCompletableFuture(),
                    key -> commands.get(key).toCompletableFuture().thenApply(Objects::nonNull),
                    client::shutdown,
                    server);
        });
    }

    static SurveyClient node(Path directory) throws IOException, InterruptedException {
        return jetcd(
                directory,
                Program.kv("node", "--data=db", "--new", "--address=" + PEER_ADDRESS, "--etcd-port=" + ETCD_PORT));
    }

    static SurveyClient etcd(Path directory) throws IOException, InterruptedException {
        return jetcd(
                directory,
                Program.of(
                        "etcd",
                        "--listen-client-urls=" + ETCD_URL,
                        "--advertise-client-urls=" + ETCD_URL,
                        "--listen-peer-urls=http://" + PEER_ADDRESS));
    }

    private static SurveyClient jetcd(Path directory, Program program) throws IOException, InterruptedException {
        Program.Server server = program.in(directory).serve(directory.resolve("log"));
        return closingOnFailure(server, () -> {
            server.await(() -> Program.of("etcdctl", "--endpoints=" + ETCD_URL, "get", "any")
                            .run()
                            .status()
                    == 0);
            Client client = Client.builder().endpoints(ETCD_URL).build();
            KV keys = client.getKVClient();
            return new SurveyClient(
                    (key, value) -> keys.put(ByteSequence.from(key), ByteSequence.from(value)),
                    key -> keys.get(ByteSequence.from(key)).thenApply(found -> found.getCount() == 1),
                    client::close,
                    server);
        });
    }

    private static SurveyClient closingOnFailure(Closeable server, Connect connect)
            throws IOException, InterruptedException {
        try {
            return connect.connect();
        } catch (IOException | InterruptedException | RuntimeException e) {
            Closing.after(e, server);
            throw e;
        }
    }

    CompletableFuture<?> put(byte[] key) {
        byte[] value = new byte[100];
        ThreadLocalRandom.current().nextBytes(value);
        return set.apply(key, value);
    }

    CompletableFuture<?> get(byte[] key) {
        return exists.apply(key).thenAccept(found -> Survey.require(found, "a key is missing"));
    }

    @Override
    public void close() throws IOException {
        try (server) {
            client.close();
        }
    }
}
