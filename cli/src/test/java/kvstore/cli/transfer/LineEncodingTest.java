package kvstore.cli.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.Utf8;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;

/** Compares the encoders, which examine eight bytes at a time, with simple ones. */
class LineEncodingTest {
    private static final byte[] KEY = {'k'};

    /** Escapes, their neighbours in ASCII, unprintable text, and malformed UTF-8. */
    private static final String PIECES = "00 01 09 0A 0D 1F 20 21 22 23 5B 5C 5D 7E 7F C29B C3A9 E280A8 E280AE EFBFBD"
            + " F09F9491 F3A08081 80 A2 DC C3 C080 E282 EDA080 F4908080 FF 61616161616161";

    private final long seed = Setting.seed();

    @Test
    void scanEscapesEachByteWhereverItIs() {
        for (byte[] value : values()) {
            String expected = new String(value, ISO_8859_1)
                    .replace("\\", "\\\\")
                    .replace("\t", "\\t")
                    .replace("\n", "\\n")
                    .replace("\r", "\\r");

            assertThat(new String(TabLine.encode(KEY, value, false), ISO_8859_1))
                    .as(() -> describe(value))
                    .isEqualTo("k\t" + expected + "\n");
        }
    }

    @Test
    void importReadsAndRejectsWhatGsonDoes() {
        List<String> forms = List.of(
                "{\"key\":\"k\",\"value\":\"%s\"}",
                "{\"key\":\"%s\",\"value\":\"\"}",
                "{\"key\":\"k\",\"value\":\"v\"}%s",
                "{\"key\":\"k\",\"value\":\"%s",
                "{\"key\":\"%s");
        for (byte[] value : values()) {
            String form = forms.get(Math.floorMod(Arrays.hashCode(value), forms.size()));
            byte[] line = form.replace("%s", new String(value, ISO_8859_1)).getBytes(ISO_8859_1);

            assertThat(outcome(JsonLine::decode, line))
                    .as(() -> describe(line))
                    .isEqualTo(outcome(JsonLine::parse, line));
        }
    }

    private static String outcome(Function<byte[], ImportEntry> decoder, byte[] line) {
        try {
            ImportEntry entry = decoder.apply(line);
            return Arrays.toString(entry.key()) + Arrays.toString(entry.value());
        } catch (IllegalArgumentException e) {
            return e.toString();
        }
    }

    @Test
    void exportWritesWhatGsonWrites() {
        for (byte[] value : values()) {
            Optional<Instant> deadline = Optional.of(Instant.ofEpochMilli(1234)).filter(_ -> value.length % 2 == 0);
            byte[] key = value.length % 3 == 0 ? value : KEY;
            JsonObject expected = new JsonObject();
            add(expected, "key", key);
            add(expected, "value", value);
            deadline.ifPresent(last -> expected.addProperty("expires_at_ms", last.toEpochMilli()));

            assertThat(JsonLine.encode(key, value, deadline))
                    .as(() -> describe(value))
                    .isEqualTo((Escaping.json(expected.toString()) + "\n").getBytes(UTF_8));
        }
    }

    @Test
    void malformedUtf8IsRejectedWhereverItIs() {
        for (byte[] value : values()) {
            assertThat(Utf8.decode(value)).as(() -> describe(value)).isEqualTo(decoded(value));
        }
    }

    /** Returns every byte at every position of two words and a tail, and random mixtures of awkward bytes. */
    private List<byte[]> values() {
        List<byte[]> values = new ArrayList<>();
        for (int at = 0; at < 19; at++) {
            for (int b = 0; b < 256; b++) {
                byte[] value = new byte[19];
                Arrays.fill(value, (byte) 'a');
                value[at] = (byte) b;
                values.add(value);
            }
        }
        Random random = new Random(seed);
        String[] pieces = PIECES.split(" ", -1);
        for (int round = 0; round < 3_000; round++) {
            StringBuilder hex = new StringBuilder();
            random.ints(random.nextInt(12), 0, pieces.length).forEach(piece -> hex.append(pieces[piece]));
            values.add(HexFormat.of().parseHex(hex));
        }
        return values;
    }

    private static void add(JsonObject object, String name, byte[] bytes) {
        Optional<String> text = decoded(bytes);
        object.addProperty(
                text.isPresent() ? name : name + "_b64",
                text.orElseGet(() -> Base64.getEncoder().encodeToString(bytes)));
    }

    private static Optional<String> decoded(byte[] bytes) {
        try {
            return Optional.of(UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }

    private String describe(byte[] value) {
        return "seed " + seed + ", bytes " + HexFormat.of().formatHex(value);
    }
}
