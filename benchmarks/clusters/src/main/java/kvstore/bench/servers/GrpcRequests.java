package kvstore.bench.servers;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.io.Closeable;
import java.io.IOException;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kvstore.net.KvClient;
import kvstore.net.link.Failures;
import kvstore.net.v1.Change;
import kvstore.net.v1.Get;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.StoreGrpc;
import kvstore.net.v1.Write;

/**
 * Gets and puts of random keys over gRPC. Requests are either unary calls, as clients in other languages make
 * them, or share one stream, as with {@link KvClient}.
 */
final class GrpcRequests implements Closeable {
    private static final int KEYS = 100_000;
    private static final int VALUE_BYTES = 100;

    private final Random random = new Random(1);
    private final ByteString value;
    private final ManagedChannel channel;
    private final StoreGrpc.StoreStub calls;
    private final KvClient client;

    GrpcRequests(String address) throws IOException {
        byte[] bytes = new byte[VALUE_BYTES];
        random.nextBytes(bytes);
        this.value = ByteString.copyFrom(bytes);
        this.channel = NettyChannelBuilder.forTarget(address)
                .usePlaintext()
                .directExecutor()
                .build();
        this.calls = StoreGrpc.newStub(channel);
        this.client = KvClient.connect(address);
    }

    CompletableFuture<?> getByCall() {
        return call(Request.newBuilder().setGet(Get.newBuilder().setKey(key())));
    }

    CompletableFuture<?> putByCall() {
        Change put = Change.newBuilder().setKey(key()).setValue(value).build();
        return call(Request.newBuilder().setWrite(Write.newBuilder().addChanges(put)));
    }

    CompletableFuture<?> getByStream() {
        return client.getAsync(key().toByteArray());
    }

    CompletableFuture<?> putByStream() {
        return client.putAsync(key().toByteArray(), value.toByteArray());
    }

    private CompletableFuture<Reply> call(Request.Builder request) {
        CompletableFuture<Reply> answer = new CompletableFuture<>();
        calls.ask(request.build(), new StreamObserver<>() {
            @Override
            public void onNext(Reply reply) {
                if (reply.hasFailure()) {
                    answer.completeExceptionally(Failures.exception(reply.getFailure()));
                } else {
                    answer.complete(reply);
                }
            }

            @Override
            public void onError(Throwable failure) {
                answer.completeExceptionally(failure);
            }

            @Override
            public void onCompleted() {}
        });
        return answer;
    }

    private ByteString key() {
        return ByteString.copyFromUtf8("key:" + random.nextInt(KEYS));
    }

    @Override
    public void close() throws IOException {
        client.close();
        channel.shutdownNow();
        try {
            channel.awaitTermination(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
