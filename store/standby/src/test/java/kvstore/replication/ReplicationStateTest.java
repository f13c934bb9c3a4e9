package kvstore.replication;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kvstore.CorruptionException;
import kvstore.UnsupportedFormatException;
import kvstore.codec.Crc32c;
import kvstore.replication.Lineage.Timeline;
import org.junit.jupiter.api.Test;

/** Tests the file {@code replication/STATE} against {@code docs/formats/replication.md}. */
class ReplicationStateTest {
    private static final Path FILE = Path.of("STATE");
    private static final ReplicationState STATE = new ReplicationState(
            Role.STANDBY,
            0x5F0C2A9BE1D84C37L,
            4996,
            5300,
            "127.0.0.1:7401",
            new Lineage(0x9A1BE33CE0F5D2AAL, List.of(new Timeline(0x41D09B7720AA6C1EL, 1, 0))));

    private static final String TEXT = """
            kvstore replication format 1
            role standby
            copy 5f0c2a9be1d84c37
            offset 4996
            whole-at 5300
            leader 127.0.0.1:7401
            store 9a1be33ce0f5d2aa
            reign 41d09b7720aa6c1e epoch 1 after 0
            """;

    @Test
    void textIsThatOfTheDocumentation() throws IOException {
        assertThat(new String(STATE.encode(), ISO_8859_1)).isEqualTo(withChecksum(TEXT));
        assertThat(ReplicationState.decode(FILE, withChecksum(TEXT))).isEqualTo(STATE);
    }

    @Test
    void anyChangedByteIsFound() {
        byte[] bytes = STATE.encode();
        for (int i = 0; i < bytes.length; i++) {
            byte[] damaged = bytes.clone();
            damaged[i] ^= 1;
            assertThatThrownBy(() -> ReplicationState.decode(FILE, new String(damaged, ISO_8859_1)))
                    .as("byte %d", i)
                    .isInstanceOf(CorruptionException.class);
        }
    }

    @Test
    void newerFormatIsRefused() {
        String newer = withChecksum("kvstore replication format 2\nsomething new\n");

        assertThatThrownBy(() -> ReplicationState.decode(FILE, newer)).isInstanceOf(UnsupportedFormatException.class);
    }

    private static String withChecksum(String lines) {
        byte[] bytes = lines.getBytes(ISO_8859_1);
        return lines + "crc32c " + Crc32c.toString(new Crc32c().of(bytes, 0, bytes.length)) + "\n";
    }
}
