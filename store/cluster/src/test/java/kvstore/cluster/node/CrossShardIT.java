package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.ConflictException;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Reader;
import kvstore.Snapshot;
import kvstore.StoreTransaction;
import kvstore.WriteBatch;
import kvstore.cluster.requests.ClusterLimits;
import kvstore.cluster.v1.Hold;
import kvstore.cluster.v1.ShardCall;
import kvstore.net.KvClient;
import kvstore.net.StoreConnection;
import kvstore.net.Update;
import kvstore.net.UpdateResult;
import kvstore.net.link.Features;
import kvstore.net.v1.Change;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;
import kvstore.net.v1.Written;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Writes and reads without hash tags on a sharded cluster. Twenty keys are almost certainly in several shards. */
@Timeout(600)
@LongTest
class CrossShardIT {

    private static final int KEYS = 20;
    private static final int READS = 10;

    @TempDir
    private static Path directory;

    private static TestCluster cluster;
    private static KvClient client;
    private static RedisConnection redis;
    private static Request appliedBeforeSharding;
    private static Written originalOutcome;
    private static boolean wasListedAsUnsharded;

    @BeforeAll
    static void shard() throws Exception {
        cluster = TestCluster.started(3, directory, TestCluster.STABLE);
        cluster.add("n4");
        try (StoreConnection node = StoreConnection.open(cluster.address(cluster.leader()))) {
            appliedBeforeSharding = Request.newBuilder()
                    .setWrite(putAll("early")
                            .setClient(TestCluster.newClientId(node))
                            .setNumber(1))
                    .build();
            originalOutcome = node.ask(appliedBeforeSharding).get().getWritten();
        }
        try (KvClient early = cluster.client()) {
            wasListedAsUnsharded = early.hasFeature(Features.UNSHARDED);
        }
        cluster.balance();
        cluster.awaitPreferredLeaders();
        client = cluster.client();
        redis = new RedisConnection(cluster.node("n2"));
    }

    @AfterAll
    static void stop() throws IOException {
        redis.close();
        client.close();
        cluster.close();
    }

    @Test
    void pipelineAcrossShardsIsVisibleInASnapshot() throws IOException {
        redis.send(keys("pipeline").map(key -> "INCR " + key).collect(Collectors.joining("\r\n")));
        for (int i = 0; i < KEYS; i++) {
            assertThat(redis.line()).isEqualTo(":1");
        }

        assertThat(values(client.snapshot(), "pipeline")).containsOnly("1");
    }

    @Test
    void handshakeTellsWhetherTheClusterIsSharded() {
        assertThat(wasListedAsUnsharded).isTrue();
        assertThat(client.hasFeature(Features.UNSHARDED)).isFalse();
    }

    @Test
    void oversizedBatchIsRejected() throws Exception {
        Write.Builder write = putAll("oversized");
        write.getChangesBuilder(KEYS - 1).setValue(ByteString.copyFrom(new byte[ClusterLimits.MAX_VALUE_BYTES + 1]));

        Reply reply = ask(Request.newBuilder().setWrite(write).build());

        assertThat(reply.getFailure().getReason()).isEqualTo(Reason.INVALID);
    }

    @Test
    void retryOfABatchFromBeforeShardingGetsItsOriginalOutcome() throws Exception {
        client.put(bytes("early" + (KEYS - 1)), bytes("later"));

        assertThat(ask(appliedBeforeSharding).getWritten()).isEqualTo(originalOutcome);
        assertThat(client.get(bytes("early" + (KEYS - 1)))).isEqualTo(bytes("later"));
    }

    @Test
    void failedConditionInAnyShardChangesNothingAndReturnsItsKey() throws IOException {
        for (int failing = 0; failing < KEYS; failing++) {
            String prefix = "condition" + failing + ":";
            client.put(bytes(prefix + failing), bytes("taken"));
            Update update = new Update();
            keys(prefix).forEach(key -> update.ifAbsent(bytes(key)).put(bytes(key), bytes("mine")));

            UpdateResult result = client.update(update);

            assertThat(result.refusedCondition()).isEqualTo(failing + 1);
            assertThat(Objects.requireNonNull(result.current()).value()).isEqualTo(bytes("taken"));
            assertThat(values(client.snapshot(), prefix)).containsExactly("taken");
        }
    }

    /** A pipeline of {@code EXPIRE}s has no conditions, and relies on this. */
    @Test
    void touchOfAMissingKeyRefusesTheWholeWrite() throws Exception {
        for (int missing : new int[] {0, 7, KEYS - 1}) {
            String prefix = "touch" + missing + ":";
            client.write(batch(prefix, 0));
            client.delete(bytes(prefix + missing));
            Write.Builder touches = putAll(prefix);
            touches.getChangesBuilderList()
                    .forEach(change -> change.setKind(Change.Kind.TOUCH).setTtlMillis(1_000_000));

            Reply reply = ask(Request.newBuilder().setWrite(touches).build());

            assertThat(reply.getWritten().getRefusedCondition()).isEqualTo(missing + 1);
            assertThat(redis.ask("TTL " + prefix + 1)).isEqualTo(":-1");
        }
    }

    @Test
    void redisCommandsMayHaveAnyKeys() throws IOException {
        assertThat(redis.ask("MSET " + keys("redis").map(key -> key + " 1").collect(Collectors.joining(" "))))
                .isEqualTo("+OK");
        assertThat(redis.ask("MSETNX absent 1 redis7 2")).isEqualTo(":0");
        assertThat(redis.ask("EXPIRE redis0 1000")).isEqualTo(":1");
        for (int i = 1; i < KEYS; i++) {
            assertThat(redis.ask("RENAME redis" + (i - 1) + " redis" + i)).isEqualTo("+OK");
        }

        assertThat(redis.ask("TTL redis" + (KEYS - 1))).matches(":(9\\d\\d|100\\d)");
        assertThat(redis.ask("DEL absent " + keys("redis").collect(Collectors.joining(" "))))
                .isEqualTo(":1");
    }

