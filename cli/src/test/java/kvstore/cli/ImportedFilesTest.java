package kvstore.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Importing real-world files: compressed, in other encodings, or written by a spreadsheet. */
class ImportedFilesTest {
    @TempDir
    Path temporary;

    private Run run = new Run(Path.of("unused"));

    @BeforeEach
    void freshDirectory() {
        run = new Run(temporary.resolve("data"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void textWithAByteOrderMarkIsDecoded(String charset) {
        byte[] file = "\uFEFFkey\tvalue\r\ncity:1\tŌsaka\r\nb\t🔑".getBytes(Charset.forName(charset));

        assertThat(run.input(file).kv("import", "-")).as(run.errors()).isZero();
        assertThat(scan()).isEqualTo("b\t🔑\ncity:1\tŌsaka\n");
    }

    @Test
    void utf16WithoutAMarkIsReadWhenItIsNamed() {
        byte[] file = "key\tvalue\ncity\tZürich\n".getBytes(Charset.forName("UTF-16LE"));

        assertRefused(file, "--encoding UTF-16LE");
        assertThat(run.input(file).kv("import", "-", "--encoding", "UTF-16LE")).isZero();
        assertThat(scan()).isEqualTo("city\tZürich\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PUT a 1\rPUT b 2\r", "# keys\r\r  put a 1\n"})
    void scriptWithCarriageReturnsAsLineEndsIsRefused(String script) {
        assertThat(run.input(script).kv()).isEqualTo(2);

        assertThat(run.errors()).contains("carriage returns");
        assertThat(temporary.resolve("data")).doesNotExist();
    }

    @Test
    void gzipIsUnpackedWithAllItsMembers() throws IOException {
        Path file = temporary.resolve("file.gz");
        Files.write(file, joined(gzip("key\tvalue\na\t1\n"), gzip("b\t2\n")));

        assertThat(run.kv("import", file.toString())).isZero();
        assertThat(scan()).isEqualTo("a\t1\nb\t2\n");
    }

    @Test
    void gzipWithACorruptOrTruncatedLaterMemberStoresNothing() throws IOException {
        byte[] first = gzip("key\tvalue\na\t1\n");
        byte[] whole = joined(first, gzip("b\t2\n"));
        byte[] flipped = whole.clone();
        flipped[first.length] ^= 1;
        Path file = temporary.resolve("file.gz");

        assertThat(run.kv("import", Files.write(file, flipped).toString())).isEqualTo(2);
        for (int length = first.length + 1; length < whole.length; length++) {
            Files.write(file, Arrays.copyOf(whole, length));
            assertThat(run.kv("import", file.toString())).as("%d bytes", length).isEqualTo(2);
            assertThat(run.errors()).contains("the gzip file is corrupt or truncated");
        }
        assertThat(temporary.resolve("data")).doesNotExist();
    }

    @Test
    void gzipIsRecognizedByItsFirstBytes() throws IOException {
        Path rotated = Files.write(temporary.resolve("a.csv.gz.1"), gzip("key,value\na,1\n"));
        Path plain = Files.writeString(temporary.resolve("b.gz"), "key,value\nb,2\n");

        assertThat(run.kv("import", rotated.toString())).as(run.errors()).isZero();
        assertThat(run.kv("import", plain.toString())).as(run.errors()).isZero();
        assertThat(run.input(joined(gzip("key,value\n"), gzip("c,3\n"))).kv("import", "-"))
                .isZero();
        assertThat(run.input(gzip("{\"key\":\"d\",\"value\":\"4\"}\n")).kv("import", "-"))
                .isZero();

        assertThat(scan()).isEqualTo("a\t1\nb\t2\nc\t3\nd\t4\n");
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 14, 400})
    void truncatedGzipInAPipeStoresNoTable(int length) throws IOException {
        byte[] whole = gzip("key\tvalue\n" + "a\t1\n".repeat(500_000));

        assertRefused(Arrays.copyOf(whole, length), "the gzip file is corrupt or truncated");
    }

    @Test
    void truncatedGzipOfJsonLinesInAPipeFails() throws IOException {
        byte[] whole = gzip("{\"key\":\"d\",\"value\":\"4\"}\n".repeat(50_000));

        assertThat(run.input(Arrays.copyOf(whole, whole.length - 100)).kv("import", "-"))
                .isNotZero();
        assertThat(run.errors()).contains("line ").doesNotContain("nothing was imported");
    }

    @Test
    void quoteInsideACellOfATsvFileMakesAllQuotesText() {
        String rows = "a\t\"hello\"\nb\t5\" floppy\nc\t\"\"\nd\t{\"name\":\"Alice\"}\n";

        assertThat(run.input("key\tvalue\n" + rows).kv("import", "-"))
                .as(run.errors())
                .isZero();

        assertThat(scan()).isEqualTo(rows);
    }

    @ParameterizedTest
    @ValueSource(strings = {"d.csv", "d.TSV", "d.csv.gz", "d.zip", "d.jsonl.zst"})
    void exportIsRefusedANameOfAnotherFormat(String name) {
        run.kv("put", "a", "1");

        assertThat(run.kv("export", temporary.resolve(name).toString())).isEqualTo(2);

        assertThat(run.errors()).contains("export writes JSON lines");
        assertThat(temporary.resolve(name)).doesNotExist();
    }

    @Test
    void exportNamedGzIsCompressedAndImportsAgain() {
        String file = temporary.resolve("dump.jsonl.GZ").toString();
        run.kv("put", "a", "1");
        assertThat(run.kv("export", file)).isZero();
        run = new Run(temporary.resolve("other"));

        assertThat(run.kv("import", file)).as(run.errors()).isZero();
        assertThat(scan()).isEqualTo("a\t1\n");
    }

    @Test
    void corruptGzipStoresNothing() throws IOException {
        byte[] whole = gzip("key\tvalue\n" + "a\t1\n".repeat(50_000));
        byte[] wrongChecksum = whole.clone();
        wrongChecksum[whole.length - 8] ^= 1;

        for (byte[] corrupt : List.of(wrongChecksum, Arrays.copyOf(whole, 14))) {
            Path file = Files.write(temporary.resolve("file.gz"), corrupt);
            assertThat(run.kv("import", file.toString())).isEqualTo(2);
            assertThat(run.errors()).contains("the gzip file is corrupt or truncated");
            assertThat(temporary.resolve("data")).doesNotExist();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PK\3\4\0\0", "REDIS0011\u00FA", "SQLite format 3\0"})
    void binaryFileIsRefused(String beginning) {
        assertRefused((beginning + "\tand so on\n").getBytes(ISO_8859_1), "is not UTF-8 text");
    }

    @Test
    void fileOfJsonLinesIsCheckedBeforeAnyIsStored() throws IOException {
        Path file = Files.writeString(temporary.resolve("cut.jsonl"), "{\"key\":\"a\",\"value\":\"1\"}\n{\"key\":");

        assertThat(run.kv("import", file.toString())).isEqualTo(2);
        assertThat(run.errors()).contains("line 2: ", "nothing was imported");
        assertThat(temporary.resolve("data")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"key\tvalue\r\nb\tZo\u00EB\r\n", "{\"key\":\"b\",\"value\":\"Zo\u00EB\"}\n"})
    void windowsTextIsNotGuessedAt(String line) {
        byte[] file = line.getBytes(ISO_8859_1);

        assertRefused(file, "--encoding windows-1252");
        assertThat(run.input(file).kv("import", "-", "--encoding", "windows-1252"))
                .isZero();
        assertThat(scan()).isEqualTo("b\tZoë\n");
    }

    @Test
    void entriesExpireAfterTheTimeThatTheyHadLeft() {
        run.input("{\"key\":\"a\",\"value\":\"1\",\"ttl_ms\":600000}\n".getBytes(UTF_8))
                .kv("import", "-");

        assertThat(run.errors()).isEqualTo("kv: imported 1 entry\n");
        run.kv("get", "a", "--show", "ttl");
        assertThat(run.output()).matches("5[0-9]{5}ms\n|600000ms\n");
    }

    @Test
    void deadlinesSurviveImportAndExportExactly() {
        String file = """
                {"key":"a","value":"1","expires_at_ms":%d}
                {"key":"b","value":"2"}
                """.formatted(System.currentTimeMillis() + 600_000);

        assertThat(run.input(file).kv("import", "-")).isZero();

        run.kv("export", "-");
        assertThat(run.output()).isEqualTo(file);
        run.kv("export", "--deadlines", "-");
        assertThat(run.output()).isEqualTo(file);
    }

    @Test
    void entryWhoseDeadlineHasPassedIsSkippedAndLeavesANewerValueAlone() {
        run.kv("put", "a", "newer");

        run.input("""
                {"key":"a","value":"old","expires_at_ms":1000}
                {"key":"b","value":"old","expires_at_ms":1000}
                """).kv("import", "-");

        assertThat(run.errors()).isEqualTo("kv: imported 0 entries\nkv: skipped 2 entries whose deadline has passed\n");
        assertThat(scan()).isEqualTo("a\tnewer\n");
    }

    @Test
    void entryWithBothATtlAndADeadlineIsRejected() {
        assertThat(run.input("{\"key\":\"a\",\"value\":\"1\",\"ttl_ms\":1,\"expires_at_ms\":1}")
                        .kv("import", "-"))
                .isEqualTo(2);
        assertThat(run.errors()).contains("both ttl_ms and expires_at_ms");
    }

    @Test
    void linesThatEndInCarriageReturnsAloneAreReadAsTsv() {
        byte[] file = "a\t1\rb\t2\r".getBytes(UTF_8);

        assertThat(run.input(file).kv("import", "-", "--format", "lines")).isEqualTo(2);
        run.input(file).kv("import", "-", "--no-header");
        assertThat(scan()).isEqualTo("a\t1\nb\t2\n");
    }

    @Test
    void endlessLineLeavesTheEntriesBeforeIt() {
        String file = "a\t1\nb\t2\n" + "x".repeat(200_000);

        assertThat(run.input(file).kv("import", "-", "--format", "lines")).isEqualTo(2);
        assertThat(run.errors()).contains("line 3: the line is too long", "the 2 entries before it are imported");
        assertThat(scan()).isEqualTo("a\t1\nb\t2\n");
    }

    @Test
    void fileThatHasNoEntryAtItsBeginningLeavesNoStore() {
        assertRefused("id,name\n".getBytes(UTF_8), "choose with --key and --value");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[{\"key\":\"a\",\"value\":\"1\"}]", "[\n  {\n", " [ \r\n{\"key\""})
    void arrayOfObjectsIsRefusedWithTheCommandThatPutsEachOnALine(String file) {
        assertRefused(file.getBytes(UTF_8), "jq -c '.[]' FILE | kv import -");
    }

    @Test
    void directoryIsNamed() {
        assertThat(run.kv("import", temporary.toString())).isEqualTo(4);
        assertThat(run.errors()).isEqualTo("kv: " + temporary + ": is a directory, not a file\n");
    }

    private void assertRefused(byte[] file, String advice) {
        assertThat(run.input(file).kv("import", "-")).isEqualTo(2);
        assertThat(run.errors()).contains(advice).hasLineCount(1);
        assertThat(temporary.resolve("data")).doesNotExist();
    }

    private String scan() {
        run.kv("scan");
        return run.output();
    }

    private static byte[] gzip(String text) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            out.write(text.getBytes(UTF_8));
        }
        return packed.toByteArray();
    }

    private static byte[] joined(byte[] first, byte[] second) {
        byte[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both;
    }
}
