package kvstore.cluster.scatter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.net.KvServer;
import kvstore.net.StoreConnection;
import kvstore.net.StoreService;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Remote shards that answer a scan only after all have received the request, so sequential requests would block
 * forever.
 */
@Timeout(300)
class CompositeSnapshotTest {
    private static final int GROUPS = 4;

    private final CountDownLatch unasked = new CountDownLatch(GROUPS);

    /** The number of open snapshots and cursors on all nodes. */
    private final AtomicInteger open = new AtomicInteger();

    private final Map<String, CompletableFuture<Snapshot>> parts = new HashMap<>();
    private final Deque<Closeable> nodes = new ArrayDeque<>();

    @BeforeEach
    void start() throws IOException {
        for (int i = 0; i < GROUPS; i++) {
            KvServer node = KvServer.start(new Node("key" + i), "127.0.0.1", 0);
            nodes.push(node);
            StoreConnection connection = StoreConnection.open(node.address());
            nodes.push(connection);
            parts.put("group" + i, connection.snapshot("group" + i, false));
        }
    }

    @AfterEach
    void stop() throws IOException {
        for (Closeable node : nodes) {
            node.close();
        }
    }

    @Test
    void allGroupsAreScannedAtTheSameTime() throws IOException {
        List<String> keys = new ArrayList<>();
        try (Snapshot all = snapshot();
                Cursor cursor = all.scan(KeyRange.all())) {
            while (cursor.next()) {
                keys.add(new String(cursor.key(), UTF_8));
            }
        }

        assertThat(keys).containsExactly("key0", "key1", "key2", "key3");
    }

    @Test
    @LongTest
    void aScanThatEndsEarlyLeavesNothingOpen() throws Exception {
        try (Snapshot all = snapshot();
                Cursor cursor = all.scan(KeyRange.all())) {
            assertThat(cursor.next()).isTrue();
            assertThat(open).hasValueGreaterThan(0);
        }

        Eventually.isTrue(() -> open.get() == 0);
    }

    private Snapshot snapshot() {
        return CompositeSnapshot.of(new SlotMap(List.of()), parts).join();
    }

    /** A node with one shard that holds one key. */
    private final class Node implements StoreService {
        private final String key;

        private Node(String key) {
            this.key = key;
        }

        @Override
        public CompletableFuture<HelloReply> hello(HelloRequest request) {
            return CompletableFuture.completedFuture(HelloReply.getDefaultInstance());
        }

        @Override
        public void ask(List<Request> requests, Consumer<Reply> answer) {
            throw new AssertionError("only scans are expected: " + requests);
        }

        @Override
        public CompletableFuture<Snapshot> snapshot(boolean forwarded) {
            return CompletableFuture.failedFuture(new AssertionError("a node is asked for one group alone"));
        }

        @Override
        public CompletableFuture<Snapshot> snapshotOf(String group, boolean forwarded) {
            open.incrementAndGet();
            return CompletableFuture.completedFuture(new OneEntry(key));
        }
    }

    private final class OneEntry implements Snapshot {
        private final byte[] key;

        private OneEntry(String key) {
            this.key = key.getBytes(UTF_8);
        }

        @Override
        public byte[] get(byte[] wanted) {
            return key;
        }

        @Override
        public Cursor scan(KeyRange range) throws IOException {
            unasked.countDown();
            try {
                unasked.await();
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
            open.incrementAndGet();
            return new OneStep(key);
        }

        @Override
        public Cursor scanReverse(KeyRange range) throws IOException {
            return scan(range);
        }

        @Override
        public void close() {
            open.decrementAndGet();
        }
    }

    private final class OneStep implements Cursor {
        private final byte[] key;
        private boolean moved;

        private OneStep(byte[] key) {
            this.key = key;
        }

        @Override
        public boolean next() {
            boolean first = !moved;
            moved = true;
            return first;
        }

        @Override
        public byte[] key() {
            return key;
        }

        @Override
        public byte[] value() {
            return key;
        }

        @Override
        public void close() {
            open.decrementAndGet();
        }
    }
}
