package kvstore.etcd.server;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Flags;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** One gRPC call over a plain socket. Unlike a client library, it reads and opens its window only on demand. */
final class RawGrpcCall {
    private static final int STREAM = 1;

    private final Socket socket;

    RawGrpcCall(Socket socket, MethodDescriptor<?, ?> method) throws IOException {
        this.socket = socket;
        socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        write(Http2FrameTypes.SETTINGS, 0, 0, new byte[0]);
        ByteArrayOutputStream headers = new ByteArrayOutputStream();
        addHeader(headers, ":method", "POST");
        addHeader(headers, ":scheme", "http");
        addHeader(headers, ":path", "/" + method.getFullMethodName());
        addHeader(headers, "content-type", "application/grpc");
        addHeader(headers, "te", "trailers");
        write(Http2FrameTypes.HEADERS, Http2Flags.END_HEADERS, STREAM, headers.toByteArray());
    }

    /** Encodes an HPACK literal without indexing. */
    private static void addHeader(ByteArrayOutputStream headers, String name, String value) {
        String literal = "\0" + (char) name.length() + name + (char) value.length() + value;
        headers.writeBytes(literal.getBytes(StandardCharsets.US_ASCII));
    }

    void send(Message request) throws IOException {
        write(
                Http2FrameTypes.DATA,
                Http2Flags.END_STREAM,
                STREAM,
                frame(request.getSerializedSize(), request.toByteArray()));
    }

    /** Sends only the first half of a request. */
    void sendHalfOf(int requestBytes) throws IOException {
        write(Http2FrameTypes.DATA, 0, STREAM, frame(requestBytes, new byte[requestBytes / 2]));
    }

    private static byte[] frame(int length, byte[] bytes) {
        return ByteBuffer.allocate(5 + bytes.length)
                .put((byte) 0)
                .putInt(length)
                .put(bytes)
                .array();
    }

    void openWindow(int bytes) throws IOException {
        byte[] increment = ByteBuffer.allocate(4).putInt(bytes).array();
        write(Http2FrameTypes.WINDOW_UPDATE, 0, 0, increment);
        write(Http2FrameTypes.WINDOW_UPDATE, 0, STREAM, increment);
    }

    /** Reads through the response's headers or trailers, and returns the size of the data before them. */
    int readThroughHeaders() throws IOException {
        DataInputStream input = new DataInputStream(socket.getInputStream());
        int dataBytes = 0;
        while (true) {
            int lengthAndType = input.readInt();
            int length = lengthAndType >>> 8;
            input.skipNBytes(5L + length);
            if ((byte) lengthAndType == Http2FrameTypes.HEADERS) {
                return dataBytes;
            }
            dataBytes += (byte) lengthAndType == Http2FrameTypes.DATA ? length : 0;
        }
    }

    private void write(byte type, int flags, int stream, byte[] payload) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(9 + payload.length);
        frame.putInt((payload.length << 8) | type)
                .put((byte) flags)
                .putInt(stream)
                .put(payload);
        socket.getOutputStream().write(frame.array());
    }
}
