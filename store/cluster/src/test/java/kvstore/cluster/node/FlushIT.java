package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.WriteBatch;
import kvstore.cluster.state.ClusterVersion;
import kvstore.net.KvClient;
import kvstore.net.StoreConnection;
import kvstore.net.Watch;
import kvstore.net.WatchQuery;
import kvstore.net.store.ClearWrite;
import kvstore.net.v1.Change;
import kvstore.net.v1.Request;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Redis' {@code FLUSHDB} on one node, as the clients of other nodes and protocols see it. */
@Timeout(600)
@LongTest
class FlushIT {
    /** Several times as many as a flush in batches deletes at once. */
    private static final int KEYS = 5_000;

    @TempDir
    private Path directory;

    @Test
    void flushTakesEffectAtOneInstantBeforeAndAfterSharding() throws Exception {
        try (TestCluster cluster = TestCluster.started(3, directory, TestCluster.STABLE);
                RedisConnection flushing = new RedisConnection(cluster.node("n2"));
                RedisConnection watching = new RedisConnection(cluster.node("n3"))) {
            checkFlush(cluster, flushing, watching);

            cluster.add("n4");
            cluster.balance();
            cluster.awaitPreferredLeaders();
            checkFlush(cluster, flushing, watching);
        }
    }

    @Test
    void clientCannotSendTheDeletionOfAllKeysAloneOrInABatch() throws Exception {
        try (TestCluster cluster = TestCluster.started(1, directory);
                KvClient client = cluster.client();
                StoreConnection node = StoreConnection.open(cluster.address("n1"))) {
            client.put(key(0), key(0));
            Request mixed = Request.newBuilder()
                    .setWrite(ClearWrite.create().toBuilder()
                            .addChanges(0, Change.newBuilder().setKey(ByteString.copyFrom(key(1)))))
                    .build();

            assertThat(node.ask(mixed).get().hasFailure()).isTrue();
            assertThat(node.ask(Request.newBuilder()
                                    .setWrite(ClearWrite.create())
                                    .build())
                            .get()
                            .hasFailure())
                    .isTrue();
            assertThat(countKeys(client)).isOne();
        }
    }

    private static void checkFlush(TestCluster cluster, RedisConnection flushing, RedisConnection watching)
            throws Exception {
        for (String name : List.of("n1", "n2", "n3")) {
            Eventually.isTrue(
                    () -> cluster.node(name).status().getFormat().getRequiredLogVersion() == ClusterVersion.NEWEST);
        }
        try (KvClient client = cluster.client("n1")) {
            WriteBatch batch = new WriteBatch();
            for (int i = 0; i < KEYS; i++) {
                batch.put(key(i), key(i));
            }
            client.write(batch);
            assertThat(watching.ask("WATCH key0000")).isEqualTo("+OK");
            try (Watch watch = client.watch(WatchQuery.key(key(0)))) {
                assertThat(watch.next().events()).hasSize(1);

                FutureTask<String> reply = new FutureTask<>(() -> flushing.ask("FLUSHDB"));
                Thread.ofVirtual().start(reply);
                List<Integer> counts = new ArrayList<>();
                while (!reply.isDone()) {
                    counts.add(countKeys(client));
                }
                counts.add(countKeys(client));

                assertThat(reply.get()).isEqualTo("+OK");
                assertThat(counts).isSubsetOf(KEYS, 0).endsWith(0);
                assertThat(watch.next().isReset()).isTrue();
            }
            watching.ask("MULTI");
            watching.ask("SET key0000 late");
            assertThat(watching.ask("EXEC")).isEqualTo("*-1");
        }
    }

    private static int countKeys(KvClient client) throws IOException {
        try (Snapshot snapshot = client.snapshot();
                Cursor cursor = snapshot.scan(KeyRange.all())) {
            int count = 0;
            while (cursor.next()) {
                count++;
            }
            return count;
        }
    }

    private static byte[] key(int number) {
        return ("key" + Integer.toString(10_000 + number).substring(1)).getBytes(UTF_8);
    }
}
