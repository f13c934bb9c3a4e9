package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.net.KvClient;
import kvstore.net.StoreConnection;
import kvstore.net.store.ClearWrite;
import kvstore.net.v1.Change;
import kvstore.net.v1.Request;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The log entry of Redis' {@code FLUSHDB}. {@code AtomicFlushIT} tests the command itself, in the real program. */
@Timeout(600)
@LongTest
class FlushIT {
    @TempDir
    private Path directory;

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
