package kvstore.net.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.net.KvServer;
import kvstore.net.ScriptedService;
import kvstore.net.v1.Found;
import kvstore.net.v1.Get;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.StoreGrpc;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A client that makes one call per request and reads the 1 MB replies later. */
@Timeout(300)
@SuppressWarnings("NullAway.Init")
class UnaryCallsTest {
    private static final int CALLS = 300;

    /** An upper bound on the calls that run before the client reads; the exact number depends on flow control. */
    private static final int MAX_UNREAD = 100;

    private static final Request GET =
            Request.newBuilder().setGet(Get.getDefaultInstance()).build();

    private final ScriptedService service = new ScriptedService(
            HelloReply.getDefaultInstance(),
            request ->
                    Reply.newBuilder().setFound(Found.newBuilder().setValue(ByteString.copyFrom(new byte[1 << 20]))));

    private final AtomicInteger replies = new AtomicInteger();
    private final List<ClientCall<Request, Reply>> calls = new ArrayList<>();
    private KvServer server;
    private ManagedChannel client;

    @BeforeEach
    void callWithoutReading() throws IOException {
        server = KvServer.start(service, "127.0.0.1", 0);
        client = connect();
        callInVain(); // Calls made before the connection is up start in any order.
        for (int i = 0; i < CALLS; i++) {
            ClientCall<Request, Reply> call = client.newCall(StoreGrpc.getAskMethod(), CallOptions.DEFAULT);
            call.start(
                    new ClientCall.Listener<>() {
                        @Override
                        public void onClose(Status status, Metadata trailers) {
                            replies.addAndGet(status.isOk() ? 1 : 0);
                        }
                    },
                    new Metadata());
            call.sendMessage(GET);
            call.halfClose();
            calls.add(call);
        }
        callInVain();
    }

    @AfterEach
    void close() throws IOException {
        client.shutdownNow();
        server.close();
    }

    private ManagedChannel connect() {
        return NettyChannelBuilder.forAddress("127.0.0.1", server.port())
                .usePlaintext()
                .maxInboundMessageSize(2 << 20)
                .build();
    }

    /**
     * Makes a failing call as a barrier: the server reads calls in order, so it has then received all earlier ones. The
     * server rejects the unknown method without reading a request, for which it would have no capacity.
     */
    private void callInVain() {
        var unknown = StoreGrpc.getAskMethod().toBuilder()
                .setFullMethodName("kvstore.v1.Store/Unknown")
                .build();
        assertThatThrownBy(() -> ClientCalls.blockingUnaryCall(client, unknown, CallOptions.DEFAULT, GET))
                .hasMessageContaining("UNIMPLEMENTED");
    }

    @Test
    void onlySomeAreDoneForAClientThatReadsNothing() {
        assertThat(service.asked).hasSizeBetween(1, MAX_UNREAD);

        ManagedChannel other = connect();
        try {
            assertThat(StoreGrpc.newBlockingStub(other).ask(GET).hasFound()).isTrue();
        } finally {
            other.shutdownNow();
        }
    }

    @Test
    @LongTest
    void theOthersAreDoneWhenItReads() throws Exception {
        calls.forEach(call -> call.request(2));

        Eventually.isTrue(() -> replies.get() == CALLS);
        assertThat(service.asked).hasSize(CALLS);
    }

    @Test
    @LongTest
    void callCancelledWhileQueuedDoesNotRun() throws Exception {
        calls.subList(MAX_UNREAD, CALLS - 1).forEach(call -> call.cancel("the user has left", null));
        callInVain();

        calls.forEach(call -> call.request(2));

        Eventually.isTrue(() -> replies.get() == MAX_UNREAD + 1);
        assertThat(service.asked).hasSize(MAX_UNREAD + 1);
    }
}
