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
        assertEncodes(Reply.ok(), "+OK\r\n");
        assertEncodes(new Reply.Failure("ERR no"), "-ERR no\r\n");
        assertEncodes(new Reply.Int(-5_000_000_000L), ":-5000000000\r\n");
    }

    @Test
    void bulkKeepsItsBytes() throws IOException {
        assertEncodes(new Reply.Bulk(new byte[] {'\r', '\n', -1}), "$3\r\n\r\n\377\r\n");
    }

    @Test
    void lengthCountsBytesNotCharacters() throws IOException {
        assertEncodes(new Reply.Bulk(bytes("é")), "$2\r\n\303\251\r\n");
        assertEncodes(new Reply.Array(List.of(bytes("é"))), "*1\r\n$2\r\n\303\251\r\n");
    }

    @Test
    void nilDiffersFromAnEmptyValue() throws IOException {
        assertEncodes(Reply.nil(), "$-1\r\n");
        assertEncodes(new Reply.Bulk(new byte[0]), "$0\r\n\r\n");
    }

    @Test
    void arrayIsACountAndBulks() throws IOException {
        assertEncodes(new Reply.Array(List.of(bytes("a"), bytes("bc"))), "*2\r\n$1\r\na\r\n$2\r\nbc\r\n");
        assertEncodes(new Reply.Array(List.of()), "*0\r\n");
    }

    @Test
    void errorMessageCannotForgeASecondReply() throws IOException {
        assertEncodes(new Reply.Failure("ERR a\r\n+OK"), "-ERR a  +OK\r\n");
    }

    private static void assertEncodes(Reply reply, String expected) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Resp.writeReply(out, reply);
        assertThat(Wire.visible(out.toString(ISO_8859_1))).as("%s", reply).isEqualTo(Wire.visible(expected));
    }
}
