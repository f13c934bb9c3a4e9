package kvstore.net.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import kvstore.CorruptionException;
import kvstore.fields.Field;
import kvstore.fields.FieldSink;
import kvstore.fields.Validity;
import kvstore.io.AppendFile;
import kvstore.io.ReadFile;
import kvstore.io.sim.SimulatedDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that recorded bytes are split into contiguous fields. */
class RecordedBytesTest {
    private static final String COMMANDS =
            "*3\r\n$3\r\nSET\r\n$5\r\nfruit\r\n$3\r\nfig\r\nPING\r\n\r\n*1\r\n$0\r\n\r\n";
    private static final String REPLIES =
            "+OK\r\n$3\r\nfig\r\n$-1\r\n*2\r\n:5\r\n*1\r\n$1\r\na\r\n%1\r\n+a\r\n_\r\n-ERR no\r\n";

    /** The fields with their bytes, and a line for each part. */
    private static final class Shown implements FieldSink {
        private final String bytes;
        private final List<String> lines = new ArrayList<>();
        private long end;

        Shown(String bytes) {
            this.bytes = bytes;
        }

        @Override
        public void part(String title, long offset) {
            assertThat(offset).isEqualTo(end);
            lines.add(title);
        }

        @Override
        public void field(Field field) {
            assertThat(field.offset()).isEqualTo(end);
            end = field.end();
            byte[] of = bytes.substring((int) field.offset(), (int) end).getBytes(ISO_8859_1);
            lines.add("  " + field.name() + " " + field.type().show(of, of.length));
        }

        @Override
        public void inside(String line) {
            lines.add(line);
        }
    }

    private final Path path = Path.of("/recorded");

    @Test
    void commandsAreShownWordByWord() throws IOException {
        Shown shown = new Shown(COMMANDS);

        Validity validity = commands(COMMANDS, shown);

        assertThat(validity).isEqualTo(Validity.intact("3 commands"));
        assertThat(shown.lines)
                .containsExactly(
                        "command 1: SET fruit fig",
                        "  words *3",
                        "  length $3",
                        "  word SET",
                        "  length $5",
                        "  word fruit",
                        "  length $3",
                        "  word fig",
                        "command 2: PING",
                        "  typed line PING\\x0D\\x0A",
                        "command 3: ",
                        "  typed line \\x0D\\x0A",
                        "  words *1",
                        "  length $0",
                        "  word ");
    }

    @Test
    void aReplyIsShownWithAllThatIsInIt() throws IOException {
        Shown shown = new Shown(REPLIES);

        Validity validity = replies(REPLIES, shown);

        assertThat(validity).isEqualTo(Validity.intact("6 replies"));
        assertThat(shown.lines)
                .containsExactly(
                        "reply 1",
                        "  simple string +OK",
                        "reply 2",
                        "  length $3",
                        "  value fig",
                        "reply 3",
                        "  nothing $-1",
                        "reply 4",
                        "  array *2",
                        "  integer :5",
                        "  array *1",
                        "  length $1",
                        "  value a",
                        "reply 5",
                        "  map %1",
                        "  simple string +a",
                        "  nothing _",
                        "reply 6",
                        "  error -ERR no");
    }

    @Test
    void everyByteBelongsToAFieldWhereverARecordingEnds() throws IOException {
        for (int length = 0; length <= COMMANDS.length(); length++) {
            String cut = COMMANDS.substring(0, length);
            Shown shown = new Shown(cut);
            commands(cut, shown);
            assertThat(shown.end).as("commands, cut at %d", length).isEqualTo(length);
        }
        for (int length = 0; length <= REPLIES.length(); length++) {
            String cut = REPLIES.substring(0, length);
            Shown shown = new Shown(cut);
            replies(cut, shown);
            assertThat(shown.end).as("replies, cut at %d", length).isEqualTo(length);
        }
    }

    @Test
    void partialCommandIsLabeled() throws IOException {
        Validity validity = commands(COMMANDS.substring(0, 30), new Shown(COMMANDS));

        assertThat(validity.words())
                .isEqualTo("0 commands, and the beginning of another one: the rest has not arrived");
    }

    @Test
    void malformedCommandIsReportedWithOffset() {
        String bytes = "PING\r\n*1\r\n+OK\r\n";
        Shown shown = new Shown(bytes);

        assertThatThrownBy(() -> commands(bytes, shown))
                .isInstanceOf(CorruptionException.class)
                .hasMessageContaining("at offset 10: expected a command, found an error in it (expected '$', got '+')");
        assertThat(shown.end).isEqualTo(bytes.length());
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET a\r\n", "$x\r\n", "\r\n", "*1000000000000\r\n"})
    void malformedReplyIsReportedWithOffset(String wrong) {
        String bytes = "+OK\r\n" + wrong;
        Shown shown = new Shown(bytes);

        assertThatThrownBy(() -> replies(bytes, shown))
                .isInstanceOf(CorruptionException.class)
                .hasMessageContaining("at offset 5: ");
        assertThat(shown.end).isEqualTo(bytes.length());
    }

    @Test
    void aWordThatIsLargerThanWhatIsReadAtATimeIsOneField() throws IOException {
        char[] large = new char[1_000_000];
        Arrays.fill(large, 'x');
        String bytes = "*1\r\n$1000000\r\n" + new String(large) + "\r\nPING\r\n";
        Shown shown = new Shown(bytes);

        commands(bytes, shown);

        assertThat(shown.lines).hasSize(6).contains("command 1: " + "x".repeat(24) + "...", "command 2: PING");
    }

    private Validity commands(String bytes, FieldSink sink) throws IOException {
        try (ReadFile file = recorded(bytes)) {
            return CommandFields.split(path, file, sink);
        }
    }

    private Validity replies(String bytes, FieldSink sink) throws IOException {
        try (ReadFile file = recorded(bytes)) {
            return ReplyFields.split(path, file, sink);
        }
    }

    private ReadFile recorded(String bytes) throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        try (AppendFile file = disk.create(path)) {
            file.append(bytes.getBytes(ISO_8859_1), 0, bytes.length());
        }
        return disk.openRead(path);
    }
}
