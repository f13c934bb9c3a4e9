package kvstore.net.listen;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.buffer.UnpooledByteBufAllocator;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kvstore.net.Protection;
import kvstore.net.link.Authentication;
import kvstore.net.link.NetworkThread;
import kvstore.net.memory.MemoryBudget;
import kvstore.net.v1.Found;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.StoreGrpc;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;

/** A gRPC client that stops reading its socket, like a paused process. */
class FrozenClientTest {
    private static final int REPLY_BYTES = 32 << 20;

    private final UnpooledByteBufAllocator buffers = new UnpooledByteBufAllocator(false);
    private final CompletableFuture<Long> bufferedWhenFrozen = new CompletableFuture<>();
    private final CompletableFuture<Boolean> resumed = new CompletableFuture<>();

    private static final class LargeReplies extends StoreGrpc.StoreImplBase {
        @Override
        public void ask(Request request, StreamObserver<Reply> replies) {
            Found.Builder found = Found.newBuilder().setValue(ByteString.copyFrom(new byte[REPLY_BYTES]));
            replies.onNext(Reply.newBuilder().setFound(found).build());
            replies.onCompleted();
        }
    }

    @Test
    @LongTest
    void unsentReplyIsFreedAtItsDeadline() throws Exception {
        EventLoopGroup serverLoop = NetworkThread.group(1, "server");
        EventLoopGroup clientLoop = NetworkThread.group(1, "client");
        NettyServerBuilder builder = (NettyServerBuilder) Listeners.forGrpc(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                serverLoop,
                new ClientLimit(1, "gRPC"),
                Authentication.ofSingleServer(Protection.NONE),
                MemoryBudget.OF_PROCESS);
        Server server = builder.withChildOption(ChannelOption.ALLOCATOR, buffers)
                .keepAliveTime(1, TimeUnit.DAYS) // an unanswered ping would free the reply too, but much later
                .addService(new LargeReplies())
                .build()
                .start();
        ManagedChannel client = NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                .usePlaintext()
                .proxyDetector(target -> null)
                .eventLoopGroup(clientLoop)
                .channelType(NioSocketChannel.class)
                .flowControlWindow(2 * REPLY_BYTES)
                .directExecutor()
                .build();
        try {
            Eventually.isTrue(() -> client.getState(true) == ConnectivityState.READY);
            askAndFreeze(client);
            assertThat(bufferedWhenFrozen.get(1, TimeUnit.MINUTES)).isGreaterThan(REPLY_BYTES / 2);

            Eventually.isTrue(() -> buffers.metric().usedHeapMemory() < REPLY_BYTES / 8);
        } finally {
            resumed.complete(true);
            client.shutdownNow().awaitTermination(1, TimeUnit.MINUTES);
            server.shutdownNow().awaitTermination();
            clientLoop.shutdownGracefully(0, 1, TimeUnit.SECONDS).get();
            serverLoop.shutdownGracefully(0, 1, TimeUnit.SECONDS).get();
        }
    }

    private void askAndFreeze(ManagedChannel client) {
        ClientCall<Request, Reply> call =
                client.newCall(StoreGrpc.getAskMethod(), CallOptions.DEFAULT.withDeadlineAfter(5, TimeUnit.SECONDS));
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onHeaders(Metadata headers) {
                        bufferedWhenFrozen.complete(buffers.metric().usedHeapMemory());
                        resumed.join();
                    }
                },
                new Metadata());
        call.sendMessage(Request.getDefaultInstance());
        call.halfClose();
    }
}
