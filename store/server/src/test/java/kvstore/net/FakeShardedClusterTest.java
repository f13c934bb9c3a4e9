package kvstore.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import kvstore.WriteBatch;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Client routing in a sharded cluster with one leader per shard. */
@Timeout(300)
class FakeShardedClusterTest {
    /** A key in slot 3300, which node 0 leads. */
    private static final byte[] FIRST = bytes("b");

    /** A key in slot 15495, which node 1 leads. */
    private static final byte[] SECOND = bytes("a");

    @SuppressWarnings("NullAway.Init")
    private FakeShardedCluster cluster;

    @SuppressWarnings("NullAway.Init")
    private KvClient client;

    @BeforeEach
    void connect() throws IOException {
        cluster = new FakeShardedCluster();
        client = cluster.connect();
        client.put(FIRST, bytes("1"));
        client.put(SECOND, bytes("2"));
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        cluster.close();
    }

    @Test
    void oneReplyRoutesAllKeysOfAShard() throws IOException {
        assertThat(cluster.detours()).isEqualTo(1);

        for (int i = 0; i < 100; i++) {
            client.put(bytes("k" + i), FIRST);
            assertThat(client.get(bytes("k" + i))).isEqualTo(FIRST);
        }

        assertThat(cluster.detours()).isEqualTo(1);
    }

    @Test
    void requestsFailOverWhenTheirLeaderIsDown() throws IOException {
        cluster.lead(1, 0);
        cluster.stop(1);

        assertThat(client.get(SECOND)).isEqualTo(bytes("2"));
        client.put(SECOND, bytes("3"));
        assertThat(client.get(FIRST)).isEqualTo(bytes("1"));
    }

    @Test
    void aGroupWithoutALeaderIsAskedAgainWhileTheOthersAnswer() throws Exception {
        cluster.takeLeaderFrom(1);
        CompletableFuture<byte[]> waiting = client.getAsync(SECOND);
        Eventually.isTrue(() -> cluster.refusals() >= 3);

        assertThat(client.get(FIRST)).isEqualTo(bytes("1"));
        assertThat(waiting).isNotDone();
        cluster.lead(1, 0);

        assertThat(waiting.join()).isEqualTo(bytes("2"));
    }

    @Test
    void aBatchOverSeveralGroupsIsRefusedWithTheTagThatHelps() {
        WriteBatch batch = new WriteBatch().put(FIRST, FIRST).put(SECOND, SECOND);

        assertThatThrownBy(() -> client.write(batch))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("{b} and {b}a");
    }

    @Test
    void entriesThatNeedNotBeWrittenTogetherMayBeInAnyGroup() throws IOException {
        client.writeEach(new WriteBatch().put(FIRST, bytes("3")).put(SECOND, bytes("4")));

        assertThat(client.get(FIRST)).isEqualTo(bytes("3"));
        assertThat(client.get(SECOND)).isEqualTo(bytes("4"));
    }

    @Test
    void writeEachAsyncWritesACopyOfItsBatchAcrossShardsWithoutBlocking() throws Exception {
        cluster.takeLeaderFrom(1);
        WriteBatch batch = new WriteBatch().put(SECOND, bytes("4")).delete(FIRST);

        CompletableFuture<?> written = client.writeEachAsync(batch);
        batch.put(SECOND, bytes("too late"));
        Eventually.isTrue(() -> cluster.refusals() > 0 || written.isDone());
        assertThat(written).isNotDone();
        cluster.lead(1, 0);
        written.join();

        assertThat(client.get(FIRST)).isNull();
        assertThat(client.get(SECOND)).isEqualTo(bytes("4"));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
