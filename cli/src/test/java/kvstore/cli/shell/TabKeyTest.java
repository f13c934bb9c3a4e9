package kvstore.cli.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.UncheckedIOException;
import org.jline.reader.Candidate;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.terminal.Terminal;
import org.jline.terminal.impl.DumbTerminal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(300)
class TabKeyTest {
    private final PipedOutputStream keyboard = new PipedOutputStream();

    @ParameterizedTest
    @ValueSource(strings = {"PUT user:1\tBo", "DELETE user:1\t", "PUT user:1\t\tBo", "\tGET user:1"})
    void pastedTabIsText(String line) throws IOException {
        assertThat(read(line + "\r", "")).isEqualTo(line);
    }

    @Test
    void tabWithNothingAfterItCompletes() throws IOException {
        assertThat(read("GET user:1\t", "\r")).isEqualTo("GET user:10 ");
    }

    /**
     * Reads a line.
     *
     * @param typed input that is available immediately
     * @param then input that arrives once completion has started
     */
    private String read(String typed, String then) throws IOException {
        try (Terminal terminal =
                new DumbTerminal("keys", "xterm", new PipedInputStream(keyboard), new ByteArrayOutputStream(), UTF_8)) {
            LineReader reader = LineReaderBuilder.builder()
                    .terminal(terminal)
                    .parser(new VerbatimParser())
                    .completer((_, line, candidates) -> {
                        candidates.add(new Candidate("user:10"));
                        type(then);
                    })
                    .build();
            TabKey.bind(reader);
            type(typed);
            return reader.readLine();
        }
    }

    private void type(String keys) {
        try {
            keyboard.write(keys.getBytes(UTF_8));
            keyboard.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
