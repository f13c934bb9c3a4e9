package kvstore.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import kvstore.bench.workload.Workload;
import org.junit.jupiter.api.Test;

class VerdictTest {
    @Test
    void ratioIsFormedRunByRun() {
        ComparisonResult outcome = new ComparisonResults()
                .contender("map", 200, 100, 300)
                .contender("lsm", 100, 50, 150)
                .outcome();

        assertThat(sentence(outcome)).startsWith("lsm wrote 2.00 ± 0.00 × slower than map");
    }

    @Test
    void differenceWithinTheSpreadIsIgnored() {
        ComparisonResult outcome = new ComparisonResults()
                .contender("map", 100, 100, 100)
                .contender("lsm", 90, 110, 130)
                .outcome();

        assertThat(sentence(outcome))
                .isEqualTo("lsm and map wrote at speeds that cannot be told apart: the ratio, 1.10 ± 0.20 ×, is within"
                        + " the spread.");
    }

    @Test
    void largeRatioWithinTheSpreadIsNotReportedAsEqualSpeed() {
        ComparisonResult outcome = new ComparisonResults()
                .contender("map", 100, 100, 100)
                .contender("lsm", 90, 256, 416)
                .outcome();

        assertThat(sentence(outcome))
                .contains("cannot be told apart", "2.56 ± 1.63 ×")
                .doesNotContain("as fast as");
    }

    @Test
    void aSmallDifferenceIsNotSaidToBeWithinASpreadThatIsSmaller() {
        ComparisonResult outcome = new ComparisonResults()
                .contender("map", 100, 100, 100)
                .contender("lsm", 103, 103, 103)
                .outcome();

        assertThat(sentence(outcome))
                .isEqualTo("lsm wrote as fast as map: the difference, 1.03 ± 0.00 ×, is too small to count.");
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

        assertThat(sentence(apart)).startsWith("lsm wrote 3.00 × faster than map in one run; ");
        assertThat(sentence(alike))
                .isEqualTo("lsm wrote as fast as map in one run: the difference, 1.03 ×, is too small to count.");
    }

    @Test
    void reasonsComeFromTheSlowerEnginesStats() {
        ComparisonResult outcome = new ComparisonResults()
                .contender("map", 300, 300, 300)
                .stat("writers_held", 250)
                .stat("flushes", 4)
                .contender("lsm", 100, 100, 100)
                .outcome();

        assertThat(sentence(outcome))
                .endsWith(
                        "slower than map, because lsm's writers had to wait for flushes for 250 of 1,000 ms, and another"
                                + " thread of lsm wrote out 4 memtables as tables.");
    }

    @Test
    void twoReasonsReadAsTwoSentences() {
        ComparisonResult outcome = new ComparisonResults()
                .reading(Workload.READRANDOM)
                .contender("map", 300, 300, 300)
                .stat("num_sstables", 3)
                .stat("cache_misses", 9)
                .stat("cache_hits", 1)
                .contender("leveled", 100, 100, 100)
                .outcome();

        assertThat(sentence(outcome))
                .endsWith(
                        "because map has everything in memory while leveled has 3 tables to look into, and 90 % of the"
                                + " blocks that leveled needed were not in its cache.");
    }

    @Test
    void filtersExplainGetsButNotScans() {
        assertThat(sentence(filtered(Workload.READRANDOM)))
                .endsWith("faster than lsm, because filters spared leveled 90 % of its looks into tables.");
        assertThat(sentence(filtered(Workload.READSEQ)))
                .endsWith("faster than lsm; their statistics do not explain why.");
    }

    private static ComparisonResult filtered(Workload workload) {
        return new ComparisonResults()
                .reading(workload)
                .contender("lsm", 100, 100, 100)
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

        assertThat(sentence(outcome)).endsWith("slower than map in one run; their statistics do not explain why.");
    }

    private static String sentence(ComparisonResult outcome) {
        return Verdict.of(outcome).get(0).sentence();
    }
}
