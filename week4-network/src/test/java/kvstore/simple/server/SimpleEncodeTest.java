package kvstore.simple.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static kvstore.simple.check.Fixtures.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class SimpleEncodeTest {
    @Test
    void lineRepliesStartWithTheirType() throws IOException {
        assertThat(encoded(Reply.ok())).isEqualTo("+OK\r\n");
        assertThat(encoded(new Reply.Failure("ERR no"))).isEqualTo("-ERR no\r\n");
        assertThat(encoded(new Reply.Int(-5_000_000_000L))).isEqualTo(":-5000000000\r\n");
    }

    @Test
    void bulkKeepsItsBytes() throws IOException {
        assertThat(encoded(new Reply.Bulk(new byte[] {'\r', '\n', -1}))).isEqualTo("$3\r\n\r\n\377\r\n");
    }

    @Test
    void nilDiffersFromAnEmptyValue() throws IOException {
        assertThat(encoded(Reply.nil())).isEqualTo("$-1\r\n");
        assertThat(encoded(new Reply.Bulk(new byte[0]))).isEqualTo("$0\r\n\r\n");
    }

    @Test
    void arrayIsACountAndBulks() throws IOException {
        assertThat(encoded(new Reply.Array(List.of(bytes("a"), bytes("bc")))))
                .isEqualTo("*2\r\n$1\r\na\r\n$2\r\nbc\r\n");
        assertThat(encoded(new Reply.Array(List.of()))).isEqualTo("*0\r\n");
    }

    @Test
    void errorMessageCannotForgeASecondReply() throws IOException {
        assertThat(encoded(new Reply.Failure("ERR a\r\n+OK"))).isEqualTo("-ERR a  +OK\r\n");
    }

    private static String encoded(Reply reply) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Resp.writeReply(out, reply);
        return out.toString(ISO_8859_1);
    }
}
