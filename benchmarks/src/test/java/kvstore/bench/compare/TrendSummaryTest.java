package kvstore.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import kvstore.bench.report.Json;
import kvstore.bench.workload.Workload;
import org.junit.jupiter.api.Test;

class TrendSummaryTest {
    private static final ComparisonResult GROWING =
            ComparisonResults.growing(withTables(2), withTables(8), withTables(28));

    @Test
    void timeOfSeveralThreadsIsTheirMeanLatency() {
        assertThat(summary(new ComparisonResults()
                        .threads(8)
                        .contender("map", 16_000)
                        .outcome()))
                .containsPattern("put, µs +█ 50[01]");
    }

    @Test
    void barsOfARowShareOneScale() {
        assertThat(summary(GROWING)).containsPattern("tables per seek +2.0 ▂▃█ 28 +3.0 ▂▂▂ 3.0");
    }

    @Test
    void eachWeekHasItsGainsAndItsCosts() {
        assertThat(TrendSummary.of(GROWING))
                .endsWith(
                        "Week 3: leveled vs lsm",
                        "  gains: scans (3.0 vs 28 tables)",
                        "  costs: writes (10 vs 2.0 µs)");
    }

    @Test
    void smallDifferenceInACountIsNotNamed() {
        assertThat(summary(withTables(5))).contains("gains: none by a clear margin");
    }

    @Test
    void timeIsNotNamedUnlessAllRunsAgree() {
        ComparisonResult outcome = new ComparisonResults()
                .contender("map", 500, 500, 200)
                .contender("lsm", 100, 100, 100)
                .outcome();

        assertThat(summary(outcome)).contains("costs: none by a clear margin");
    }

    @Test
    void betterCountDoesNotHideAWorseTime() {
        ComparisonResult outcome = new ComparisonResults()
                .reading(Workload.SEEKRANDOM)
                .stat("num_sstables", 28)
                .contender("lsm", 500e3)
                .stat("read_amplification", 3)
                .contender("leveled", 100e3)
                .outcome();

        assertThat(summary(outcome)).contains("gains: scans (3.0 vs 28 tables)", "costs: scans (10 vs 2.0 µs)");
    }

    @Test
    void columnsThatDoNotFitContinueInAnotherTable() {
        ComparisonResults results = new ComparisonResults();
        List.of("lsm", "leveled", "leveled:filter=0", "leveled:cache=0", ComparisonResults.LONGEST_NAME)
                .forEach(name -> results.contender(name, 1));

        assertThat(TrendSummary.of(results.outcome()))
                .allMatch(line -> line.length() <= 80)
                .filteredOn(line -> line.startsWith("lower is better"))
                .hasSize(2);
    }

    @Test
    void wrongResultAtASmallerSizeSuppressesTheSummary() {
        ComparisonResult outcome = ComparisonResults.growing(
                new ComparisonResults().wrong(1).contender("lsm", 1).outcome(),
                new ComparisonResults().contender("lsm", 1).outcome());

        assertThat(summary(outcome)).isEqualTo("No summary, because some results were WRONG.");
    }

    @Test
    void remoteStoreHasNoLocalCosts() {
        assertThat(summary(new ComparisonResults().contender("localhost:1", 1).outcome()))
                .contains("put, µs")
                .doesNotContain("heap", "fsyncs", "bytes");
    }

    @Test
    void pagePlotsAndTabulatesTheTrends() {
        assertThat(ComparisonPage.html(GROWING))
                .contains("tables per seek, by number of keys", "<td>2.0 → 8.0 → 28</td>", "Costs: writes")
                .doesNotContain("NaN");
    }

    @Test
    void valueThatFollowsOnlyZerosIsPlottedAsAPoint() {
        String page = ComparisonPage.html(ComparisonResults.growing(withTables(0), withTables(8)));

        int plot = page.indexOf("tables per seek, by number of keys");
        assertThat(page.substring(plot, page.indexOf("</svg>", plot))).containsOnlyOnce("<circle");
    }

    @Test
    void allSizesSurviveAsJson() {
        assertThat(Json.read(Json.write(GROWING), ComparisonResult.class)).isEqualTo(GROWING);
    }

    private static ComparisonResult withTables(int tables) {
        return new ComparisonResults()
                .stat("num_sstables", tables)
                .contender("lsm", 500e3)
                .stat("read_amplification", 3)
                .contender("leveled", 100e3)
                .outcome();
    }

    private static String summary(ComparisonResult outcome) {
        return String.join("\n", TrendSummary.of(outcome));
    }
}
