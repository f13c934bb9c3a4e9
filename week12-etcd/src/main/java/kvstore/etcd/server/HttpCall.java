package kvstore.etcd.server;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonStreamParser;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufOutputStream;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultHttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.FullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaderNames;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseStatus;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpUtil;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpVersion;
import io.grpc.netty.shaded.io.netty.handler.codec.http.LastHttpContent;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Queue;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.etcd.mvcc.EtcdException;
import kvstore.net.link.GrpcHttpPort;

/**
 * Presents one HTTP request as a gRPC call, so that the JSON gateway shares every service with gRPC. The body is one
 * JSON object per request message. A streaming response is chunked, with one line {@code {"result":…}} per message.
 *
 * <p><b>Threads.</b> Confined to the connection's network thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a write fails only if the client is gone
final class HttpCall<Q, R> extends ServerCall<Q, R> {
    private static final JsonFormat.Parser PARSER = JsonFormat.parser().ignoringUnknownFields();
    private static final JsonFormat.Printer PRINTER =
            JsonFormat.printer().preservingProtoFieldNames().omittingInsignificantWhitespace();

    /** Bounds the memory of the parsed body, in which a value takes fifty times the space of its shortest text. */
    private static final int MAX_JSON_VALUES = 100_000;

    private static final int CJSON_DIGITS = 14;

    private final Channel connection;
    private final MethodDescriptor<Q, R> method;
    private final Runnable onFinished;
    private final Queue<Q> requests = new ArrayDeque<>();
    private Listener<Q> listener = new Listener<>() {};

    private int requested;
    private boolean needsHalfClose;
    private boolean hasSentHead;
    private boolean isClosed;

    /** @param onFinished runs when the response is complete, and the connection is free for the next request */
    HttpCall(Channel connection, MethodDescriptor<Q, R> method, Runnable onFinished) {
        this.connection = connection;
        this.method = method;
        this.onFinished = onFinished;
    }

    void start(ServerCallHandler<Q, R> service, Metadata headers) {
        listener = service.startCall(this, headers);
    }

    /** Parses the complete body, and delivers its messages as the service requests them. */
    void onBody(String body) {
        if (body.chars().filter(c -> c == ',' || c == '{' || c == '[').count() > MAX_JSON_VALUES) {
            throw EtcdError.TOO_LARGE.exception();
        }
        try {
            JsonStreamParser values = new JsonStreamParser(body.isBlank() ? "{}" : body);
            while (values.hasNext()) {
                requests.add(parse(values.next()));
            }
        } catch (JsonParseException | InvalidProtocolBufferException e) {
            throw new EtcdException(
                    Status.Code.INVALID_ARGUMENT,
                    "the body must be a JSON object with Base64 keys and values, such as {\"key\":\"Zm9v\"}");
        }
        needsHalfClose = true;
        deliver();
    }

    @SuppressWarnings("unchecked") // the prototype has the request's type
    private Q parse(JsonElement json) throws InvalidProtocolBufferException {
        Object prototype =
                ((MethodDescriptor.PrototypeMarshaller<Q>) method.getRequestMarshaller()).getMessagePrototype();
        Message.Builder request = ((Message) prototype).newBuilderForType();
        PARSER.merge(json.toString(), request);
        rejectRoundedRevisions(json, request.getDescriptorForType());
        return (Q) request.build();
    }

    /** Lua's cjson prints 14 digits, and a restored cluster's revisions have 16. A watch would silently skip events. */
    private static void rejectRoundedRevisions(JsonElement json, Descriptor type) {
        if (json instanceof JsonArray messages) {
            messages.forEach(message -> rejectRoundedRevisions(message, type));
        } else if (json instanceof JsonObject message) {
            for (FieldDescriptor field : type.getFields()) {
                JsonElement value = message.get(message.has(field.getName()) ? field.getName() : field.getJsonName());
                if (value != null && field.getType() == FieldDescriptor.Type.MESSAGE) {
                    rejectRoundedRevisions(value, field.getMessageType());
                } else if (value instanceof JsonPrimitive number && isRevision(field) && isRounded(number)) {
                    throw new EtcdException(
                            Status.Code.INVALID_ARGUMENT,
                            "the revision has been rounded; send all its digits, as a string: " + field.getName() + "="
                                    + number);
                }
            }
        }
    }

    private static boolean isRevision(FieldDescriptor field) {
        return field.getName().endsWith("revision") || field.getName().equals("rev");
    }

    /** Returns whether a number is too long for cjson, and has an exponent in place of its last digits. */
    private static boolean isRounded(JsonPrimitive json) {
        BigDecimal number = json.getAsBigDecimal();
        return number.scale() < 0
                && number.precision() <= CJSON_DIGITS
                && number.precision() - number.scale() > CJSON_DIGITS;
    }

    @Override
    public void request(int messages) {
        requested += messages;
        connection.eventLoop().execute(this::deliver);
    }

    private void deliver() {
        while (!isClosed && requested > 0 && !requests.isEmpty()) {
            requested--;
            listener.onMessage(requests.remove());
        }
        if (!isClosed && needsHalfClose && requests.isEmpty()) {
            needsHalfClose = false;
            listener.onHalfClose();
        }
    }

    /** Does nothing: the head is sent with the first message, so that an early error still gets its HTTP status. */
    @Override
    public void sendHeaders(Metadata headers) {}

    @Override
    public void sendMessage(R message) {
        boolean isStream = !method.getType().serverSendsOneMessage();
        ByteBuf json = connection.alloc().buffer();
        try (Writer text = new OutputStreamWriter(new ByteBufOutputStream(json), StandardCharsets.UTF_8)) {
            text.write(isStream ? "{\"result\":" : "");
            PRINTER.appendTo((Message) message, text);
            text.write(isStream ? "}\n" : "");
        } catch (IOException e) {
            json.release();
            throw new UncheckedIOException(e);
        }
        if (!isStream) {
            connection.write(response(HttpResponseStatus.OK, json));
        } else {
            if (!hasSentHead) {
                HttpResponse head = withType(new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK));
                HttpUtil.setTransferEncodingChunked(head, true);
                connection.write(head);
            }
            connection.writeAndFlush(new DefaultHttpContent(json));
        }
        hasSentHead = true;
    }

    @Override
    public void close(Status status, Metadata trailers) {
        if (isClosed) {
            return;
        }
        isClosed = true;
        Object last;
        if (!hasSentHead) {
            last = status.isOk() ? response(HttpResponseStatus.OK, Unpooled.EMPTY_BUFFER) : error(status);
        } else if (method.getType().serverSendsOneMessage()) {
            last = Unpooled.EMPTY_BUFFER;
        } else {
            if (!status.isOk()) {
                connection.write(new DefaultHttpContent(bytes(streamError(status) + "\n")));
            }
            last = LastHttpContent.EMPTY_LAST_CONTENT;
        }
        onFinished.run();
        connection.writeAndFlush(last).addListener(written -> listener.onComplete());
    }

    /** Call when the connection has closed. */
    void onDisconnected() {
        isClosed = true;
        listener.onCancel();
    }

    /** Call when the connection accepts data again. */
    void onWritable() {
        listener.onReady();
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
        return connection.isWritable();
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
