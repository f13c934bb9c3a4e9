package kvstore.operator;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static kvstore.operator.DigestingRedis.bytes;
import static kvstore.operator.DigestingRedis.digest;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.net.KvClient;
import kvstore.net.Watch;
import kvstore.net.WatchNews;
import kvstore.net.WatchQuery;

/**
 * Sends random commands over both protocols, and checks each reply. It writes only its own keys, which it compares with a
 * model, and reads or touches shared keys, which together exceed the budget of a server with 128 MiB.
 */
final class RandomClient {
    private static final int SHARED_KEYS = 400;
    private static final int OWN_KEYS = 2;

    /** The work pool of such a server. */
    private static final long BUDGET_BYTES = 21 << 20;

    private static final List<String> SHARED_DIGESTS = IntStream.range(0, SHARED_KEYS)
            .mapToObj(i -> digest(sharedValue(i)))
            .toList();

    private final String prefix;
    private final Random random;
    private final int maxValueBytes;
    private final boolean isCluster;
    private final Map<String, byte[]> model = new HashMap<>();

    RandomClient(String prefix, Random random, int maxValueBytes, boolean isCluster) {
        this.prefix = prefix;
        this.random = random;
        this.maxValueBytes = maxValueBytes;
        this.isCluster = isCluster;
    }

    /** A request may wait behind those of all other clients. */
    static KvClient connect(int port) throws IOException {
        return KvClient.connect("127.0.0.1:" + port, Duration.ofMinutes(5));
    }

    static void loadSharedKeys(KvClient client) throws IOException {
        for (int i = 0; i < SHARED_KEYS; i++) {
            client.put(bytes("shared" + i), sharedValue(i));
        }
    }

    private static int sharedBytes(int key) {
        return key % 4 == 0 ? 1_000_000 : 60_000;
    }

    private static byte[] sharedValue(int key) {
        byte[] value = new byte[sharedBytes(key)];
        new Random(key).nextBytes(value);
        return value;
    }

    void run(int grpcPort, int redisPort, int steps) throws IOException, InterruptedException {
        try (KvClient grpc = connect(grpcPort);
                DigestingRedis redis = DigestingRedis.connect(redisPort)) {
            for (int step = 0; step < steps; step++) {
                step(grpc, redis);
            }
            for (Map.Entry<String, byte[]> entry : model.entrySet()) {
                assertThat(digest(grpc.get(bytes(entry.getKey())))).isEqualTo(digest(entry.getValue()));
            }
        }
    }

    private void step(KvClient grpc, DigestingRedis redis) throws IOException, InterruptedException {
        String key = prefix + random.nextInt(OWN_KEYS);
        byte[] old = model.get(key);
        switch (random.nextInt(17)) {
            case 0, 1 -> assertThat(redis.ask("SET", key, newValue(key))).isEqualTo("+OK");
            case 2, 3 -> grpc.put(bytes(key), newValue(key));
            case 4, 5 -> {
                byte[] grown = old == null ? new byte[1] : Arrays.copyOf(old, old.length + 1);
                model.put(key, grown);
                assertThat(redis.ask("APPEND", key, new byte[1])).isEqualTo(":" + grown.length);
            }
            case 6 -> {
                assertThat(redis.ask("COPY", key, prefix + "copy", "REPLACE")).isEqualTo(old == null ? ":0" : ":1");
                model.compute(prefix + "copy", (copy, before) -> old == null ? before : old);
            }
            case 7 -> assertThat(redis.ask("GET", key)).isEqualTo(digest(old));
            case 8 -> multiGet(redis, sharedKeys());
            case 9 -> {
                List<Integer> keys = sharedKeys();
                assertThat(redis.pipeline(keys.stream().map(i -> new Object[] {"GET", "shared" + i})))
                        .isEqualTo(digests(keys));
            }
            case 10 ->
                assertThat(redis.pipeline(
                                sharedKeys().stream().map(i -> new Object[] {"EXPIRE", "shared" + i, 99_999})))
                        .containsOnly(":1");
            case 11 -> getAsynchronously(grpc, sharedKeys());
            case 12 -> scan(grpc);
            case 13 -> assertThat(redis.ask("SCAN", 0, "COUNT", 20)).startsWith("[");
            case 14 ->
                assertThat(redis.ask("KEYS", prefix + "*").split("bytes", -1)).hasSize(model.size() + 1);
            case 15 -> watchOwnKeys(grpc);
            default -> {
                byte[] value = newValue(key);
                Stream<Object[]> transaction = Stream.of(
                        new Object[] {"MULTI"},
                        new Object[] {"SET", key, value},
                        new Object[] {"GET", key},
                        new Object[] {"EXEC"});
                assertThat(redis.pipeline(transaction).getLast()).isEqualTo("[+OK, " + digest(value) + "]");
            }
        }
    }

