package kvstore.etcd.server;

import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Prints a message as JSON into small buffers, so that a large response is encrypted and written in short steps. */
final class JsonOutput extends OutputStream {
    static final int CHUNK_BYTES = 64 << 10;

    private static final JsonFormat.Printer PRINTER =
            JsonFormat.printer().preservingProtoFieldNames().omittingInsignificantWhitespace();

    private final Channel connection;
    private final Deque<ByteBuf> chunks = new ArrayDeque<>();

    private JsonOutput(Channel connection) {
        this.connection = connection;
    }

    /**
     * Returns the buffers, which the caller must release.
     *
     * @throws UncheckedIOException if the connection closes meanwhile
     */
    static List<ByteBuf> print(Message message, boolean isStream, Channel connection) {
        JsonOutput output = new JsonOutput(connection);
        try {
            try (Writer text = new OutputStreamWriter(output, StandardCharsets.UTF_8)) {
                text.write(isStream ? "{\"result\":" : "");
                PRINTER.appendTo(message, text);
                text.write(isStream ? "}\n" : "");
            }
            return output.chunks.stream().map(ByteBuf::retain).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            output.chunks.forEach(ByteBuf::release);
        }
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        if (chunks.isEmpty()) {
            chunks.add(connection.alloc().buffer(length));
        } else if (chunks.getLast().readableBytes() + length > CHUNK_BYTES) {
            if (!connection.isActive()) {
                throw new ClosedChannelException();
            }
            chunks.add(connection.alloc().buffer(CHUNK_BYTES));
        }
        chunks.getLast().writeBytes(bytes, offset, length);
    }
}
