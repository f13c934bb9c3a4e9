package kvstore.course.compare.engines;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import kvstore.Durability;
import kvstore.bench.report.Json;
import kvstore.bench.workload.Workload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ReportsTest {
    private static final String DOCS = "../docs/";
    private static final Report TWO = report(new ComparisonResults()
            .contender("leveled", 200e3, 210e3, 220e3)
            .contender(ComparisonResults.LONGEST_NAME, 50e3, 52.5e3, 55e3));

    private static Report report(ComparisonResults results) {
        return new Report(results.outcome(), List.of());
    }

    @Test
    void terminalOfEightyColumnsShowsTheDetailsEvenWithSignsSpelledOut() {
        String text = ComparisonText.summary(
                TWO, true, signs -> signs.replace("±", "+-").replace("×", "times"));

        assertThat(text.lines()).allMatch(line -> line.length() <= 80);
        assertThat(text)
                .containsPattern("leveled +210,000 \\+-10,000 +500 +990 +999 +100\n")
                .doesNotContain("±", "×");
    }

    @Test
    void wrongAnswersAreNotKeptBackAndYieldNoFindings() {
        Report wrong = report(
                new ComparisonResults().contender("map", 9, 9, 9).wrong(3).contender("lsm", 1, 1, 1));

        assertThat(List.of(ComparisonPage.markdown(wrong, DOCS, "x.svg"), ComparisonPage.html(wrong, DOCS)))
                .allSatisfy(page -> assertThat(page).contains("some were wrong").doesNotContain("Gains and costs"));
    }

    @Test
    void pageBeginsWithTheFindingsAndPlotsOnlyThemWithTheirUncertainty() {
        String page = ComparisonPage.html(TWO, DOCS);
        String top = page.substring(0, page.indexOf("All outcomes"));

        assertThat(top)
                .containsSubsequence("Gains and costs", "cost in put", "<figcaption>put, µs", "class=\"spread\"")
                .containsOnlyOnce("<figure>");
    }

    @Test
    void eachQuantityHasOneValueInTheFindingThePlotAndTheTable() {
        String page = ComparisonPage.html(TWO, DOCS);

        assertThat(page).contains("put: 19.0 vs 4.76 µs", ">19.0 ±1.0</text>", "<td>19.0 ±1.0</td>");
        assertThat(Pattern.compile("<tr><td>([^<]*)").matcher(page).results().map(row -> row.group(1)))
                .doesNotHaveDuplicates();
    }

    @Test
    void bothPagesLinkTheChapterOfACause() {
        assertThat(ComparisonPage.html(TWO, DOCS))
                .contains("<a href=\"../docs/week3/05-tiered-compaction.md\">chapter 3.5</a>");
        assertThat(ComparisonPage.markdown(TWO, DOCS, "x.svg"))
                .contains("[chapter 3.5](../docs/week3/05-tiered-compaction.md)", "](x.svg)", "Made by `./kv compare`");
        assertThat(ComparisonPage.chart(TWO)).contains(">" + ComparisonResults.LONGEST_NAME + "<", ">19.0 ±1.0<");
    }

    @Test
    void pageOfTwoWeeksLinksTheLaterWeekAndOmitsCountsThatNeitherHas() {
        Report weeks = report(new ComparisonResults().contender("week1", 1).contender("week2", 1));

        assertThat(ComparisonPage.html(weeks, DOCS))
                .contains("<a href=\"../docs/week2/README.md\">", "seek reads")
                .doesNotContain("a get searches");
    }

    @ParameterizedTest
    @EnumSource
    void chapterOfEachLessonExists(Lesson lesson) {
        assertThat(Path.of(DOCS, lesson.page())).isRegularFile();
    }

    @Test
    void pageNeedsNothingButItself() {
        assertThat(ComparisonPage.html(TWO, DOCS))
                .doesNotContain("<script", "http://", "https://", "url(", "<img", "NaN")
                .contains("flushes: 1 time, 200 ms", ">500 µs<", ">1 ms<", ">percentile<");
    }

    @Test
    void runThatWouldBeADotHasNoPlotOverTime() {
        Report brief =
                report(new ComparisonResults().reading(Workload.READRANDOM).contender("map", 1e6));

        assertThat(ComparisonPage.html(brief, DOCS)).doesNotContain("Throughput over time");
    }

    @Test
    void pagePlotsAndTabulatesTheTrends() {
        ComparisonResult growing = ComparisonResults.growing(
                new ComparisonResults().contender("lsm", 1).outcome(),
                new ComparisonResults().space(8, 1).contender("lsm", 1).outcome());

        assertThat(ComparisonPage.html(new Report(growing, List.of()), DOCS))
                .contains("space amplification, by number of keys", "<td>2 → 8</td>")
                .doesNotContain("NaN");
        assertThat(Json.read(Json.write(growing), ComparisonResult.class)).isEqualTo(growing);
    }

    @Test
    void everyOutputStatesTheSettings() {
        assertThat(List.of(
                        ComparisonResults.text(TWO, false),
                        ComparisonPage.html(TWO, DOCS),
                        ComparisonPage.markdown(TWO, DOCS, "x.svg")))
                .allSatisfy(output -> assertThat(output.replaceAll("\\s+", " "))
                        .contains(
                                "waits for no fsync",
                                "ext4",
                                "memtable 4MiB",
                                "leveled: filter 10, compression lz4, compaction leveled, cache 8MiB"));
    }

    @Test
    void settingOfOneContenderIsNotStatedForAll() {
        String text = new ComparisonResults()
                .contender("lsm:memtable=1MB", 1)
                .contender("lsm", 1)
                .text();

        assertThat(text).contains("memtable 4MiB").doesNotContain("memtable 1MiB", "cache");
    }

    @ParameterizedTest
    @CsvSource({"SYNC, every write waits for an fsync", "OS, waits for no fsync", "INTERVAL, fsync every write"})
    void settingsStateWhenWritesAreFsynced(Durability mode, String expected) {
        assertThat(new ComparisonResults()
                        .durability(mode)
                        .contender("week1", 1)
                        .text()
                        .replaceAll("\\s+", " "))
                .contains(expected);
    }
}
