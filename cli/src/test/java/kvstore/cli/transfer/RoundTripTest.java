package kvstore.cli.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import kvstore.cli.terminal.Escaping;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that any data survives a round trip through the line formats. */
class RoundTripTest {
    /** The fragments of keys and values, with one character per byte. */
    private static final List<String> AWKWARD = List.of(
            "\t",
            "\n",
            "\r",
            "\\",
            "\\n",
            "\"",
            "\"\"",
            "{",
            "}",
            " ",
            "#",
            ",",
            ";",
            "\0",
            "a",
            "key",
            "{\"key\":\"",
            "\u00FF",
            "\u00EF\u00BB\u00BF",
            "\u00FF\u00FE",
            "\u00FE\u00FF",
            "\u00FF\u00FE\0\0",
            "\0\0\u00FE\u00FF",
            "\u00C2\u009B",
            "\u00F3\u00A0\u0080\u0081");

    private final Random random = new Random(Setting.seed());

    enum Form {
        JSON,
        PIPED,
        SHOWN;

        byte[] line(byte[] key, byte[] value) {
            return this == JSON
                    ? JsonLine.encode(key, value, Optional.empty())
                    : TabLine.encode(key, value, this == SHOWN);
        }
    }

    @ParameterizedTest
    @EnumSource
    void everyEntryComesBackFromAFileThatBeginsWithIt(Form form) throws IOException {
        for (int i = 0; i < 1_000; i++) {
            byte[] key = awkward(1);
            byte[] value = awkward(0);
            byte[] other = awkward(1);
            ByteArrayOutputStream file = new ByteArrayOutputStream();
            file.writeBytes(form.line(key, value));
            file.writeBytes(form.line(other, value));

            TextFile text = new TextFile(new ByteArrayInputStream(file.toByteArray()), UTF_8);
            assertThat(form != Form.JSON || text.isJson()).isTrue();
            EntrySource lines = form == Form.JSON ? EntryLines.ofExport(text) : EntryLines.ofScan(text);

            String shown = Escaping.visible(file.toByteArray());
            assertEntry(requireNonNull(lines.next(), shown), key, value, shown);
            assertEntry(requireNonNull(lines.next(), shown), other, value, shown);
            assertThat(lines.next()).as(shown).isNull();
        }
    }

    private static void assertEntry(ImportEntry entry, byte[] key, byte[] value, String file) {
        assertThat(entry.key()).as("key in " + file).isEqualTo(key);
        assertThat(entry.value()).as("value in " + file).isEqualTo(value);
    }

    private byte[] awkward(int leastPieces) {
        StringBuilder text = new StringBuilder();
        for (int pieces = leastPieces + random.nextInt(4); pieces > 0; pieces--) {
            text.append(AWKWARD.get(random.nextInt(AWKWARD.size())));
        }
        return text.toString().getBytes(ISO_8859_1);
    }

    @Test
    void ordinaryTextIsWrittenAsItIs() {
        String entry = "Büro:1\t{\"a\":\"b\", \"c\":[1,2]} \"x\" Zoë\n";

        String[] fields = entry.strip().split("\t", 2);
        assertThat(TabLine.encode(fields[0].getBytes(UTF_8), fields[1].getBytes(UTF_8), false))
                .isEqualTo(entry.getBytes(UTF_8));
    }

    @Test
    void keyWithAHashTagIsNotTakenForJson() throws IOException {
        byte[] line = TabLine.encode("{user:1}:name".getBytes(UTF_8), "Alice".getBytes(UTF_8), false);

        assertThat(new String(line, UTF_8)).isEqualTo("\\x7Buser:1}:name\tAlice\n");
        assertThat(new TextFile(new ByteArrayInputStream(line), UTF_8).isJson()).isFalse();
    }
}
