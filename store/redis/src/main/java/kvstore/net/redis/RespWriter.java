package kvstore.net.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteOutput;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/**
 * Serializes replies. RESP2 has five types: simple strings, errors, integers, length-prefixed bulk strings, and arrays.
 * RESP3 adds maps, sets, verbatim strings and a dedicated null, which are written as arrays and bulk strings for RESP2
 * clients. Connections start with RESP2.
 */
final class RespWriter {
    private static final int END = '\r' << 8 | '\n';

    private ByteBuf out = Unpooled.EMPTY_BUFFER;
    private final ByteOutput arrays = new Arrays();
    private boolean resp3;

    /** Sets the buffer to which output is appended. */
    void to(ByteBuf buffer) {
        out = buffer;
    }

    /** Sets the protocol version, 2 or 3, for subsequent replies. */
    void speak(int version) {
        resp3 = version == 3;
    }

    int version() {
        return resp3 ? 3 : 2;
    }

    void simple(String text) {
        line('+', text);
    }

    /**
     * Writes an error.
     *
     * @param text starts with an uppercase code such as ERR, and has no line breaks. Each character is written as one
     *     byte, so the text can quote a client's bytes
     */
    void error(String text) {
        line('-', text);
    }

    void integer(long value) {
        number(':', value);
    }

    void bulk(ByteString bytes) {
        number('$', bytes.size());
        out.ensureWritable(bytes.size() + 2);
        try {
            UnsafeByteOperations.unsafeWriteTo(bytes, arrays);
        } catch (IOException e) {
            throw new UncheckedIOException("writing to an in-memory buffer failed", e);
        }
        out.writeShort(END);
    }

    void bulk(String text) {
        bulk(ByteString.copyFromUtf8(text));
    }

    /** Writes human-readable text, such as the output of INFO. */
    void verbatim(String text) {
        if (resp3) {
            byte[] bytes = text.getBytes(UTF_8);
            number('=', bytes.length + 4L);
            out.writeBytes("txt:".getBytes(UTF_8)).writeBytes(bytes).writeShort(END);
        } else {
            bulk(text);
        }
    }

    void nothing() {
        nothing("$-1\r\n");
    }

    /** Writes a null array. */
    void noArray() {
        nothing("*-1\r\n");
    }

    private void nothing(String inResp2) {
        out.writeCharSequence(resp3 ? "_\r\n" : inResp2, ISO_8859_1);
    }

    /** Writes an array header. The given number of values must follow. */
    void array(int values) {
        number('*', values);
    }

    /** Writes a set header. The given number of distinct values must follow. */
    void set(int values) {
        number(resp3 ? '~' : '*', values);
    }

    /** Writes a map header. Keys and values must follow alternately. */
    void map(int pairs) {
        number(resp3 ? '%' : '*', resp3 ? pairs : 2L * pairs);
    }

    private void line(char type, String text) {
        out.writeByte(type);
        out.writeCharSequence(text, ISO_8859_1);
        out.writeShort(END);
    }

    /** Writes a number, with a fast path for small ones: most numbers are value lengths. */
    private void number(char type, long value) {
        out.writeByte(type);
        if (value >= 0 && value < 10) {
            out.writeByte('0' + (int) value);
        } else if (value >= 0 && value < 1000) {
            if (value >= 100) {
                out.writeByte('0' + (int) value / 100);
            }
            out.writeByte('0' + (int) value / 10 % 10);
            out.writeByte('0' + (int) value % 10);
        } else {
            out.writeCharSequence(Long.toString(value), ISO_8859_1);
        }
        out.writeShort(END);
    }

    /** Writes the bytes of a {@link ByteString} to the buffer without an intermediate copy. */
    private final class Arrays extends ByteOutput {
        @Override
        public void write(byte value) {
            out.writeByte(value);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            out.writeBytes(bytes, offset, length);
        }

        @Override
        public void writeLazy(byte[] bytes, int offset, int length) {
            out.writeBytes(bytes, offset, length);
        }

        @Override
        public void write(ByteBuffer bytes) {
            out.writeBytes(bytes);
        }

        @Override
        public void writeLazy(ByteBuffer bytes) {
            out.writeBytes(bytes);
        }
    }
}
