package kvstore.simple.server;

import static java.util.Objects.requireNonNull;
import static kvstore.simple.check.Fixtures.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.util.List;
import org.junit.jupiter.api.Test;

class SimpleDecodeTest {
    private static final String SET = "*3\r\n$3\r\nSET\r\n$4\r\na\r\n\377\r\n$0\r\n\r\n";
    private static final byte[][] WORDS = {bytes("SET"), {'a', '\r', '\n', -1}, {}};

    @Test
    void pipelinedCommandsAreReadOneAtATime() throws IOException {
        InputStream in = Wire.input(SET + Wire.PING);

        assertThat(requireNonNull(Resp.readCommand(in)).words()).containsExactly(WORDS);
        assertThat(Resp.readCommand(in)).hasToString("PING");
        assertThat(Resp.readCommand(in)).isNull();
    }

    @Test
    void commandMayArriveInPieces() throws IOException {
        for (int pieceBytes = 1; pieceBytes <= 4; pieceBytes++) {
            assertThat(requireNonNull(Resp.readCommand(Wire.input(SET, pieceBytes)))
                            .words())
                    .containsExactly(WORDS);
        }
    }

    @Test
    void truncatedCommandIsNeverReturned() {
        for (int length = 1; length < SET.length(); length++) {
            InputStream in = Wire.input(SET.substring(0, length));
            assertThatThrownBy(() -> Resp.readCommand(in)).isInstanceOf(EOFException.class);
        }
    }

    @Test
    void malformedCommandIsRejected() {
        assertRejected("+1\r\n", "*0\r\n", "*x\r\n", "*1\r\n:1\r\n", "*1\r\n$-1\r\n", "*1\r\n$1\r\nabc");
    }

    @Test
    void oversizedCommandIsRejectedBeforeItArrives() {
        assertRejected("*17\r\n", "*1\r\n$65537\r\n", "*1\r\n$4294967297\r\n", "*" + "0".repeat(2000));
    }

    @Test
    void everyTypeOfReplyIsRead() throws IOException {
        InputStream in = Wire.input("+OK\r\n-ERR no\r\n:-5000000000\r\n$-1\r\n$0\r\n\r\n*0\r\n" + SET, 2);

        assertThat(Resp.readReply(in)).isEqualTo(Reply.ok());
        assertThat(Resp.readReply(in)).isEqualTo(new Reply.Failure("ERR no"));
        assertThat(Resp.readReply(in)).isEqualTo(new Reply.Int(-5_000_000_000L));
        assertThat(Resp.readReply(in)).isEqualTo(Reply.nil());
        assertThat(Resp.readReply(in)).isEqualTo(new Reply.Bulk(new byte[0]));
        assertThat(Resp.readReply(in)).isEqualTo(new Reply.Array(List.of()));
        assertThat(Resp.readReply(in)).isEqualTo(new Reply.Array(List.of(WORDS)));
    }

    @Test
    void onlyMalformedOrOversizedRepliesAreRejected() throws IOException {
        assertThat(Resp.readReply(Wire.input("*200\r\n" + "$0\r\n\r\n".repeat(200))))
                .isInstanceOf(Reply.Array.class);
        for (String text : List.of("?\r\n", "*201\r\n", "$65537\r\n", "$-2\r\n")) {
            assertThatThrownBy(() -> Resp.readReply(Wire.input(text)), "%s", text)
                    .isInstanceOf(ProtocolException.class);
        }
    }

    private static void assertRejected(String... inputs) {
        for (String text : inputs) {
            assertThatThrownBy(() -> Resp.readCommand(Wire.input(text)), "%s", text)
                    .isInstanceOf(ProtocolException.class);
        }
    }
}
