package kvstore.simple.server;

import com.google.protobuf.ByteString;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import kvstore.net.v1.Change;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Found;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Replies;
import kvstore.net.v1.Request;
import kvstore.net.v1.Requests;
import kvstore.net.v1.StoreGrpc;
import kvstore.net.v1.Write;
import kvstore.net.v1.Written;

/** Serves the gets, puts and deletes of {@code store.proto} by translating them to commands. */
final class GrpcService extends StoreGrpc.StoreImplBase {

    private final Handler handler;

    GrpcService(Handler handler) {
        this.handler = handler;
    }

    io.grpc.Server start(int port) throws IOException {
        return NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .permitKeepAliveTime(1, TimeUnit.SECONDS) // KvClient pings to detect a dead server
                .permitKeepAliveWithoutCalls(true)
                .addService(this)
                .build()
                .start();
    }

    /** A unary call: one request, one response. */
    @Override
    public void hello(HelloRequest request, StreamObserver<HelloReply> responses) {
        responses.onNext(HelloReply.newBuilder()
                .setEngine("simple")
                .setMaxValueBytes(Command.MAX_WORD_BYTES)
                .build());
        responses.onCompleted();
    }

    /** A bidirectional stream: gRPC passes each message of the client to the returned observer. */
    @Override
    public StreamObserver<Requests> exchange(StreamObserver<Replies> responses) {
        return new Exchange((ServerCallStreamObserver<Replies>) responses, this::executeAll);
    }

    /** Returns one reply for each request, with the request's ID. A failed request does not affect the others. */
    Replies executeAll(Requests requests) {
        // exercise week4/simple-grpc
        Replies.Builder replies = Replies.newBuilder();
        for (Request request : requests.getRequestsList()) {
            var reply = replies.addRepliesBuilder().setId(request.getId());
            try {
                if (request.hasGet()) {
                    reply.setFound(get(request.getGet().getKey()));
                } else {
                    reply.setWritten(write(onlyChange(request)));
                }
            } catch (IllegalArgumentException | IOException e) {
                reply.setFailure(failure(e));
            }
        }
        return replies.build();
        // exercise ends
    }

    /** Executes {@code GET}. The result has no value if the key is absent. */
    private Found get(ByteString key) throws IOException {
        // exercise week4/simple-grpc
        Reply reply = handler.handle(Command.of("GET", key.toByteArray()));
        byte[] value = reply.as(Reply.Bulk.class).value();
        Found.Builder found = Found.newBuilder();
        if (value != null) {
            found.setValue(ByteString.copyFrom(value));
        }
        return found.build();
        // exercise ends
    }

    /** Executes {@code SET} or {@code DEL}. */
    private Written write(Change change) throws IOException {
        // exercise week4/simple-grpc
        byte[] key = change.getKey().toByteArray();
        if (change.getKind() == Change.Kind.PUT) {
            byte[] value = change.getValue().toByteArray();
            handler.handle(Command.of("SET", key, value)).as(Reply.Status.class);
        } else {
            handler.handle(Command.of("DEL", key)).as(Reply.Int.class);
        }
        return Written.getDefaultInstance();
        // exercise ends
    }

    /** Returns the put or delete of a request. Rejects batches, conditions, TTLs and all other operations. */
    private static Change onlyChange(Request request) {
        Write write = request.getWrite();
        if (write.getChangesCount() == 1 && write.getConditionsCount() == 0) {
            Change change = write.getChanges(0);
            boolean expires = change.getTtlMillis() != 0 || change.getDeadlineMillis() != 0;
            if (!expires && (change.getKind() == Change.Kind.PUT || change.getKind() == Change.Kind.DELETE)) {
                return change;
            }
        }
        throw new IllegalArgumentException("the simple server supports only get, put and delete of one key");
    }

    private static Failure failure(Exception cause) {
        return Failure.newBuilder()
                .setReason(cause instanceof IOException ? Failure.Reason.FAILED : Failure.Reason.INVALID)
                .setMessage(String.valueOf(cause.getMessage()))
                .build();
    }
}
