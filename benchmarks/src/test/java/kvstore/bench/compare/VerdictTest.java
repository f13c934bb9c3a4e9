package kvstore.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import kvstore.bench.workload.Workload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VerdictTest {
    @ParameterizedTest
    @CsvSource({"map, lsm, faster", "lsm, map, slower"})
    void engineThatWinsEveryRunIsNotTiedByAnOutlier(String slow, String fast, String direction) {
        ComparisonResult outcome = new ComparisonResults()
                .contender(slow, 100, 100, 100)
                .contender(fast, 300, 1_700, 5_700)
                .outcome();

        assertThat(sentence(outcome)).isEqualTo("lsm writes 17.00 × " + direction + " than map (3.00 to 57.00).");
    }

    @Test
    void ratioIsFormedRunByRun() {
        ComparisonResult outcome = new ComparisonResults()
                .contender("map", 200, 100, 300)
                .contender("lsm", 100, 50, 150)
                .outcome();

        assertThat(sentence(outcome)).startsWith("lsm writes 2.00 × slower than map (2.00 to 2.00)");
    }

    @Test
    void differenceWithinTheSpreadIsIgnored() {
        ComparisonResult outcome = new ComparisonResults()
                .contender("map", 100, 100, 100)
                .contender("lsm", 90, 110, 130)
                .outcome();

        assertThat(sentence(outcome))
                .isEqualTo("lsm and map cannot be told apart: the ratio ranges from 0.90 to 1.30.");
    }

    @Test
    void largeRatioWithinTheSpreadIsNotReportedAsEqualSpeed() {
        ComparisonResult outcome = new ComparisonResults()
                .contender("map", 100, 100, 100)
                .contender("lsm", 90, 256, 416)
                .outcome();

        assertThat(sentence(outcome))
                .contains("cannot be told apart", "from 0.90 to 4.16")
                .doesNotContain("as fast as");
    }

    @Test
    void aSmallDifferenceIsNotSaidToBeWithinASpreadThatIsSmaller() {
        ComparisonResult outcome = new ComparisonResults()
                .contender("map", 100, 100, 100)
                .contender("lsm", 103, 103, 103)
                .outcome();

        assertThat(sentence(outcome))
                .isEqualTo("lsm writes as fast as map: the difference, 1.03 × (1.03 to 1.03), is too small to count.");
    }

    @Test
    void singleRunIsLabeledAndHasNoSpread() {
        ComparisonResult apart = new ComparisonResults()
                .contender("map", 100)
                .contender("lsm", 300)
                .outcome();
        ComparisonResult alike = new ComparisonResults()
                .contender("map", 100)
                .contender("lsm", 103)
                .outcome();

        assertThat(sentence(apart)).startsWith("lsm writes 3.00 × faster than map in one run.");
        assertThat(sentence(alike))
                .isEqualTo("lsm writes as fast as map in one run: the difference, 1.03 ×, is too small to count.");
    }

    @Test
    void countersAreObservationsAndNotCauses() {
        ComparisonResult outcome = new ComparisonResults()
                .reading(Workload.READRANDOM)
                .contender("map", 300, 300, 300)
                .stat("read_amplification", 3)
                .stat("cache_misses", 9)
                .stat("cache_hits", 1)
                .contender("leveled", 100, 100, 100)
                .outcome();

        assertThat(sentence(outcome))
                .endsWith(
                        "slower than map (3.00 to 3.00). Observed: leveled searches up to 3 tables, map only memory; 90 % of leveled's block reads missed the cache.");
    }

    @Test
    void filtersAreMentionedForGetsButNotScans() {
        assertThat(sentence(filtered("lsm", 3, Workload.READRANDOM)))
                .endsWith(
                        "faster than lsm (3.00 to 3.00). Observed: leveled's Bloom filters avoided 90 % of table lookups.");
        assertThat(sentence(filtered("lsm", 3, Workload.READSEQ))).endsWith("faster than lsm (3.00 to 3.00).");
    }

    private static ComparisonResult filtered(String slow, int tables, Workload workload) {
        return new ComparisonResults()
                .reading(workload)
                .stat("num_sstables", tables)
                .stat("read_amplification", tables)
                .contender(slow, 100, 100, 100)
                .stat("filter_ruled_out", 90)
                .stat("filter_found", 10)
                .contender("leveled", 300, 300, 300)
                .outcome();
    }

    @Test
    void noReasonIsGivenWithoutEvidence() {
        ComparisonResult outcome = new ComparisonResults()
                .contender("map", 300)
                .contender("lsm", 100)
                .outcome();

        assertThat(sentence(outcome)).endsWith("slower than map in one run.");
    }

    @ParameterizedTest
    @CsvSource({"map, 0", "simple-leveled, 3"})
    void filtersAreNotMentionedAgainstAnEngineWithoutTablesOrFilterStatistics(String slow, int tables) {
        assertThat(sentence(filtered(slow, tables, Workload.READMISSING))).doesNotContain("filters");
    }

    @Test
    void engineWithoutStatisticsIsNotAssumedToHaveNoTables() {
        ComparisonResult outcome = new ComparisonResults()
                .reading(Workload.READRANDOM)
                .contender("simple-lsm", 300)
                .stat("num_sstables", 3)
                .contender("lsm", 100)
                .outcome();

        assertThat(sentence(outcome)).isEqualTo("simple-lsm reads 3.00 × faster than lsm in one run.");
    }

    /** The workload takes lsm 1,000 ms and leveled 2,000 ms. */
    @ParameterizedTest
    @CsvSource({
        "FILLRANDOM, 0, 800, write stalls account for about 80 % of the gap.",
        "FILLRANDOM, 0, 1200, write stalls account for the whole gap.",
        "FILLRANDOM, 0, 400, in one run.",
        "FILLRANDOM, 600, 800, in one run.",
        "READWHILEWRITING, 0, 800, in one run."
    })
    void stallsAreTheCauseOnlyIfTheyCoverMostOfAWritersGap(Workload workload, long fast, long slow, String ending) {
        ComparisonResult outcome = new ComparisonResults()
                .reading(workload)
                .stat("writers_held", fast)
                .contender("lsm", 1e6)
                .stat("writers_held", slow)
                .contender("leveled", 5e5)
                .outcome();

        assertThat(sentence(outcome)).endsWith(ending);
    }

    @ParameterizedTest
    @CsvSource({
        "260, 0, in one run.",
        "700, 0, garbage collections account for about 70 % of the gap.",
        "700, 2000, in one run."
    })
    void collectionsAreTheCauseOnlyIfTheirTimedPartCoversMostOfTheGap(int millis, int untimed, String ending) {
        ComparisonResult outcome = new ComparisonResults()
                .contender("map", 1e6)
                .collected(millis)
                .untimed(untimed)
                .contender("lsm", 5e5)
                .outcome();

        assertThat(sentence(outcome)).endsWith(ending);
    }

    @ParameterizedTest
    @CsvSource({
        "map lsm leveled, lsm/map leveled/lsm",
        "simple-lsm simple-leveled leveled, simple-leveled/simple-lsm simple-leveled/leveled",
        "leveled map, leveled/map",
        "simple-map simple-lsm simple-leveled, simple-lsm/simple-map simple-leveled/simple-lsm",
        "my-simple-lsm simple-lsm my-lsm lsm, my-simple-lsm/simple-lsm simple-lsm/lsm my-lsm/lsm",
        "my-simple-lsm lsm, my-simple-lsm/lsm",
        "lsm leveled:filter=0 leveled, leveled:filter=0/leveled leveled/lsm",
        "leveled:filter=5 leveled:filter=0, leveled:filter=0/leveled:filter=5",
        "simple-map leveled, leveled/simple-map",
        "map leveled localhost:1, leveled/map localhost:1/leveled"
    })
    void eachEngineIsComparedWithItsClosestRelative(String engines, String pairs) {
        ComparisonResults results = new ComparisonResults();
        for (String engine : engines.split(" ", -1)) {
            results.contender(engine, 100);
        }

        assertThat(Verdict.of(results.outcome()))
                .map(verdict -> verdict.other() + "/" + verdict.base())
                .containsExactly(pairs.split(" ", -1));
    }

    private static String sentence(ComparisonResult outcome) {
        return Verdict.of(outcome).get(0).sentence();
    }
}
