package kvstore.wal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kvstore.codec.Operations;
import kvstore.repeat.PinnedFields;
import kvstore.repeat.Project;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

/** Pins the on-disk layout, which must never change for existing files. */
class LogFormatTest {
    private static final Path PAGE = Project.root().resolve("docs/formats/log.md");

    /**
     * Matches a line of the documented example, as printed by {@code kv inspect --hex}: an offset and up to eight
     * bytes.
     */
    private static final Pattern EXAMPLE_LINE =
            Pattern.compile("(?m)^0x([0-9A-F]{4})  ((?:[0-9a-f]{2} ){0,7}[0-9a-f]{2})(?= |$)");

    private static final PinnedFields GOLDEN = new PinnedFields("""
            4b56574c          file header: magic
            01000000          file header: version
            0000000000000000  file header: log number
            0100000000000000  file header: first sequence
            0000000000000000  file header: synced_to
            b3c642fe          file header: header checksum
            630a9079          first mark: header checksum
            00000000          first mark: payload checksum
            00000000          first mark: payload length
            00000000          first mark: count
            0100000000000000  first mark: sequence
            0000000000000000  first mark: synced_to
            e5867905          put: header checksum
            20395d12          put: payload checksum
            0e000000          put: payload length
            01000000          put: count
            0100000000000000  put: sequence
            0000000000000000  put: synced_to
            01                put: kind
            06                put: key length
            757365723a31      put: key
            05                put: value length
            416c696365        put: value
            18b9ad84          delete: header checksum
            6754f86d          delete: payload checksum
            08000000          delete: payload length
            01000000          delete: count
            0200000000000000  delete: sequence
            0100000000000000  delete: synced_to
            02                delete: kind
            06                delete: key length
            757365723a31      delete: key
            a8de873f          last mark: header checksum
            00000000          last mark: payload checksum
            00000000          last mark: payload length
            00000000          last mark: count
            0300000000000000  last mark: sequence
            0200000000000000  last mark: synced_to
            """);

    /** Returns the log of a new store after one fsynced put, one delete and a close. */
    private static LogImage workedExample() throws IOException {
        return LogHarness.begin()
                .beginAnew(FirstLog.NUMBER, FirstLog.SEQUENCE, FirstLog.SEQUENCE - 1)
                .mark()
                .batch("user:1=Alice")
                .force()
                .batch("-user:1")
                .mark()
                .image();
    }

    @Test
    void theBytesOfAFileHeaderArePinned() {
        byte[] bytes = new LogFormat.FileHeader(7, 300, 299).encode();

        PinnedFields expected = new PinnedFields("""
                4b56574c          magic
                01000000          version
                0700000000000000  log number
                2c01000000000000  first sequence
                2b01000000000000  synced_to
                a5f8cadd          header checksum
                """);
        expected.assertMatches(bytes);
    }

    @Test
    void aFileHeaderIsReadBackAsItWasWritten() {
        long large = 1L << 40; // needs more than four bytes
        LogFormat.FileHeader header = new LogFormat.FileHeader(2, large + 7, large + 300, large + 299);

        assertThat(LogFormat.FileHeader.decode(header.encode())).isEqualTo(header);
    }

    @Test
    void theBytesOfALogArePinned() throws IOException {
        GOLDEN.assertMatches(workedExample().bytes());
    }

    @Test
    void documentedExampleMatchesThePinnedLog() throws IOException {
        String page = Files.readString(PAGE);
        String example = page.substring(page.indexOf("## Worked example"), page.indexOf("$ head -c"));
        StringBuilder hex = new StringBuilder();
        Matcher line = EXAMPLE_LINE.matcher(example);
        while (line.find()) {
            assertThat(Integer.parseInt(line.group(1), 16)).as(line.group()).isEqualTo(hex.length() / 2);
            hex.append(line.group(2).replace(" ", ""));
        }

        GOLDEN.assertMatches(HexFormat.of().parseHex(hex));
        GOLDEN.assertMatches(workedExample().bytes());
    }

    @Test
    void lengthsMatchTheSpec() {
        assertThat(LogFormat.FILE_HEADER_BYTES).isEqualTo(36);
        assertThat(LogFormat.RECORD_HEADER_BYTES).isEqualTo(32);
    }

    @RepeatedTest(20)
    void readerBasedOnTheSpecReadsWrittenLogs() throws IOException {
        long seed = Setting.seed();
        Random random = new Random(seed);
        long first = 1L + random.nextInt(1_000_000);
        LogHarness log = LogHarness.begin().beginAnew(random.nextInt(100), first, first - 1);
        List<String> written = new ArrayList<>();
        long sequence = first;

        for (int i = random.nextInt(30); i > 0; i--) {
            Operations batch = new Operations();
            for (int j = 1 + random.nextInt(5); j > 0; j--) {
                String key = "k" + "x".repeat(random.nextInt(200)) + random.nextInt(100);
                if (random.nextInt(3) == 0) {
                    batch.delete(key.getBytes(UTF_8));
                    written.add(sequence++ + ":-" + key);
                } else {
                    String value = "v".repeat(random.nextInt(10) == 0 ? random.nextInt(100_000) : random.nextInt(20));
                    batch.put(key.getBytes(UTF_8), value.getBytes(UTF_8));
                    written.add(sequence++ + ":" + key + "=" + value);
                }
            }
            log.writer.append(batch);
            if (random.nextInt(3) == 0) {
                log.writer.write();
                log.force();
            }
            if (random.nextInt(10) == 0 && !written.getLast().equals("mark")) {
                log.mark();
                written.add("mark");
            }
        }
        log.writer.write();

        assertThat(PlainLogReader.read(log.image().bytes())).as("seed %d", seed).isEqualTo(written);
        assertThat(log.image().read().operations())
                .as("seed %d", seed)
                .isEqualTo(written.stream().filter(line -> !line.equals("mark")).toList());
    }
}
