package kvstore.course.compare.engines;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.UnaryOperator;
import kvstore.bench.report.Json;
import kvstore.bench.workload.Workload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReportsTest {
    private static final ComparisonResult TWO = new ComparisonResults()
            .contender("map", 200e3, 210e3, 220e3)
            .contender(ComparisonResults.LONGEST_NAME, 100e3, 105e3, 110e3)
            .outcome();

    @Test
    void tableAndSummaryAgreeOnEachCost() {
        ComparisonResult outcome = new ComparisonResults().contender("map", 1).outcome();

        assertThat(text(outcome)).containsPattern("map +3.0 +– +2.0 +0.0 +12 ");
        assertThat(ComparisonText.summary(outcome, UnaryOperator.identity()))
                .containsPattern("bytes written per byte +3\n")
                .containsPattern("disk bytes per byte +2\n")
                .containsPattern("recovery, ms +12 ±\\?");
    }

    @Test
    void terminalOfEightyColumnsShowsAllOfIt() {
        String text = ComparisonText.details(TWO, UnaryOperator.identity());

        assertThat(text.lines()).allMatch(line -> line.length() <= 80);
        assertThat(text)
                .containsPattern("map +210,000 +±10,000 +500 +990 +999 +100\n")
                .containsPattern("map +3.0 +– +2.0 +0.0 +12 +300 correct\n");
    }

    @Test
    void valuesWiderThanTheirColumnStaySeparated() {
        ComparisonResult outcome =
                new ComparisonResults().contender("tenletters", 1.2e9).outcome();

        assertThat(ComparisonText.details(outcome, UnaryOperator.identity())).contains("tenletters 1,200,000,000 ");
    }

    /** The length of the name moves the line breaks of the verdict, which contains ×. */
    @ParameterizedTest
    @ValueSource(ints = {5, 6, 7, 8, 9, 10})
    void signsThatAreSpelledOutFitTheTerminalToo(int length) {
        ComparisonResult outcome = new ComparisonResults()
                .contender("map", 300, 310, 320)
                .stat("writers_held", 9_000_000)
                .contender("l".repeat(length), 100, 100, 100)
                .outcome();

        String text = ComparisonText.details(
                outcome, signs -> signs.replace("±", "+-").replace("×", "times"));

        assertThat(text).contains(" +-", "times ").doesNotContain("±", "×");
        assertThat(text.lines()).allMatch(line -> line.length() <= 80);
    }

    @Test
    void wrongAnswersAreNotKeptBack() {
        ComparisonResult outcome =
                new ComparisonResults().wrong(3).contender("lsm", 1, 1, 1).outcome();

        assertThat(outcome.correct()).isFalse();
        assertThat(ComparisonText.details(outcome, UnaryOperator.identity())).contains("WRONG: 9");
        assertThat(ComparisonPage.markdown(outcome, "x.svg")).contains("**some were wrong");
        assertThat(ComparisonPage.html(outcome)).contains("some were wrong");
    }

    @Test
    void markdownPageShowsTheResultsAndThePlot() {
        assertThat(ComparisonPage.markdown(TWO, "x.svg"))
                .contains("Made by `./kv compare`", "1,000,000 keys", "](x.svg)", "| `map` | 210,000 | ")
                .contains("- **fillrandom**: " + ComparisonResults.LONGEST_NAME + " writes 2× slower than map");
        assertThat(ComparisonPage.chart(TWO))
                .contains(">" + ComparisonResults.LONGEST_NAME + "<", ">210k<", ">space amplification<");
    }

    @Test
    void pageNeedsNothingButItselfAndHasATableForEachPicture() {
        String page = ComparisonPage.html(TWO);

        assertThat(page).doesNotContain("<script", "http://", "https://", "url(", "<img");
        assertThat(page).contains("<td>210,000</td>", "flushes: 1 time, 200 ms", "stroke-dasharray");
        assertThat(page.split("<table>", -1)).hasSizeGreaterThan(3);
    }

    @Test
    void everyOutputStatesTheSettings() {
        assertThat(List.of(text(TWO), ComparisonPage.html(TWO), ComparisonPage.markdown(TWO, "x.svg")))
                .allSatisfy(output -> assertThat(output.replaceAll("\\s+", " "))
                        .contains(
                                "writes do not wait for an fsync",
                                "ext4",
                                "memtable 4MiB",
                                "leveled: cache 8MiB, compression lz4, filter 10 bits"));
    }

    @Test
    void settingOfOneContenderIsNotStatedForAll() {
        assertThat(text(new ComparisonResults()
                        .contender("lsm:memtable=1MB", 1)
                        .contender("lsm", 1)
                        .outcome()))
                .contains("memtable 4MiB")
                .doesNotContain("memtable 1MiB", "cache");
    }

    @ParameterizedTest
    @CsvSource({
        "sync, FILLRANDOM, every write waits for an fsync",
        "os, FILLSYNC, every write waits for an fsync",
        "interval, FILLRANDOM, fsync every write"
    })
    void settingsStateWhenWritesAreFsynced(String mode, Workload workload, String expected) {
        assertThat(text(new ComparisonResults()
                                .durability(mode)
                                .reading(workload)
                                .contender("simple-map", 1)
                                .outcome())
                        .replaceAll("\\s+", " "))
                .contains(expected);
    }

    @Test
    void tableCountIsTheReadAmplificationOnlyWithoutLevels() {
        ComparisonResult outcome = new ComparisonResults()
                .stat("num_sstables", 7)
                .contender("simple-lsm", 1)
                .stat("num_sstables", 7)
                .contender("simple-leveled", 1)
                .outcome();

        assertThat(text(outcome)).containsPattern("simple-lsm +3.0 +7 ").containsPattern("simple-leveled +3.0 +– ");
        assertThat(ComparisonPage.chart(outcome)).contains(">7.0<", ">–<").doesNotContain("NaN");
    }

    @Test
    void clientsCostsAreNotShownAsThoseOfARemoteStore() {
        assertThat(text(new ComparisonResults().contender("localhost:1", 1).outcome()))
                .contains("localhost:1: its server's settings")
                .containsPattern("localhost:1( +–){6} correct");
    }

    @Test
    void pageOpensWithTheSummaryChart() {
        assertThat(ComparisonPage.html(TWO)).containsPattern("</h1>\\s*<div[^>]*><svg class=\"bars\"");
    }

    @Test
    void eachLatencyTickHasItsOwnUnit() {
        assertThat(ComparisonPage.html(TWO))
                .contains(">500 µs<", ">1 ms<", ">percentile<")
                .doesNotContain(">µs<");
    }

    private static String text(ComparisonResult outcome) {
        return ComparisonText.details(outcome, UnaryOperator.identity())
                + ComparisonText.summary(outcome, UnaryOperator.identity());
    }

    @Test
    void outcomeSurvivesAsJson() {
        ComparisonResult again = Json.read(Json.write(TWO), ComparisonResult.class);

        assertThat(again).isEqualTo(TWO);
    }
}
