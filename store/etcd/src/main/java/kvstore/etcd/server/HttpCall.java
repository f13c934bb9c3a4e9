package kvstore.etcd.server;

import com.google.gson.JsonObject;
import com.google.protobuf.Message;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultHttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.FullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaderNames;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseStatus;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpUtil;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpVersion;
import io.grpc.netty.shaded.io.netty.handler.codec.http.LastHttpContent;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import kvstore.etcd.mvcc.EtcdException;
import kvstore.net.http.GrpcHttpPort;
import kvstore.net.listen.StreamMonitor;
import org.jspecify.annotations.Nullable;

/**
 * Presents one HTTP request as a gRPC call, so that the JSON gateway shares every service with gRPC. The body is one
 * JSON object per request message. A streaming response has one line {@code {"result":…}} per message.
 *
 * <p><b>Threads.</b> Confined to the connection's network thread. Only the printing of large messages runs elsewhere.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a write fails only if the client is gone
final class HttpCall<Q, R> extends ServerCall<Q, R> {
    private final Channel connection;
    private final MethodDescriptor<Q, R> method;
    private final RequestBody body;
    private final boolean supportsChunks;
    private final Dispatcher dispatcher;
    private final Runnable onFinished;
    private final Queue<Q> requests = new ArrayDeque<>();
    private final Queue<Message> unprinted = new ArrayDeque<>();
    private final Queue<ByteBuf> unwritten = new ArrayDeque<>();
    private Listener<Q> listener = new Listener<>() {};
    private Runnable onProgress = () -> {};

    private int requested;
    private boolean isHalfClosed;
    private boolean hasSentHead;
    private boolean isClosed;
    private boolean isPrinting;

    /** The status of a closed call, until all its messages have been written. */
    private @Nullable Status pendingStatus;

    /** @param onFinished runs when the response is complete, and the connection is free for the next request */
    HttpCall(
            Channel connection,
            MethodDescriptor<Q, R> method,
            RequestBody body,
            boolean supportsChunks,
            Dispatcher dispatcher,
            Runnable onFinished) {
        this.connection = connection;
        this.method = method;
        this.body = body;
        this.supportsChunks = supportsChunks;
        this.dispatcher = dispatcher;
        this.onFinished = onFinished;
    }

    void start(ServerCallHandler<Q, R> service, Metadata headers) {
        listener = service.startCall(this, headers);
    }

    /** The counterpart of {@link StreamMonitor#track}. */
    void track(Runnable onProgress) {
        this.onProgress = onProgress;
    }

    boolean isPrinting() {
        return isPrinting;
    }

    /** Receives a part of the body. Its messages are delivered as the service requests them. */
    void onContent(HttpContent content) {
        if (isClosed) {
            return;
        }
        try {
            body.append(content.content(), content instanceof LastHttpContent);
        } catch (EtcdException e) {
            close(dispatcher.report(e), new Metadata());
        }
        deliver();
    }

    boolean awaitsClient() {
        return body.awaitsClient() || (isClosed && !isPrinting);
    }

    @Override
    public void request(int messages) {
        requested += messages;
        connection.eventLoop().execute(this::deliver);
    }

    private void deliver() {
        while (!isClosed && requested > 0 && hasRequest()) {
            requested--;
            if (isStream() || CallLimits.awaitsOtherClients(method)) {
                body.charge(); // such a call could keep the turn of the input pool forever
            }
            listener.onMessage(requests.remove());
        }
        if (!isClosed && !isHalfClosed && requests.isEmpty() && body.isExhausted()) {
            isHalfClosed = true;
            listener.onHalfClose();
        }
    }

    /** Parses the next request if necessary, and fails the call if that is malformed. */
    @SuppressWarnings("unchecked") // the prototype has the request's type
    private boolean hasRequest() {
        String text = requests.isEmpty() ? body.poll() : null;
        if (text != null) {
            Object prototype =
                    ((MethodDescriptor.PrototypeMarshaller<Q>) method.getRequestMarshaller()).getMessagePrototype();
            try {
                JsonRequests.parse(text, (Message) prototype).forEach(request -> requests.add((Q) request));
            } catch (RuntimeException e) {
                close(dispatcher.report(e), new Metadata());
            }
        }
        return !requests.isEmpty();
    }

    /** Does nothing: the head is sent with the first message, so that an early error still gets its HTTP status. */
    @Override
    public void sendHeaders(Metadata headers) {}

    @Override
    public void sendMessage(R message) {
        if (isClosed) {
            return; // a malformed request has ended the stream, and the service has not been notified yet
        }
        unprinted.add((Message) message);
        if (isStream()) {
            writeSome(); // a single response waits for close, so that the client's next request cannot precede that
        }
    }

    private boolean isStream() {
        return !method.getType().serverSendsOneMessage();
    }

    @Override
    public void close(Status status, Metadata trailers) {
        if (!isClosed) {
            isClosed = true;
            pendingStatus = status;
            body.discard();
            writeSome();
        }
    }

    private boolean hasBacklog() {
        return isPrinting || !unprinted.isEmpty() || !unwritten.isEmpty();
    }

    /**
     * Prints and writes the messages in order, and then ends a closed call. It stops when the connection's small write
     * buffer is full, so other connections get their turn before {@link #onWritable} resumes it.
     */
    private void writeSome() {
        while (hasBacklog() && !isPrinting && connection.isWritable()) {
            if (unwritten.isEmpty()) {
                print(unprinted.remove());
            } else {
                connection.write(new DefaultHttpContent(unwritten.remove()));
            }
            onProgress.run();
        }
        Status status = pendingStatus;
        if (status != null && !hasBacklog()) {
            pendingStatus = null;
            writeEnd(status);
        }
        connection.flush();
    }

    private void print(Message message) {
        if (message.getSerializedSize() <= JsonOutput.CHUNK_BYTES) {
            enqueue(JsonOutput.print(message, isStream(), connection));
        } else {
            isPrinting = true;
            CompletableFuture.supplyAsync(
                            () -> JsonOutput.print(message, isStream(), connection), dispatcher.printers())
                    .whenCompleteAsync(this::onPrinted, connection.eventLoop());
        }
    }

    private void onPrinted(List<ByteBuf> json, @Nullable Throwable failure) {
        isPrinting = false;
        if (failure == null && connection.isActive()) {
            enqueue(json);
            onWritable();
        } else if (failure == null) {
            json.forEach(ByteBuf::release);
        } else if (connection.isActive()) {
            unprinted.clear();
            isClosed = true;
            pendingStatus = dispatcher.report(failure);
            writeSome();
        }
    }

    private void enqueue(List<ByteBuf> json) {
        unwritten.addAll(json);
        if (!hasSentHead) {
            hasSentHead = true;
            HttpResponse head = withType(new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK));
            if (isStream()) {
                HttpUtil.setTransferEncodingChunked(head, supportsChunks);
            } else {
                HttpUtil.setContentLength(
                        head, json.stream().mapToLong(ByteBuf::readableBytes).sum());
            }
            connection.write(head);
        }
    }

    private void writeEnd(Status status) {
        Object last = LastHttpContent.EMPTY_LAST_CONTENT;
        if (!hasSentHead) {
            last = status.isOk() ? response(HttpResponseStatus.OK, Unpooled.EMPTY_BUFFER) : error(status);
        } else if (isStream() && !status.isOk()) {
            connection.write(new DefaultHttpContent(bytes(streamError(status) + "\n")));
        }
        onFinished.run();
        connection.write(last).addListener(written -> listener.onComplete());
    }

    /** Call when the connection has closed. */
    void onDisconnected() {
        isClosed = true;
        pendingStatus = null;
        unprinted.clear();
        unwritten.forEach(ByteBuf::release);
        unwritten.clear();
        listener.onCancel();
    }

    /** Call when the connection accepts data again. */
    void onWritable() {
        writeSome();
        if (isReady()) {
            listener.onReady();
        }
    }

    static FullHttpResponse error(Status status) {
        JsonObject error = new JsonObject();
        error.addProperty("error", status.getDescription());
        error.addProperty("code", status.getCode().value());
        error.addProperty("message", status.getDescription());
        return response(httpStatus(status), bytes(error.toString()));
    }

    private static String streamError(Status status) {
        JsonObject error = new JsonObject();
        error.addProperty("grpc_code", status.getCode().value());
        error.addProperty("http_code", httpStatus(status).code());
        error.addProperty("code", status.getCode().value());
        error.addProperty("message", status.getDescription());
        JsonObject line = new JsonObject();
        line.add("error", error);
        return line.toString();
    }

    private static HttpResponseStatus httpStatus(Status status) {
        return switch (status.getCode()) {
            case INVALID_ARGUMENT, OUT_OF_RANGE, FAILED_PRECONDITION -> HttpResponseStatus.BAD_REQUEST;
            case UNAUTHENTICATED -> HttpResponseStatus.UNAUTHORIZED;
            case PERMISSION_DENIED -> HttpResponseStatus.FORBIDDEN;
            case NOT_FOUND -> HttpResponseStatus.NOT_FOUND;
            case RESOURCE_EXHAUSTED -> HttpResponseStatus.TOO_MANY_REQUESTS;
            case UNIMPLEMENTED -> HttpResponseStatus.NOT_IMPLEMENTED;
            case UNAVAILABLE -> HttpResponseStatus.SERVICE_UNAVAILABLE;
            default -> HttpResponseStatus.INTERNAL_SERVER_ERROR;
        };
    }

    static FullHttpResponse response(HttpResponseStatus status, ByteBuf json) {
        FullHttpResponse response = withType(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, json));
        HttpUtil.setContentLength(response, json.readableBytes());
        return response;
    }

    private static <T extends HttpResponse> T withType(T response) {
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, "application/json")
                .set("x-content-type-options", "nosniff");
        return response;
    }

    static ByteBuf bytes(String text) {
        return Unpooled.copiedBuffer(text, StandardCharsets.UTF_8);
    }

    @Override
    public boolean isReady() {
        return !isClosed && !hasBacklog() && connection.isWritable();
    }

    @Override
    public boolean isCancelled() {
        return !connection.isActive();
    }

    @Override
    public Attributes getAttributes() {
        return Attributes.newBuilder().set(GrpcHttpPort.CONNECTION, connection).build();
    }

    @Override
    public MethodDescriptor<Q, R> getMethodDescriptor() {
        return method;
    }
}
