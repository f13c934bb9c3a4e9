package kvstore.course.compare.engines;

import static org.assertj.core.api.Assertions.assertThat;

import kvstore.bench.workload.Workload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpeedComparisonTest {
    @ParameterizedTest
    @CsvSource({"map, lsm, faster", "lsm, map, slower"})
    void oneOutlierAmongNineRunsDoesNotHideAWinner(String slow, String fast, String direction) {
        ComparisonResult outcome = new ComparisonResults()
                .contender(slow, 100, 100, 100, 100, 100, 100, 100, 100, 100)
                .contender(fast, 50, 1_600, 1_700, 1_700, 1_700, 1_700, 1_700, 1_800, 5_700)
                .outcome();

        assertThat(sentence(outcome)).isEqualTo("lsm writes 17× " + direction + " than map.");
    }

    @Test
    void ratioIsThatOfThePrintedRates() {
        ComparisonResult outcome = new ComparisonResults()
                .contender("map", 1_300, 1_440, 1_800)
                .contender("lsm", 100, 144, 170)
                .outcome();

        assertThat(ComparisonText.details(outcome, text -> text))
                .containsPattern("map +1,400 +±400 ")
                .containsPattern("lsm +140 +±50 ")
                .contains("lsm writes 10× slower than map");
    }

    @ParameterizedTest
    @CsvSource({"90, 110, 130", "90, 256, 416", "103, 103, 103"})
    void differenceWithinTheIntervalsOrBelowATwentiethIsNotClaimed(double low, double median, double high) {
        ComparisonResult outcome = new ComparisonResults()
                .contender("map", 100, 100, 100)
                .contender("lsm", low, median, high)
                .outcome();

        assertThat(sentence(outcome)).isEqualTo("lsm and map cannot be told apart.");
    }

    @Test
    void singleRunIsLabeled() {
        ComparisonResult outcome = new ComparisonResults()
                .contender("map", 100)
                .contender("lsm", 300)
                .outcome();

        assertThat(sentence(outcome)).isEqualTo("lsm writes 3× faster than map in one run.");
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
                        "slower than map. Observed: leveled searches up to 3 tables, map only memory; 90 % of leveled's block reads missed the cache.");
    }

    @Test
    void filtersAreMentionedForGetsButNotScans() {
        assertThat(sentence(filtered("lsm", 3, Workload.READRANDOM)))
                .endsWith("faster than lsm. Observed: leveled's Bloom filters avoided 90 % of table lookups.");
        assertThat(sentence(filtered("lsm", 3, Workload.READSEQ))).endsWith("faster than lsm.");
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

        assertThat(sentence(outcome)).isEqualTo("lsm reads 3× slower than simple-lsm in one run.");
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
        "simple-lsm simple-leveled leveled, simple-leveled/simple-lsm leveled/simple-leveled",
        "leveled map, leveled/map",
        "simple-map simple-lsm simple-leveled, simple-lsm/simple-map simple-leveled/simple-lsm",
        "my-simple-lsm simple-lsm my-lsm lsm, my-simple-lsm/simple-lsm my-lsm/lsm lsm/simple-lsm",
        "own-lsm my-simple-lsm simple-lsm, own-lsm/simple-lsm my-simple-lsm/simple-lsm",
        "my-simple-lsm lsm, lsm/my-simple-lsm",
        "lsm leveled:filter=0 leveled, leveled:filter=0/leveled leveled/lsm",
        "leveled:filter=5 leveled:filter=0, leveled:filter=0/leveled:filter=5",
        "leveled simple-map, leveled/simple-map",
        "simple-map leveled, leveled/simple-map",
        "map leveled localhost:1, leveled/map localhost:1/leveled"
    })
    void eachEngineIsComparedWithItsClosestRelative(String engines, String pairs) {
        ComparisonResults results = new ComparisonResults();
        for (String engine : engines.split(" ", -1)) {
            results.contender(engine, 100);
        }

        assertThat(SpeedComparison.of(results.outcome()))
                .map(verdict -> verdict.other() + "/" + verdict.base())
                .containsExactly(pairs.split(" ", -1));
    }

    private static String sentence(ComparisonResult outcome) {
        return SpeedComparison.of(outcome).get(0).sentence();
    }
}
