package kvstore.net.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.netty.shaded.io.netty.util.concurrent.ImmediateEventExecutor;
import io.grpc.stub.ServerCallStreamObserver;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import kvstore.base.HeapGauge;
import kvstore.net.ScriptedService;
import kvstore.net.memory.Allowance;
import kvstore.net.memory.Leases;
import kvstore.net.memory.MemoryBudget;
import kvstore.net.v1.Found;
import kvstore.net.v1.Get;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.Replies;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Requests;
import kvstore.net.v1.Write;
import kvstore.repeat.Setting;
import kvstore.waiting.Eventually;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Flow control for a client that sends but does not read. The test controls when the gRPC call is ready. */
class ExchangeCallTest {
    private static final int SMALL = 10;
    private static final int LARGE = 1 << 20;
    private static final long MEMORY_BYTES = 1 << 30;

    /** The in-flight limit before the first reply. */
    private static final int INITIAL_LIMIT = new InFlightLimit(new MemoryBudget(MEMORY_BYTES)).most();

    private final Leases leases = new Leases(new MemoryBudget(MEMORY_BYTES));
    private final Connection client = new Connection();
    private final List<Long> sent = new ArrayList<>();

    @Test
    void aClientThatReadsNothingIsSoonNotReadEither() {
        int asked = sendWhileAskedFor(SMALL);

        assertThat(asked).as("requests that the server has read").isBetween(1_000, 5_000);
        assertThat(client.received).isEmpty();
    }

    @Test
    void withLargeValuesItIsSooner() {
        int asked = sendWhileAskedFor(LARGE);

        assertThat(asked)
                .as("requests of 100 that were passed to the store, though there is room for the replies to some only")
                .isLessThan(100);
    }

    @Test
    void itIsReadAgainWhenItReads() {
        sendWhileAskedFor(SMALL);
        int before = client.messagesAskedFor;

        client.take();

        assertThat(client.received.stream().mapToInt(Replies::getRepliesCount).sum())
                .as("replies that were sent")
                .isGreaterThan(1_000);
        assertThat(client.messagesAskedFor - before)
                .as("messages asked for, now that the client reads; without any, the connection stands still")
                .isEqualTo(1);
    }

    @Test
    void oneMessageIsAskedForAtATime() {
        client.take();
        ExchangeCall call = call(service(SMALL));
        assertThat(client.messagesAskedFor)
                .as("messages asked for at the start")
                .isEqualTo(1);

        call.onNext(hundredGets());

        assertThat(client.messagesAskedFor)
                .as("messages asked for behind the first; each answer makes the server look again whether it has room")
                .isEqualTo(2);
    }

    @Test
    void everyRequestIsPassedOnOnce() {
        ScriptedService service = service(LARGE);
        ExchangeCall call = call(service);
        call.onNext(hundredGets()); // exceeds the capacity

        client.take();
        call.onNext(hundredGets());

        assertThat(service.asked)
                .extracting(Request::getId)
                .as("numbers of the requests that reached the store")
                .containsExactlyInAnyOrderElementsOf(sent);
    }

    @Test
    void aClientThatSendsNothingMoreIsAskedForNothing() {
        ExchangeCall call = call(service(LARGE));
        call.onNext(hundredGets()); // exceeds the capacity
        call.onCompleted();

        client.take();

        assertThat(client.messagesAskedFor).as("messages asked for").isEqualTo(1);
        assertThat(client.received.stream().mapToInt(Replies::getRepliesCount).sum())
                .as("replies")
                .isEqualTo(100);
    }

    @Test
    void requestsOfAllMessagesShareTheLimit() {
        ScriptedService service = silentService();
        ExchangeCall call = call(service);

        call.onNext(gets(INITIAL_LIMIT - 2));
        call.onNext(gets(5));

        assertThat(service.asked.size()).as("requests in flight").isEqualTo(INITIAL_LIMIT);
    }

    @Test
    void readingStopsExactlyAtTheLimit() {
        ExchangeCall call = call(silentService());

        call.onNext(gets(INITIAL_LIMIT - 1));
        assertThat(client.messagesAskedFor)
                .as("messages requested below the limit")
                .isEqualTo(2);

        call.onNext(gets(1));
        assertThat(client.messagesAskedFor)
                .as("messages requested at the limit")
                .isEqualTo(2);
    }

    @Test
    void endedCallRequestsNoMessage() {
        ExchangeCall call = call(silentService());
        call.onError(new IOException("the connection was lost"));

        call.onNext(gets(1)); // requested before the call ended

        assertThat(client.messagesAskedFor).as("messages requested").isEqualTo(1);
    }

