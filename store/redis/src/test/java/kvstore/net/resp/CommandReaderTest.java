package kvstore.net.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import kvstore.repeat.Setting;
import kvstore.repeat.TestData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CommandReaderTest {
    private static final int MAX_WORD_BYTES = 64 << 20;
    private static final int MAX_COMMAND_BYTES = 65 << 20;

    /** Simulates a connection: unconsumed bytes are passed to the reader again, followed by new input. */
    private static final class Client implements CommandReader.Receiver {
        private final CommandReader reader = new CommandReader(MAX_WORD_BYTES, MAX_COMMAND_BYTES, this);
        private final List<String> commands = new ArrayList<>();
        private final List<String> words = new ArrayList<>();
        private byte[] left = {};

        Client sends(String piece) {
            ByteArrayOutputStream all = new ByteArrayOutputStream();
            all.writeBytes(left);
            all.writeBytes(piece.getBytes(ISO_8859_1));
            ByteBuffer in = ByteBuffer.wrap(all.toByteArray());
            reader.read(in);
            left = new byte[in.remaining()];
            in.get(left);
            return this;
        }

        @Override
        public void word(byte[] bytes) {
            words.add(new String(bytes, ISO_8859_1));
        }

        @Override
        public void commandEnds() {
            commands.add(String.join("|", words));
            words.clear();
        }
    }

    private final Client client = new Client();

    @Test
    void aCommandIsItsWords() {
        client.sends("*3\r\n$3\r\nSET\r\n$5\r\nfruit\r\n$3\r\nfig\r\n");

        assertThat(client.commands).containsExactly("SET|fruit|fig");
    }

    @Test
    void commandsThatArriveTogetherAreReadOneAfterTheOther() {
        client.sends("*2\r\n$3\r\nGET\r\n$1\r\na\r\n*1\r\n$4\r\nPING\r\n*2\r\n$3\r\nGET\r\n$1\r\nb\r\n");

        assertThat(client.commands).containsExactly("GET|a", "PING", "GET|b");
    }

    @Test
    void aWordMayHaveTheEndOfALineInItAndNothingAtAll() {
        client.sends("*3\r\n$3\r\nSET\r\n$6\r\na\r\n$1\r\r\n$0\r\n\r\n");

        assertThat(client.commands).containsExactly("SET|a\r\n$1\r|");
    }

    @Test
    void aLineWithoutItsEndIsLeftInTheBuffer() {
        client.sends("*12");
        assertThat(client.left).asString(ISO_8859_1).isEqualTo("*12");

        client.sends("\r");
        assertThat(client.left).asString(ISO_8859_1).isEqualTo("*12\r");

        client.sends("\n$");
        assertThat(client.left).asString(ISO_8859_1).isEqualTo("$");
    }

    @Test
    void commandsAreParsedWhereverTheInputIsSplit() {
        String bytes = "*2\r\n$3\r\nGET\r\n$4\r\na\r\nb\r\nPING\r\n*1\r\n$0\r\n\r\nset 'a b' 1\n";
        for (int first = 0; first <= bytes.length(); first++) {
            for (int second = first; second <= bytes.length(); second++) {
                Client divided = new Client()
                        .sends(bytes.substring(0, first))
                        .sends(bytes.substring(first, second))
                        .sends(bytes.substring(second));

                assertThat(divided.commands)
                        .as("divided at %d and %d", first, second)
                        .containsExactly("GET|a\r\nb", "PING", "", "set|a b|1");
            }
        }
    }

    /** The messages match those of real Redis. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "*x\\r\\n                     | invalid multibulk length",
                "*\\r\\n                      | invalid multibulk length",
                "*2000000000\\r\\n            | invalid multibulk length",
                "*99999999999999999999\\r\\n  | invalid multibulk length",
                "*1\\r\\n+OK\\r\\n            | expected '$', got '+'",
                "*1\\r\\n$-1\\r\\n            | invalid bulk length",
                "*1\\r\\n$x\\r\\n             | invalid bulk length",
                "*1\\r\\n$2147483648\\r\\n    | invalid bulk length",
                "*1\\r\\n$67108865\\r\\n      | a value has at most 67108864 bytes here, not 67108865",
                "get 'a\\r\\n                 | unbalanced quotes in request",
                "get \"a\"b\\r\\n             | unbalanced quotes in request",
            })
    void malformedCommandIsRejected(String bytes, String problem) {
        String sent = bytes.replace("\\r", "\r").replace("\\n", "\n");

        assertThatThrownBy(() -> client.sends("PING\r\n" + sent + "PING\r\n"))
                .isInstanceOf(MalformedCommandException.class)
                .hasMessage(problem);
        assertThat(client.commands).containsExactly("PING");
        assertThat(client.reader.heldBytes()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "*1\r\n$", "get "})
    void aLineWithoutAnEndIsCutOff(String begin) {
        client.sends(begin);

        assertThatThrownBy(() -> {
                    for (int i = 0; i < 100; i++) {
                        client.sends("1".repeat(1000));
                    }
                })
                .isInstanceOf(MalformedCommandException.class)
                .hasMessageStartingWith("too big ");
    }

    @Test
    void readsADirectBufferOnlyUpToItsLimit() {
        ByteBuffer in = ByteBuffer.allocateDirect(64);

        for (byte next : "*2\r\n$3\r\nGET\r\n$3\r\nfig\r\n".getBytes(ISO_8859_1)) {
            client.reader.read(in.put(next).flip());
            in.compact();
        }

        assertThat(client.commands).containsExactly("GET|fig");
    }

    @Test
    void aLengthTakesNoMemory() {
        client.sends("*3\r\n$3\r\nSET\r\n$1\r\na\r\n$67108864\r\nabc");
        assertThat(client.reader.heldBytes()).isLessThan(2_000);

        client.sends("d".repeat(5_000));
        assertThat(client.reader.heldBytes()).isBetween(5_000L, 12_000L);
    }

    @Test
    void aLongWordThatArrivesInManyPiecesIsWhole() {
        String word = "0123456789".repeat(20_000);
        client.sends("*1\r\n$200000\r\n");
        for (int i = 0; i < word.length(); i += 7_000) {
            client.sends(word.substring(i, Math.min(word.length(), i + 7_000)));
        }
        client.sends("\r\n");

        assertThat(client.commands).containsExactly(word);
    }

    @Test
    void manyWordsTogetherAreLimitedToo() {
        String word = "$1000000\r\n" + "a".repeat(1_000_000) + "\r\n";
        client.sends("*1000000\r\n");

        assertThatThrownBy(() -> {
                    for (int i = 0; i < 100; i++) {
                        client.sends(word);
                        client.words.clear();
                    }
                })
                .hasMessage("a command has at most " + MAX_COMMAND_BYTES + " bytes here; send several smaller ones");
    }

    @Test
    void randomCommandsSurviveRandomFragmentation() {
        Random random = new Random(Setting.seed());
        List<String> expected = new ArrayList<>();
        StringBuilder bytes = new StringBuilder();
        for (int i = 0; i < 300; i++) {
            List<String> words = Stream.generate(() -> randomWord(random))
                    .limit(1 + random.nextInt(12))
                    .toList();
            expected.add(String.join("|", words));
            bytes.append("*" + words.size() + "\r\n");
            words.forEach(word -> bytes.append("$" + word.length() + "\r\n" + word + "\r\n"));
        }

        for (int at = 0, end; at < bytes.length(); at = end) {
            end = Math.min(bytes.length(), at + 1 + random.nextInt(random.nextBoolean() ? 4 : 900));
            client.sends(bytes.substring(at, end));
        }

        assertThat(client.commands).containsExactlyElementsOf(expected);
    }

    @Test
    void wordsMayContainAnyBytes() {
        List<String> words = TestData.values().stream()
                .map(value -> new String(value, ISO_8859_1))
                .toList();

        words.forEach(word -> client.sends("*1\r\n$" + word.length() + "\r\n" + word + "\r\n"));

        assertThat(client.commands).containsExactlyElementsOf(words);
    }

    private static String randomWord(Random random) {
        String alphabet = "\r\n$*1a\0\u00ff";
        StringBuilder word = new StringBuilder();
        random.ints(random.nextInt(random.nextInt(50) == 0 ? 5_000 : 12), 0, alphabet.length())
                .forEach(index -> word.append(alphabet.charAt(index)));
        return word.toString();
    }
}
