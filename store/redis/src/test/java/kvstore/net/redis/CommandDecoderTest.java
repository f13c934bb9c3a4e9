package kvstore.net.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Connection-level decoding. {@code CommandReaderTest} covers the command syntax. */
class CommandDecoderTest {
    private final EmbeddedChannel channel = new EmbeddedChannel(new CommandDecoder(1 << 20, 1 << 20));

    @Test
    void leftoverBytesAreReadWithTheNextChunk() {
        assertThat(decode("PING\r\n*2\r\n$3\r\nGET\r\n$4\r\na\r")).containsExactly(words("PING"));
        assertThat(decode("\nb\r")).isEmpty();
        assertThat(decode("\n*1\r\n$0\r\n\r\n")).containsExactly(words("GET", "a\r\nb"), words(""));
    }

    @Test
    void malformedCommandEndsDecoding() {
        List<Object> decoded = decode("PING\r\n*x\r\nPING\r\n");

        assertThat(decoded).hasSize(2).first().isEqualTo(words("PING"));
        assertThat(decoded.get(1))
                .isInstanceOf(CommandException.class)
                .hasToString("kvstore.net.redis.CommandException: ERR Protocol error: invalid multibulk length");
        assertThat(decode("PING\r\n")).isEmpty();
    }

    private List<Object> decode(String bytes) {
        channel.writeInbound(Unpooled.copiedBuffer(bytes, ISO_8859_1));
        List<Object> decoded = new ArrayList<>();
        for (Object next = channel.readInbound(); next != null; next = channel.readInbound()) {
            decoded.add(next);
        }
        return decoded;
    }

    private static List<ByteString> words(String... words) {
        List<ByteString> all = new ArrayList<>();
        for (String word : words) {
            all.add(ByteString.copyFrom(word, ISO_8859_1));
        }
        return all;
    }
}
