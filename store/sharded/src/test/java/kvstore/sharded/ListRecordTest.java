package kvstore.sharded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the record in which servers store the server list. */
class ListRecordTest {
    private static final ListRecord COPYING = ListRecord.first(
                    "5f3a21c0", ServerList.parse("127.0.0.1:7401,second=10.0.0.2:7401"))
            .settled()
            .copyingTo(ServerList.parse("127.0.0.1:7401"));

    private static final String TEXT = """
            kvstore shards format 1
            store 5f3a21c0
            version 3
            step copying 1
            list rendezvous
            server 127.0.0.1:7401 127.0.0.1:7401
            server second 10.0.0.2:7401
            other rendezvous
            server 127.0.0.1:7401 127.0.0.1:7401
            """;

    @Test
    void itsTextIsPinned() {
        assertThat(new String(COPYING.bytes(), UTF_8)).isEqualTo(TEXT);
    }

    @Test
    void itIsReadAsItWasWritten() throws IOException {
        ListRecord read = ListRecord.parse(TEXT.getBytes(UTF_8));

        assertThat(read.isSameAs(COPYING.bytes())).isTrue();
        assertThat(read.list().servers()).isEqualTo(COPYING.list().servers());
        assertThat(read.other().servers()).isEqualTo(COPYING.other().servers());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "kvstore shards format 2\n", "kvstore shards format 1\nversion 3\n", "something else"})
    void unreadableInputIsAnError(String text) {
        assertThatThrownBy(() -> ListRecord.parse(text.getBytes(UTF_8)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("a server has a list of servers");
    }
}