    /** Every second value is large. It leaves room for the appends. */
    private byte[] newValue(String key) {
        int maxBytes = random.nextBoolean() ? maxValueBytes - 100 : 1 << random.nextInt(20);
        byte[] value = new byte[random.nextInt(maxBytes)];
        random.nextBytes(value);
        model.put(key, value);
        return value;
    }

    private List<Integer> sharedKeys() {
        int first = random.nextInt(SHARED_KEYS);
        int count = 1 + random.nextInt(random.nextInt(4) == 0 ? SHARED_KEYS : SHARED_KEYS / 8);
        return IntStream.range(first, first + count)
                .mapToObj(i -> i % SHARED_KEYS)
                .toList();
    }

    private static List<String> digests(List<Integer> keys) {
        return keys.stream().map(SHARED_DIGESTS::get).toList();
    }

    /** Only a command that could never fit may be refused. */
    private static void multiGet(DigestingRedis redis, List<Integer> keys) throws IOException {
        String reply = redis.ask(Stream.concat(Stream.of("MGET"), keys.stream().map(i -> "shared" + i))
                .toArray());
        long bytes = keys.stream().mapToLong(RandomClient::sharedBytes).sum();
        if (bytes < BUDGET_BYTES * 9 / 10 || !reply.startsWith("-ERR the request needs more memory")) {
            assertThat(reply).isEqualTo(digests(keys).toString());
        }
    }

    /** Gets of an absent key come first, so that the server expects small replies. */
    private static void getAsynchronously(KvClient grpc, List<Integer> keys) {
        Stream.generate(() -> grpc.getAsync(bytes("absent")))
                .limit(600)
                .toList()
                .forEach(CompletableFuture::join);
        List<CompletableFuture<String>> values = keys.stream()
                .map(i -> grpc.getAsync(bytes("shared" + i)).thenApply(DigestingRedis::digest))
                .toList();
        assertThat(values.stream().map(CompletableFuture::join).toList()).isEqualTo(digests(keys));
    }

    /**
     * A watch starts with the current entries, and starts over if the server needs their memory. A follower starts from
     * its own replica, so the latest writes may follow as events.
     */
    private void watchOwnKeys(KvClient grpc) throws IOException, InterruptedException {
        Map<String, String> expected = new HashMap<>();
        model.forEach((key, value) -> expected.put(key, digest(value)));
        Map<String, String> entries = new HashMap<>();
        try (Watch watch = grpc.watch(WatchQuery.prefix(bytes(prefix)))) {
            for (boolean isReady = false; !isReady || (isCluster && !entries.equals(expected)); ) {
                WatchNews news = watch.next(Duration.ofMinutes(5))
                        .orElseThrow(() -> new AssertionError("the watch has " + entries + ", not " + expected));
                if (news.isReset()) {
                    entries.clear();
                    isReady = false;
                }
                news.events().forEach(event -> entries.put(new String(event.key(), US_ASCII), digest(event.value())));
                isReady |= news.isReady();
            }
        }
        assertThat(entries).isEqualTo(expected);
    }

    private void scan(KvClient grpc) throws IOException {
        String start = "shared" + random.nextInt(10, 40);
        int entries = 0;
        try (Cursor cursor = grpc.scan(KeyRange.prefix(bytes(start)))) {
            for (; cursor.next(); entries++) {
                int key = Integer.parseInt(new String(cursor.key(), US_ASCII).substring("shared".length()));
                assertThat(digest(cursor.value())).isEqualTo(SHARED_DIGESTS.get(key));
            }
        }
        assertThat(entries).isEqualTo(11);
    }
}
