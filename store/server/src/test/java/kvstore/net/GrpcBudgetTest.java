package kvstore.net;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.net.link.LimitLog;
import kvstore.net.memory.Lease;
import kvstore.net.memory.Leases;
import kvstore.net.memory.MemoryBudget;
import kvstore.net.v1.Change;
import kvstore.net.v1.Get;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.StoreGrpc;
import kvstore.net.v1.Write;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Requests of the native protocol wait for the memory budget, unless they could never fit. */
@Timeout(300)
class GrpcBudgetTest {
    private static final int LIMIT = 4 << 20;
    private static final byte[] KEY = {1};
    private static final byte[] LARGE = new byte[LIMIT / 4];

    /** The budget starts its timer for the first request that waits. */
    private final CountDownLatch requestWaits = new CountDownLatch(1);

    private final MemoryBudget budget =
            new MemoryBudget(LIMIT, tick -> requestWaits.countDown(), new LimitLog(warning -> {}));
    private final Lease others = new Leases(budget).forWork();
    private final ServedMap served = new ServedMap();
    private final KvServer server = KvServer.start(served.service, "127.0.0.1", 0, budget);
    private final KvClient client = KvClient.connect(server.address());

    GrpcBudgetTest() throws IOException {}

    @AfterEach
    void everythingIsReleased() throws Exception {
        try (served;
                server) {
            client.close();
            Eventually.isTrue(() -> budget.usedBytes() == 0);
        }
    }

    @Test
    void getWhoseValueDoesNotFitRunsAgainLater() throws Exception {
        served.store.put(KEY, LARGE);
        others.hold(LIMIT);

        var value = client.getAsync(KEY);
        releaseOnceARequestWaits();

        assertThat(value.get()).isEqualTo(LARGE);
    }

    @Test
    void writeWaitsForTheMemoryOfItsCopies() throws Exception {
        others.hold(LIMIT - LARGE.length);

        var written = client.putAsync(KEY, LARGE);
        releaseOnceARequestWaits();

        written.get();
        assertThat(served.store.get(KEY)).isEqualTo(LARGE);
    }

    @Test
    void refusedWriteWaitsForTheMemoryOfTheCurrentValue() throws Exception {
        served.store.put(KEY, LARGE);
        others.hold(LIMIT);

        var result = client.updateAsync(new Update().ifAbsent(KEY).put(KEY, new byte[1]));
        releaseOnceARequestWaits();

        assertThat(result.get().refusedCondition()).isEqualTo(1);
        assertThat(requireNonNull(result.get().current()).value()).isEqualTo(LARGE);
    }

    @Test
    void refusedWriteIsSentAgainIfItsKeyChangesWhileTheReplyWaits() throws Exception {
        served.store.put(KEY, LARGE);
        others.hold(LIMIT);

        var result = client.updateAsync(new Update().ifAbsent(KEY).put(KEY, new byte[1]));
        requestWaits.await();
        try (KvClient other = KvClient.connect(server.address())) {
            other.delete(KEY);
        }
        others.close();

        assertThat(result.get().isDone()).isTrue();
        assertThat(served.store.get(KEY)).hasSize(1);
    }

    @Test
    void scanWaitsForAnEntryAndSkipsNone() throws Exception {
        served.store.put(new byte[] {1}, new byte[1]);
        served.store.put(new byte[] {2}, LARGE);
        served.store.put(new byte[] {3}, new byte[3]);
        others.hold(LIMIT);

        FutureTask<List<Integer>> sizes = new FutureTask<>(() -> {
            List<Integer> found = new ArrayList<>();
            try (Cursor cursor = client.scan(KeyRange.all())) {
                while (cursor.next()) {
                    found.add(cursor.value().length);
                }
            }
            return found;
        });
        Thread.startVirtualThread(sizes);
        releaseOnceARequestWaits();

        assertThat(sizes.get()).containsExactly(1, LARGE.length, 3);
    }

    @Test
    void requestsThatCouldNeverFitAreRefused() throws IOException {
        served.store.put(KEY, new byte[2 * LIMIT]);

        assertThatThrownBy(() -> client.get(KEY)).hasMessageContaining("needs more memory than this server has");
        assertThatThrownBy(() -> client.put(KEY, new byte[LIMIT / 2])).hasMessageContaining("on this server");
    }