    @Test
    void aClientThatReadsAtRandomGetsEveryRequestPassedOnOnce() {
        Random random = new Random(Setting.seed());
        ScriptedService service = service(LARGE);
        ExchangeCall call = call(service);
        int delivered = 0;
        for (int step = 0; step < 60; step++) {
            client.reads = false;
            if (random.nextInt(3) == 0) {
                client.take();
            }
            if (delivered < client.messagesAskedFor) {
                assertThat(service.asked.size())
                        .as("requests passed on when the next message is requested")
                        .isEqualTo(sent.size());
                call.onNext(hundredGets());
                delivered++;
            }
            assertThat(client.messagesAskedFor - delivered)
                    .as("messages that are requested and have not arrived")
                    .isBetween(client.reads ? 1 : 0, 1);
        }
        client.take();

        assertThat(service.asked.stream().map(Request::getId).sorted()).isEqualTo(sent);
    }

    @Test
    void largeReplyLeavesRoomForSeveralRequestsOfAnotherNode() {
        InFlightLimit limit = new InFlightLimit(new MemoryBudget(16 << 20), true);

        limit.replied(LARGE);

        assertThat(limit.most()).isEqualTo(8);
    }

    @Test
    void idleCallKeepsNoRequest() throws Exception {
        ScriptedService service = service(SMALL);
        ExchangeCall call = call(service);
        client.take();

        call.onNext(gets(1));
        WeakReference<Request> answered =
                new WeakReference<>(service.asked.iterator().next());
        service.asked.clear();

        Eventually.isTrue(() -> {
            System.gc();
            return answered.refersTo(null);
        });
        call.onCompleted(); // keeps the call reachable until now
    }

    /** A node forwards an etcd command as a write, and gets its result as a value. */
    @Test
    void resultOfAWriteIsSentEvenIfTheBudgetIsFull() {
        ExchangeCall call = call(service(LARGE));
        client.take();
        leases.forWork().hold(MEMORY_BYTES);

        call.onNext(Requests.newBuilder()
                .addRequests(Request.newBuilder().setWrite(Write.getDefaultInstance()))
                .build());

        assertThat(client.received).hasSize(1);
    }

    /** Sends batches of 100 gets while the server reads them, and returns how many reached the store. */
    private int sendWhileAskedFor(int valueBytes) {
        ScriptedService service = service(valueBytes);
        ExchangeCall call = call(service);
        for (int messages = 0; messages < client.messagesAskedFor; messages++) {
            assertThat(messages)
                    .as("messages that were read of a client that takes no reply: it could fill the server's memory")
                    .isLessThan(100);
            call.onNext(hundredGets());
        }
        return service.asked.size();
    }

    private ExchangeCall call(ScriptedService service) {
        OpenSnapshots snapshots = new OpenSnapshots(
                Duration.ofSeconds(30),
                System::nanoTime,
                new ReaderBudget(Long.MAX_VALUE, new Allowance(0), new HeapGauge(), Runnable::run, System::nanoTime));
        ExchangeCall call = new ExchangeCall(
                new SnapshotRequests(service, snapshots, Runnable::run),
                client,
                ImmediateEventExecutor.INSTANCE,
                new StreamMemory(leases, false, Runnable::run, suspends -> {}, () -> {}),
                ended -> {});
        call.start();
        return call;
    }

    private static ScriptedService service(int valueBytes) {
        Reply.Builder value =
                Reply.newBuilder().setFound(Found.newBuilder().setValue(ByteString.copyFrom(new byte[valueBytes])));
        return new ScriptedService(HelloReply.getDefaultInstance(), request -> value);
    }

    /** Returns a service that never replies, so the in-flight limit stays constant. */
    private static ScriptedService silentService() {
        return new ScriptedService(HelloReply.getDefaultInstance(), request -> null);
    }

    private Requests hundredGets() {
        return gets(100);
    }

    private Requests gets(int count) {
        Requests.Builder message = Requests.newBuilder();
        for (int i = 0; i < count; i++) {
            sent.add(sent.size() + 1L);
            message.addRequests(Request.newBuilder().setId(sent.size()).setGet(Get.getDefaultInstance()));
        }
        return message.build();
    }

    /** gRPC's side of the call. */
    private static final class Connection extends ServerCallStreamObserver<Replies> {
        private final List<Replies> received = new ArrayList<>();
        private int messagesAskedFor;
        private boolean reads;
        private @Nullable Runnable onReady;

        void take() {
            reads = true;
            if (onReady != null) {
                onReady.run();
            }
        }

        @Override
        public boolean isReady() {
            return reads;
        }

        @Override
        public void setOnReadyHandler(Runnable handler) {
            onReady = handler;
        }

        @Override
        public void request(int count) {
            messagesAskedFor += count;
        }

        @Override
        public void onNext(Replies replies) {
            received.add(replies);
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public void setOnCancelHandler(Runnable handler) {}

        @Override
        public void setCompression(String compression) {}

        @Override
        public void setMessageCompression(boolean enable) {}

        @Override
        public void disableAutoRequest() {}

        @Override
        public void disableAutoInboundFlowControl() {}

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {}
    }
}