    @Test
    void snapshotsAndTransactionsSeeAllOfAConcurrentBatchOrNothing() throws Exception {
        client.write(batch("busy", 0));

        whileWriting(number -> client.write(batch("busy", number)), () -> {
            assertThat(Set.copyOf(values(client.snapshot(), "busy"))).hasSize(1);
            List<String> read = client.transact(transaction -> scan(transaction, "busy"));
            assertThat(read).hasSize(KEYS).containsOnly(read.get(0));
        });
    }

    @Test
    void snapshotDoesNotShowALaterPutWithoutAnEarlierOne() throws Exception {
        client.write(batch("ordered", 0));

        whileWriting(number -> client.put(bytes("ordered" + number % KEYS), bytes("" + number)), () -> {
            IntSummaryStatistics shown = values(client.snapshot(), "ordered").stream()
                    .mapToInt(Integer::parseInt)
                    .summaryStatistics();
            assertThat(shown.getMax() - shown.getMin()).isLessThan(KEYS);
        });
    }

    @Test
    void concurrentBatchesOfTheSameKeysAllCommitWhateverTheirHomeShards() throws IOException {
        List<CompletableFuture<?>> writes = new ArrayList<>();
        for (int first = 0; first < KEYS; first++) {
            WriteBatch batch = new WriteBatch();
            for (int i = 0; i < KEYS; i++) {
                batch.put(bytes("contended" + (first + i) % KEYS), bytes("" + first));
            }
            writes.add(client.writeAsync(batch));
        }

        writes.forEach(CompletableFuture::join);

        assertThat(Set.copyOf(values(client.snapshot(), "contended"))).hasSize(1);
    }

    @Test
    void scanHasEveryAcknowledgedBatch() throws Exception {
        AtomicInteger acknowledged = new AtomicInteger();
        client.write(batch("scanned", 0));
        Writer writer = number -> {
            client.write(batch("scanned", number));
            acknowledged.set(number);
        };

        whileWriting(writer, () -> {
            int before = acknowledged.get();
            assertThat(scan(client, "scanned")).hasSize(KEYS).allMatch(value -> Integer.parseInt(value) >= before);
        });
    }

    @Test
    void clientCannotHoldAShard() throws Exception {
        ShardCall hold =
                ShardCall.newBuilder().setHold(Hold.newBuilder().setMillis(1)).build();

        Reply reply = ask(Request.newBuilder().setShardCall(hold.toByteString()).build());

        assertThat(reply.getFailure().getReason()).isEqualTo(Reason.DENIED);
    }

    @Test
    void rangeConditionDetectsADeleteInAnyShard() throws IOException {
        for (int deleted = 0; deleted < KEYS; deleted++) {
            client.write(batch("range", 1));
            try (StoreTransaction transaction = client.beginTransaction()) {
                transaction.put(
                        bytes("count"), bytes("" + scan(transaction, "range").size()));

                client.delete(bytes("range" + deleted));

                assertThatThrownBy(transaction::commit).isInstanceOf(ConflictException.class);
            }
        }
    }

    private interface Writer {
        void write(int number) throws IOException;
    }

    private interface Check {
        void run() throws IOException;
    }

    private static void whileWriting(Writer writer, Check check) throws Exception {
        AtomicBoolean enough = new AtomicBoolean();
        FutureTask<Integer> writing = new FutureTask<>(() -> {
            int number = 0;
            while (!enough.get()) {
                writer.write(++number);
            }
            return number;
        });
        new Thread(writing, "writer").start();
        try {
            for (int i = 0; i < READS; i++) {
                check.run();
            }
        } finally {
            enough.set(true);
        }
        assertThat(writing.get()).as("concurrent writes").isPositive();
    }

    /** Sends one request, and repeats it while the cluster is unavailable. */
    private static Reply ask(Request request) throws Exception {
        List<Reply> replies = new ArrayList<>();
        try (StoreConnection node = StoreConnection.open(cluster.address("n1"))) {
            Eventually.isTrue(() -> {
                replies.add(0, node.ask(request).get());
                return replies.get(0).getFailure().getReason() != Reason.UNAVAILABLE;
            });
        }
        return replies.get(0);
    }

    /** Scans a snapshot, and closes it. */
    private static List<String> values(Snapshot snapshot, String prefix) throws IOException {
        try (snapshot) {
            return scan(snapshot, prefix);
        }
    }

    private static List<String> scan(Reader reader, String prefix) throws IOException {
        List<String> values = new ArrayList<>();
        try (Cursor cursor = reader.scan(KeyRange.prefix(bytes(prefix)))) {
            while (cursor.next()) {
                values.add(new String(cursor.value(), UTF_8));
            }
        }
        return values;
    }

    private static WriteBatch batch(String prefix, int value) {
        WriteBatch batch = new WriteBatch();
        keys(prefix).forEach(key -> batch.put(bytes(key), bytes("" + value)));
        return batch;
    }

    private static Write.Builder putAll(String prefix) {
        Write.Builder write = Write.newBuilder();
        keys(prefix).forEach(key -> write.addChangesBuilder().setKey(ByteString.copyFromUtf8(key)));
        return write;
    }

    private static Stream<String> keys(String prefix) {
        return IntStream.range(0, KEYS).mapToObj(number -> prefix + number);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
