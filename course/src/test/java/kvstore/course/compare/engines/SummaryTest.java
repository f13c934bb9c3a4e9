package kvstore.course.compare.engines;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.UnaryOperator;
import kvstore.bench.report.Json;
import kvstore.bench.workload.Workload;
import org.junit.jupiter.api.Test;

class SummaryTest {
    private static final ComparisonResult GROWING =
            ComparisonResults.growing(withTables(2), withTables(8), withTables(28));

    @Test
    void timeOfSeveralThreadsIsTheirMeanLatency() {
        assertThat(summary(new ComparisonResults()
                        .threads(8)
                        .contender("map", 16_000)
                        .outcome()))
                .containsPattern("put, µs +500 ±\\?");
    }

    @Test
    void countsComeFirstAndEachSizeHasItsTable() {
        assertThat(summary(GROWING))
                .containsPattern("(?s)With 1,000 keys.*files read per seek +2 +3\n.*MEASURED.*put, µs"
                        + ".*With 3,000 keys.*files read per seek +28 +3\n");
    }

    @Test
    void eachFindingHasItsEvidenceItsClassAndItsChapter() {
        assertThat(summary(GROWING).replaceAll(" +", " ")).contains("""
                leveled against lsm:
                 gain scans 3 vs 28 files read (9.3×) Levels, deeper 3.5
                """);
    }

    @Test
    void changedSettingIsTheCauseOfItsFindings() {
        ComparisonResult outcome = new ComparisonResults()
                .filesPerSeek(3)
                .contender("leveled", 1e6, 1e6, 1e6)
                .filesPerSeek(28)
                .contender("leveled:filter=0", 1e5, 1e5, 1e5)
                .outcome();

        assertThat(summary(outcome)).containsPattern("cost scans .* BloomFilter, deeper 3.1");
    }

    @Test
    void filesOfAMissingGetAreShownOnlyBeyondFalsePositives() {
        ComparisonResults results = new ComparisonResults().filesPerMiss(0.02).contender("leveled", 1);
        assertThat(summary(results.outcome())).doesNotContain("per missing get");

        results.filesPerMiss(2).contender("leveled:filter=0", 1);
        assertThat(summary(results.outcome())).containsPattern("files per missing get +0.02 +2\n");
    }

    @Test
    void costOfCompressionIsNamedAgainstAnEarlierWeek() {
        ComparisonResults results = new ComparisonResults();
        List.of("simple-lsm", "simple-leveled", "leveled").forEach(name -> results.contender(name, 1));

        assertThat(summary(results.outcome()).replaceAll("\\s+", " "))
                .contains("simple-leveled against simple-lsm (it compresses")
                .containsOnlyOnce("slows puts and reads");
    }

    @Test
    void smallDifferenceInACountIsNotNamed() {
        assertThat(summary(withTables(5))).contains("leveled against lsm: no clear gain or cost");
    }

    @Test
    void findingsDoNotDependOnTheTimes() {
        for (double rate : new double[] {190, 210, 900}) {
            ComparisonResult outcome = new ComparisonResults()
                    .contender("map", rate, rate, rate)
                    .contender("lsm", 100, 100, 100)
                    .outcome();

            assertThat(summary(outcome)).contains("lsm against map: no clear gain or cost in the counts");
        }
    }

    @Test
    void topicIsNeverBothAGainAndACost() {
        ComparisonResult outcome = new ComparisonResults()
                .reading(Workload.SEEKRANDOM)
                .filesPerSeek(28)
                .contender("lsm", 500e3, 500e3, 500e3)
                .filesPerSeek(3)
                .contender("leveled", 100e3, 100e3, 100e3)
                .outcome();

        assertThat(summary(outcome))
                .contains("gain scans")
                .doesNotContain("cost scans")
                .containsPattern("seek, µs +2.00 +10.0\n");
    }

    @Test
    void fourEnginesShareOneTableAndAFifthGetsAnother() {
        ComparisonResults results = new ComparisonResults();
        List.of("lsm", "leveled", "leveled:filter=0", ComparisonResults.LONGEST_NAME)
                .forEach(name -> results.contender(name, 700, 800, 900));
        String four = summary(results.outcome());
        String five = summary(results.contender("map", 1, 1, 1).outcome());

        assertThat(four).containsOnlyOnce("COUNTED").containsPattern("lsm +leveled +0 +tiered|filter=0 +tiered");
        assertThat(five.lines())
                .allMatch(line -> line.length() <= 80)
                .filteredOn(line -> line.startsWith("COUNTED"))
                .hasSize(2);
    }

    @Test
    void wrongResultAtASmallerSizeSuppressesTheSummaryAndSaysWhere() {
        ComparisonResult outcome = ComparisonResults.growing(
                new ComparisonResults().wrong(1).contender("lsm", 1).outcome(),
                new ComparisonResults().contender("lsm", 1).outcome());

        assertThat(summary(outcome).replaceAll("\\s+", " "))
                .contains("No summary, because lsm had WRONG results", "1 in fillrandom")
                .doesNotContain("COUNTED", "correct");
    }

    @Test
    void whatIsNotMeasuredIsADashAndNoFinding() {
        ComparisonResult outcome = new ComparisonResults()
                .filesPerSeek(28)
                .contender("lsm", 1)
                .contender("localhost:1", 1)
                .outcome();

        assertThat(summary(outcome))
                .containsPattern("files read per seek +28 +–\n")
                .containsPattern("live heap, MB +300 ±\\? +–\n")
                .contains("no clear gain or cost");
    }

    @Test
    void pagePlotsAndTabulatesTheTrends() {
        assertThat(ComparisonPage.html(GROWING))
                .contains("files read per seek, by number of keys", "<td>2 → 8 → 28</td>", "gain: scans")
                .doesNotContain("NaN");
    }

    @Test
    void valueThatFollowsOnlyZerosIsPlottedAsAPoint() {
        String page = ComparisonPage.html(ComparisonResults.growing(withTables(0), withTables(8)));
        int plot = page.indexOf("files read per seek, by number of keys");

        assertThat(page.substring(plot, page.indexOf("</svg>", plot))).containsOnlyOnce("<circle");
    }

    @Test
    void allSizesSurviveAsJson() {
        assertThat(Json.read(Json.write(GROWING), ComparisonResult.class)).isEqualTo(GROWING);
    }

    private static ComparisonResult withTables(int tables) {
        return new ComparisonResults()
                .filesPerSeek(tables)
                .contender("lsm", 500e3, 500e3, 500e3)
                .filesPerSeek(3)
                .contender("leveled", 100e3, 100e3, 100e3)
                .outcome();
    }

    private static String summary(ComparisonResult outcome) {
        return ComparisonText.summary(outcome, UnaryOperator.identity());
    }
}
