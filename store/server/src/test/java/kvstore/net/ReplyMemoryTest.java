package kvstore.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import kvstore.net.memory.MemoryBudget;
import kvstore.net.v1.Found;
import kvstore.net.v1.Get;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Requests;
import kvstore.net.v1.StoreGrpc;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Response memory limits, with a small server, clients that request a hundred 1 MB responses each and read none, and
 * one client that reads.
 */
@Timeout(300)
@SuppressWarnings("NullAway.Init")
class ReplyMemoryTest {
    private static final int MEGABYTES = 20;
    private static final int GREEDY_CLIENTS = 6;
    private static final Request GET =
            Request.newBuilder().setGet(Get.getDefaultInstance()).build();
    private static final List<Request> HUNDRED_GETS = Collections.nCopies(100, GET);

    private final ScriptedService service = new ScriptedService(
            HelloReply.getDefaultInstance(),
            request ->
                    Reply.newBuilder().setFound(Found.newBuilder().setValue(ByteString.copyFrom(new byte[1 << 20]))));

    private final MemoryBudget memory = new MemoryBudget(MEGABYTES << 20);
    private final List<ManagedChannel> greedy = new ArrayList<>();
    private KvServer server;

    @BeforeEach
    void start() throws IOException {
        server = KvServer.start(service, "127.0.0.1", 0, memory);
    }

    @AfterEach
    void close() throws IOException {
        greedy.forEach(ManagedChannel::shutdownNow);
        server.close();
    }

    @Test
    void clientsWithStreamsShareIt() throws IOException {
        Requests all = Requests.newBuilder().addAllRequests(HUNDRED_GETS).build();

        askWithoutReading(StoreGrpc.getExchangeMethod(), List.of(all));

        assertOnlySomeWereDone();
        assertOthersAreAnswered();
    }

    @Test
    void clientsWithSingleCallsShareIt() throws IOException {
        askWithoutReading(StoreGrpc.getAskMethod(), HUNDRED_GETS);

        assertOnlySomeWereDone();
        assertOthersAreAnswered();
    }

    @Test
    void itIsFreeAgainWhenClientsHaveLeftAndNothingMoreIsDoneForThem() throws Exception {

        askWithoutReading(StoreGrpc.getAskMethod(), HUNDRED_GETS);
        assertThat(memory.usedBytes()).isGreaterThan(MEGABYTES << 19);

        greedy.forEach(ManagedChannel::shutdownNow);

        Eventually.isTrue(() -> memory.usedBytes() == 0);
        assertOnlySomeWereDone();
    }

    @Test
    void clientsThatDisconnectWithUnreadResponsesCauseNoWarning() throws IOException {
        askWithoutReading(StoreGrpc.getAskMethod(), HUNDRED_GETS);

        try (GrpcWarnings warnings = new GrpcWarnings()) {
            close();

            assertThat(warnings.messages).isEmpty();
        }
    }

    /** The bounds are loose because the server estimates response sizes. */
    private void assertOnlySomeWereDone() {
        assertThat(service.asked.size()).isBetween(GREEDY_CLIENTS, 2 * MEGABYTES);
    }

    private void assertOthersAreAnswered() throws IOException {
        try (KvClient polite = KvClient.connect(server.address())) {
            for (int i = 0; i < 10; i++) {
                assertThat(polite.get(new byte[1])).hasSize(1 << 20);
            }
        }
    }

    private <Q, R> void askWithoutReading(MethodDescriptor<Q, R> method, List<Q> messages) {
        for (int i = 0; i < GREEDY_CLIENTS; i++) {
            ManagedChannel client = NettyChannelBuilder.forAddress("127.0.0.1", server.port())
                    .usePlaintext()
                    .flowControlWindow(64 << 10) // Otherwise the window grows, and the client buffers the replies.
                    .build();
            greedy.add(client);
            callInVain(client); // Calls made before the connection is up start in any order.
            for (Q message : messages) {
                ClientCall<Q, R> call = client.newCall(method, CallOptions.DEFAULT);
                call.start(new ClientCall.Listener<>() {}, new Metadata());
                call.sendMessage(message);
                call.halfClose();
            }
            callInVain(client);
        }
    }

    /** Makes a failing call as a barrier: the server reads calls in order, so it has then received all earlier ones. */
    private static void callInVain(ManagedChannel client) {
        var unknown = StoreGrpc.getAskMethod().toBuilder()
                .setFullMethodName("kvstore.v1.Store/Unknown")
                .build();
        assertThatThrownBy(() -> ClientCalls.blockingUnaryCall(client, unknown, CallOptions.DEFAULT, GET))
                .hasMessageContaining("UNIMPLEMENTED");
    }
}
