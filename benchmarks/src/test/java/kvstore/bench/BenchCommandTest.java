package kvstore.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kvstore.bench.report.ShellWords;
import kvstore.bench.sidebyside.ReadmeTable;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Tests that usage errors are reported before any measurement starts. */
class BenchCommandTest {
    private final StringWriter said = new StringWriter();

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @Test
    void aStoreNamedTwiceIsRefused() {
        assertThat(mistake("--stores", "lsm,lsm")).contains("--stores has 'lsm' twice");
    }

    @Test
    void aCompressionThatThereIsNotIsRefusedWithThoseThereAre() {
        assertThat(mistake("--compression", "snappy"))
                .contains("--compression: there is no compression 'snappy', only none, lz4, zstd");
        assertThat(mistake("--compressible", "101")).contains("--compressible is a number from 0 to 100, not 101");
        assertThat(mistake("--compressible", "-1")).contains("--compressible is a number from 0 to 100, not -1");
    }

    @Test
    void aReportThatIsAFileIsRefused() throws Exception {
        Path file = Files.writeString(directory.resolve("page"), "text");

        assertThat(mistake("--report", file.toString())).contains("--report names a directory", "is a file");
        assertThat(mistake("sizes", "--report", file.toString())).contains("--report names a directory");
        assertThat(mistake("sizes", "--report", file.resolve("below").toString()))
                .contains("--report names a directory");
        assertThat(mistake("sizes", "--in", file.toString())).contains("--in names a directory");
    }

    @Test
    void aReportWithoutANameOrBehindABrokenLinkIsRefused() throws Exception {
        Path link = Files.createSymbolicLink(directory.resolve("link"), directory.resolve("nothing"));

        assertThat(mistake("--report", "")).contains("--report needs the name of a directory");
        assertThat(mistake("--report", link.toString())).contains("is a link to nothing");
    }

    @Test
    void unreadableNotesAreReportedBeforeMeasuring() throws Exception {
        Files.write(directory.resolve("notes.md"), new byte[] {'r', (byte) 0xFC, 'n'});

        assertThat(mistake("--report", directory.toString())).contains("notes.md is no text in UTF-8");
    }

    @Test
    void aPaceIsForReadwhilewriting() {
        assertThat(mistake("fillseq", "--writes-per-second", "1000"))
                .contains("--writes-per-second holds back the writer of readwhilewriting");
        assertThat(mistake("--writes-per-second", "1")).contains("is a number from 100 to");
    }

    @Test
    void allStoresAreNamedByOneWordThatStandsAlone() {
        assertThat(mistake("--stores", "lsm,all")).contains("--stores all stands alone");
    }

    @Test
    @LongTest
    void whereNothingCouldBeMeasuredAnEarlierReportStays() throws Exception {
        Path report = directory.resolve("report.json");
        Files.writeString(report, "earlier figures");

        assertThat(run(
                        "fillseq",
                        "--stores",
                        "lsm",
                        "--num",
                        "1000",
                        "--java",
                        "-Xmx6m -XX:+ExitOnOutOfMemoryError",
                        "--report",
                        directory.toString()))
                .contains("nothing was measured, so no file was written");
        assertThat(report).hasContent("earlier figures");
        assertThat(directory.resolve("report.md")).doesNotExist();
    }

    @Test
    void commandLineIsShownWithShellQuoting() {
        assertThat(ShellWords.join("run", List.of("--java", "-Xmx1g -Xms1g", "--in", "it's", "")))
                .isEqualTo("run --java '-Xmx1g -Xms1g' --in 'it'\\''s' ''");
    }

    @Test
    void aReadmeNeedsAReportAndTheMarks() throws Exception {
        Path page = Files.writeString(directory.resolve("README.md"), "text");

        assertThat(mistake("--readme", page.toString())).contains("--readme needs --report DIR");
        assertThat(mistake("--readme", page.toString(), "--report", directory.toString()))
                .contains("the page lacks the marks '" + ReadmeTable.BEGIN + "'");
        assertThat(mistake("--readme", directory.resolve("none").toString(), "--report", directory.toString()))
                .contains("there is no file");
    }

    @Test
    void corruptFileBesideTheReportFailsBeforeMeasuring() throws Exception {
        Files.writeString(directory.resolve("sizes.json"), "{}");

        assertThat(mistake("--report", directory.toString())).contains("sizes.json is not what a run", "it lacks");
    }

    @Test
    void invalidJvmArgumentsAreReportedWithTheJvmMessage() {
        assertThat(mistake("--java", "-Xfoo")).contains("--java: Java does not start", "-Xfoo");
        assertThat(mistake("sizes", "--java", "-XX:+Nonsense")).contains("--java: Java does not start", "Nonsense");
    }

    @Test
    void optionsBeforeASubcommandAreNotDropped() {
        assertThat(mistake("--num", "5", "fillseq", "sizes"))
                .contains("'sizes' is a command of its own, and what stands before it would do nothing");
        assertThat(mistake("--quick", "render", directory.toString())).contains("'render' is a command of its own");
    }

    @Test
    void renderReportsMissingInput() throws Exception {
        assertThat(mistake("render", directory.resolve("none").toString())).contains("there is no directory");
        assertThat(mistake("render", directory.toString())).contains("has none of report.json, sizes.json");

        Files.writeString(directory.resolve("report.json"), "{");
        assertThat(mistake("render", directory.toString())).contains("report.json is not what a run");
        assertThat(mistake("render", directory.resolve("report.json").toString()))
                .contains("there is no directory");
    }

    /** Runs a command that must fail before measuring anything, and returns its output. */
    private String mistake(String... arguments) {
        assertThat(run(arguments)).doesNotContain("round 1");
        return said.toString();
    }

    /** Runs a command that must fail, and returns its output. */
    private String run(String... arguments) {
        said.getBuffer().setLength(0);
        CommandLine command = BenchCommand.byItself()
                .setErr(new PrintWriter(said))
                .setOut(new PrintWriter(said))
                .setExecutionExceptionHandler((e, line, parsed) -> {
                    said.append(String.valueOf(e.getMessage()));
                    return 1;
                });

        assertThat(command.execute(arguments)).as(String.join(" ", arguments)).isNotZero();
        return said.toString();
    }
}
