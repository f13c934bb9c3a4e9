package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.WriteBatch;
import kvstore.cluster.contacts.Contacts;
import kvstore.cluster.requests.ClusterLimits;
import kvstore.cluster.v1.Member;
import kvstore.io.RealDisk;
import kvstore.net.KvClient;
import kvstore.net.StoreConnection;
import kvstore.net.v1.Change;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Get;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Client-visible behavior of a healthy cluster. */
@Timeout(600)
@ExtendWith(SharedCluster.class)
class ClusterNodeIT {
    private final TestCluster cluster;

    ClusterNodeIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    @Test
    void anyNodeTakesAnyRequest() throws Exception {
        for (String name : List.of("n1", "n2", "n3")) {
            try (KvClient client = cluster.client(name)) {
                client.put(bytes("any/" + name), bytes(name));
                client.put(bytes("any/gone"), bytes("x"));
                client.delete(bytes("any/gone"));

                assertThat(client.get(bytes("any/" + name))).isEqualTo(bytes(name));
                assertThat(client.get(bytes("any/gone"))).isNull();
            }
        }
    }

    @Test
    @LongTest
    void everyNodeReadsWhatWasJustAcknowledged() throws Exception {
        try (KvClient writer = cluster.client();
                StoreConnection first = StoreConnection.open(cluster.address("n1"));
                StoreConnection second = StoreConnection.open(cluster.address("n2"));
                StoreConnection third = StoreConnection.open(cluster.address("n3"))) {
            for (int i = 0; i < 100; i++) {
                writer.put(bytes("fresh"), bytes("" + i));

                for (StoreConnection node : List.of(first, second, third)) {
                    assertThat(read(node, "fresh")).isEqualTo("" + i);
                }
            }
        }
    }

    private static String read(StoreConnection node, String key) throws Exception {
        Request get = Request.newBuilder()
                .setGet(Get.newBuilder().setKey(ByteString.copyFromUtf8(key)))
                .build();
        return answer(node, get).getFound().getValue().toStringUtf8();
    }

    /** Retries during a leader election, as every client does. */
    private static Reply answer(StoreConnection node, Request request) throws Exception {
        return Eventually.present(() -> Optional.of(node.ask(request).get(5, TimeUnit.MINUTES))
                .filter(reply -> reply.getFailure().getReason() != Failure.Reason.UNAVAILABLE));
    }

    @Test
    void aWriteThatIsSentAgainIsNotDoneAgain() throws Exception {
        try (StoreConnection node = StoreConnection.open(cluster.address(cluster.follower()))) {
            long client = TestCluster.newClientId(node);
            Reply first = answer(node, put(client, 1, "again", "old"));
            answer(node, put(client, 2, "again", "new"));

            Reply repeated = answer(node, put(client, 1, "again", "old"));

            assertThat(repeated.getWritten().getVersion())
                    .isEqualTo(first.getWritten().getVersion())
                    .isPositive();
            assertThat(read(node, "again")).isEqualTo("new");
        }
    }

    private static Request put(long client, long number, String key, String value) {
        return Request.newBuilder()
                .setWrite(Write.newBuilder()
                        .setClient(client)
                        .setNumber(number)
                        .setWaitingFrom(1)
                        .addChanges(Change.newBuilder()
                                .setKey(ByteString.copyFromUtf8(key))
                                .setValue(ByteString.copyFromUtf8(value))))
                .build();
    }

    @Test
    void aBatchIsSeenAsAWholeAndInOrder() throws Exception {
        try (KvClient client = cluster.client()) {
            client.write(new WriteBatch()
                    .put(bytes("batch/b"), bytes("2"))
                    .put(bytes("batch/a"), bytes("1"))
                    .put(bytes("batch/c"), bytes("3"))
                    .delete(bytes("batch/c")));

            assertThat(keys(client.scan(KeyRange.prefix(bytes("batch/"))))).containsExactly("batch/a", "batch/b");
            assertThat(keys(client.scanReverse(KeyRange.prefix(bytes("batch/")))))
                    .containsExactly("batch/b", "batch/a");
        }
    }

    @Test
    void aSnapshotStaysWhileOthersWrite() throws Exception {
        try (KvClient client = cluster.client(cluster.follower())) {
            client.put(bytes("snapshot/a"), bytes("1"));
            try (Snapshot snapshot = client.snapshot()) {
                client.put(bytes("snapshot/a"), bytes("2"));
                client.put(bytes("snapshot/b"), bytes("2"));

                assertThat(snapshot.get(bytes("snapshot/a"))).isEqualTo(bytes("1"));
                assertThat(keys(snapshot.scan(KeyRange.prefix(bytes("snapshot/")))))
                        .containsExactly("snapshot/a");
            }
        }
    }

    @Test
    void whatIsOverALimitIsRefused() throws Exception {
        try (KvClient client = cluster.client()) {
            assertThatThrownBy(() -> client.put(new byte[ClusterLimits.MAX_KEY_BYTES + 1], bytes("1")))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("8192");
            assertThatThrownBy(() -> client.put(bytes("a"), new byte[ClusterLimits.MAX_VALUE_BYTES + 1]))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("1048576");
        }
    }

    /**
     * Uses the default election timeout. On a busy machine leadership may change at any time, so one attempt without a
     * change is enough.
     */
    @Test
    @LongTest
    void theLeaderSendsTheLargestValueAndStays(@TempDir Path directory) throws Exception {
        try (TestCluster own = TestCluster.started(3, directory);
                KvClient client = own.client()) {
            boolean stays = false;
            for (int i = 0; i < 10 && !stays; i++) {
                String leader = own.leader();
                client.put(bytes("largest"), new byte[ClusterLimits.MAX_VALUE_BYTES]);
                assertThat(client.get(bytes("largest"))).hasSize(ClusterLimits.MAX_VALUE_BYTES);
                stays = own.leader().equals(leader);
            }
            assertThat(stays).isTrue();
        }
    }

    @Test
    void aNodeThatRunsIsNotStartedTwice() {
        assertThatThrownBy(() -> ClusterNode.start(cluster.directoryOf("n1"), TestCluster.options()))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("is already running");
    }

    @Test
    void aCallForAnotherNodeIsRefusedByName() throws IOException {
        Member other = Member.newBuilder()
                .setId("n9-000009")
                .setAddress(cluster.address("n1"))
                .build();

        try (NodeClient client = new NodeClient(other, new Contacts())) {
            assertThatThrownBy(client::members)
                    .hasMessageContaining("node " + cluster.node("n1").status().getNode())
                    .hasMessageContaining("is at this address, and not n9-000009");
        }
    }

    @Test
    void aDirectoryWithANodeBeginsNoOtherCluster() throws IOException {
        assertThatThrownBy(() -> ClusterNode.create(
                        cluster.directoryOf("n1"),
                        UUID.randomUUID(),
                        UUID.randomUUID(),
                        TestCluster.newMember("n1"),
                        List.of(),
                        RealDisk.instance()))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("a node already exists");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static List<String> keys(Cursor cursor) throws IOException {
        List<String> keys = new ArrayList<>();
        try (cursor) {
            while (cursor.next()) {
                keys.add(new String(cursor.key(), UTF_8));
            }
        }
        return keys;
    }
}