    @Test
    void largeMessagesOfManyClientsAllArrive() throws Exception {
        List<KvClient> clients = new ArrayList<>();
        try {
            for (int i = 0; i < 8; i++) {
                clients.add(KvClient.connect(server.address()));
            }

            var writes = IntStream.range(0, 24)
                    .mapToObj(i -> clients.get(i % 8).putAsync(new byte[] {(byte) i}, LARGE))
                    .toArray(CompletableFuture<?>[]::new);

            CompletableFuture.allOf(writes).get();
            assertThat(served.store.get(new byte[] {23})).isEqualTo(LARGE);
        } finally {
            for (KvClient each : clients) {
                each.close();
            }
        }
    }

    @Test
    void concurrentCallsSendOnlyAFirstWindowUntilTheInputPoolHasRoom() throws Exception {
        int calls = 200;
        ByteString value = ByteString.copyFrom(new byte[60_000]);
        Leases otherClients = new Leases(budget);
        for (int i = 0; i < 4; i++) {
            otherClients.forWork().hold(120 << 10); // the reserve has room for first windows, but not for the next ones
        }
        Lease input = otherClients.forInput(() -> {});
        input.hold(LIMIT);
        assertThat(input.mayReceive(() -> {})).isTrue();
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", server.port())
                .usePlaintext()
                .proxyDetector(target -> null)
                .build();
        try {
            var stub = StoreGrpc.newFutureStub(channel);
            List<Future<Reply>> replies = new ArrayList<>();

            for (int i = 0; i < calls; i++) {
                Change.Builder put = Change.newBuilder()
                        .setKey(ByteString.copyFromUtf8("k" + i))
                        .setValue(value);
                replies.add(stub.ask(Request.newBuilder()
                        .setWrite(Write.newBuilder().addChanges(put))
                        .build()));
            }
            requestWaits.await();
            Get.Builder small = Get.newBuilder().setKey(ByteString.copyFrom(KEY));
            assertThat(stub.ask(Request.newBuilder().setGet(small).build())
                            .get()
                            .hasFound())
                    .isTrue();
            assertThat(replies).filteredOn(Future::isDone).hasSizeLessThan(calls / 2);
            assertThat(budget.usedBytes() - LIMIT).isLessThan(calls * value.size() / 4);
            otherClients.close();

            for (Future<Reply> reply : replies) {
                assertThat(reply.get().hasWritten()).isTrue();
            }
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void largerBudgetHasAWiderFirstWindowBeyondWhichCallsStillWait() throws Exception {
        MemoryBudget large = new MemoryBudget(1 << 30, tick -> requestWaits.countDown(), new LimitLog(warning -> {}));
        Leases otherClients = new Leases(large);
        Lease input = otherClients.forInput(() -> {});
        input.hold(large.limit());
        assertThat(input.mayReceive(() -> {})).isTrue();
        try (KvServer wide = KvServer.start(served.service, "127.0.0.1", 0, large)) {
            ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", wide.port())
                    .usePlaintext()
                    .proxyDetector(target -> null)
                    .build();
            try {
                var stub = StoreGrpc.newFutureStub(channel);

                Future<Reply> waiting = stub.ask(put(200_000));
                requestWaits.await();

                assertThat(stub.ask(put(100_000)).get().hasWritten()).isTrue();
                assertThat(waiting).isNotDone();
                otherClients.close();
                assertThat(waiting.get().hasWritten()).isTrue();
            } finally {
                channel.shutdownNow();
            }
        }
    }

    @Test
    void compressedRequestIsRefusedBeforeItIsInflated() {
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", server.port())
                .usePlaintext()
                .proxyDetector(target -> null)
                .build();
        try {
            var stub = StoreGrpc.newBlockingStub(channel);

            assertThatThrownBy(() -> stub.withCompression("gzip").ask(put(LARGE.length)))
                    .hasMessageContainingAll("UNIMPLEMENTED", "gzip");
            assertThat(stub.ask(put(1)).hasWritten()).isTrue();
        } finally {
            channel.shutdownNow();
        }
    }

    private static Request put(int valueBytes) {
        Change.Builder put = Change.newBuilder()
                .setKey(ByteString.copyFrom(KEY))
                .setValue(ByteString.copyFrom(new byte[valueBytes]));
        return Request.newBuilder().setWrite(Write.newBuilder().addChanges(put)).build();
    }

    private void releaseOnceARequestWaits() throws Exception {
        requestWaits.await();
        others.close();
    }
}
