package kvstore.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import kvstore.Snapshot;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Get;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.WatchReply;
import kvstore.net.v1.WatchRequest;
import kvstore.ports.TcpProxy;
import kvstore.repeat.GateTest;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Node-to-node RPCs: the snapshot of one shard, and a forwarded watch. */
@Timeout(300)
class BetweenNodesTest {
    @SuppressWarnings("NullAway.Init")
    private ServedMap served;

    @BeforeEach
    void serve() throws IOException {
        served = new ServedMap();
        served.store.put(bytes("k"), bytes("v"));
    }

    @AfterEach
    void close() throws IOException {
        served.close();
    }

    @Test
    void aSnapshotCanBeOfOneGroup() throws IOException {
        try (KvServer node = KvServer.start(new Node(served.service), "127.0.0.1", 0);
                StoreConnection connection = StoreConnection.open(node.address());
                Snapshot snapshot = connection.snapshot("g1", false).join()) {
            assertThat(snapshot.get(bytes("k"))).isEqualTo(bytes("v"));
            assertThatThrownBy(() -> connection.snapshot("g2", false).join()).hasMessageContaining("no group g2");
        }
    }

    @Test
    void aServerWithoutGroupsRefusesASnapshotOfOne() throws IOException {
        try (StoreConnection connection = StoreConnection.open(served.server.address())) {
            assertThatThrownBy(() -> connection.snapshot("g1", false).join())
                    .hasCauseInstanceOf(UnsupportedOperationException.class)
                    .hasMessageContaining("not sharded");
        }
    }

    @Test
    @GateTest
    void aWatchIsHandedOnAsFastAsItsReceiverTakesIt() throws Exception {
        try (KvServer node = KvServer.start(new Node(served.service), "127.0.0.1", 0);
                StoreConnection connection = StoreConnection.open(node.address())) {
            Receiver receiver = new Receiver(3);
            WatchReceiver.Source source = connection.watch(WatchRequest.getDefaultInstance(), receiver);
            Eventually.isTrue(() -> receiver.taken.get() == 3);

            receiver.most = 1_000;
            source.proceed();

            Eventually.isTrue(() -> receiver.taken.get() == 1_000);
            assertThat(receiver.sentTooMuch).isFalse();
            source.close();
        }
    }

    @Test
    @LongTest
    void aWatchFailsWithItsConnection() throws IOException {
        try (KvServer node = KvServer.start(new Node(served.service), "127.0.0.1", 0);
                TcpProxy proxy = TcpProxy.to(node.port());
                StoreConnection connection = StoreConnection.open(proxy.address())) {
            Receiver receiver = new Receiver(Integer.MAX_VALUE);
            WatchReceiver.Source source = connection.watch(WatchRequest.getDefaultInstance(), receiver);
            receiver.first.join();

            proxy.cut();

            assertThat(receiver.failure.join().getReason()).isEqualTo(Reason.UNAVAILABLE);
            source.close();
        }
    }

    @Test
    @GateTest
    void connectionOutlivesTheClientThatOpenedIt() throws Exception {
        Context.CancellableContext client = Context.current().withCancellation();
        try (StoreConnection connection = client.call(() -> StoreConnection.open(served.server.address()))) {
            Request get = Request.newBuilder()
                    .setGet(Get.newBuilder().setKey(ByteString.copyFromUtf8("k")))
                    .build();
            assertThat(connection.ask(get).join().hasFound()).isTrue();

            client.cancel(null);

            assertThat(connection.ask(get).join().hasFound()).isTrue();
        }
    }

    /** A node with one shard that streams changes endlessly. */
    private record Node(StoreService store) implements StoreService {
        @Override
        public CompletableFuture<HelloReply> hello(HelloRequest request) {
            return store.hello(request);
        }

        @Override
        public void ask(List<Request> requests, Consumer<Reply> answer) {
            store.ask(requests, answer);
        }

        @Override
        public CompletableFuture<Snapshot> snapshot(boolean forwarded) {
            return CompletableFuture.failedFuture(new IllegalStateException("a snapshot of everything"));
        }

        @Override
        public CompletableFuture<Snapshot> snapshotOf(String group, boolean forwarded) {
            return group.equals("g1")
                    ? store.snapshot(forwarded)
                    : CompletableFuture.failedFuture(new IllegalArgumentException("no group " + group));
        }

        @Override
        public WatchReceiver.Source watch(WatchRequest request, WatchReceiver client) {
            WatchReceiver.Source changes = new WatchReceiver.Source() {
                @Override
                public void proceed() {
                    while (client.isReady()) {
                        client.send(WatchReply.newBuilder().setReady(true).build());
                    }
                }

                @Override
                public void close() {}
            };
            changes.proceed();
            return changes;
        }
    }

    /** A client that accepts only as many messages as the test allows. */
    private static final class Receiver implements WatchReceiver {
        private final AtomicInteger taken = new AtomicInteger();
        private final CompletableFuture<Boolean> first = new CompletableFuture<>();
        private final CompletableFuture<Failure> failure = new CompletableFuture<>();
        private volatile int most;
        private volatile boolean sentTooMuch;

        private Receiver(int most) {
            this.most = most;
        }

        @Override
        public boolean isReady() {
            return taken.get() < most;
        }

        @Override
        public void send(WatchReply reply) {
            if (!isReady()) {
                sentTooMuch = true;
            }
            taken.incrementAndGet();
            first.complete(true);
        }

        @Override
        public void fail(Failure reason) {
            failure.complete(reason);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
