package kvstore.course.compare.engines;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReliabilityWarningsTest {
    @Test
    void quietMachineAndEvenRunsGiveNoReasonToDoubt() {
        assertThat(ReliabilityWarnings.of(
                        new ComparisonResults().contender("map", 100, 101, 102).outcome()))
                .isEmpty();
    }

    @Test
    void warnsOfProgramsThatRanMeanwhile() {
        assertThat(ReliabilityWarnings.of(new ComparisonResults()
                        .otherLoad(0.8)
                        .contender("map", 100, 100, 100)
                        .outcome()))
                .singleElement()
                .asString()
                .contains("other programs used 80 % of the processors");
    }

    @Test
    void loadAverageThatABuildLeftBehindIsNoReasonToWarn() {
        assertThat(ReliabilityWarnings.of(new ComparisonResults()
                        .load(1.9)
                        .contender("map", 100, 100, 100)
                        .outcome()))
                .isEmpty();
    }

    @Test
    void warnsOfAssertionsAndFewRuns() {
        assertThat(ReliabilityWarnings.of(new ComparisonResults()
                        .assertions()
                        .contender("map", 100, 200)
                        .outcome()))
                .anySatisfy(doubt -> assertThat(doubt).startsWith("assertions were on"))
                .anySatisfy(doubt -> assertThat(doubt).startsWith("a time needs 3 runs"));
    }

    @Test
    void namesAContenderWithTooFewRunsSuchAsThatOfABaseline() {
        ComparisonResults results =
                new ComparisonResults().contender("map", 100).contender("lsm", 900, 900, 900);

        assertThat(ReliabilityWarnings.of(results.outcome()))
                .containsExactly("a time needs 3 runs to be a finding, and map had fewer: raise --runs.");
        assertThat(results.text()).contains("MEDIAN of 1 to 3 runs");
    }

    @Test
    void warnsOfVeryShortWorkloads() {
        assertThat(ReliabilityWarnings.of(
                        new ComparisonResults().contender("map", 1e9, 1e9, 1e9).outcome()))
                .singleElement()
                .asString()
                .startsWith("fillrandom took less than 2 ms");
    }

    @Test
    void shortWorkloadBesideAFarLongerOneIsNoReasonToWarn() {
        ComparisonResults results =
                new ComparisonResults().contender("map", 1e9, 1e9, 1e9).contender("lsm", 100, 100, 100);

        assertThat(ReliabilityWarnings.of(results.outcome())).isEmpty();
        assertThat(ReliabilityWarnings.of(
                        results.contender("leveled", 1e9, 1e9, 1e9).outcome()))
                .hasSize(1);
    }

    @Test
    void bothKindsOfReportWarnOfARamDisk() {
        ComparisonResult outcome = new ComparisonResults()
                .fileSystem("tmpfs")
                .contender("map", 100, 100, 100)
                .outcome();

        assertThat(ReliabilityWarnings.of(outcome)).singleElement().asString().contains("RAM disk (tmpfs)", "--in DIR");
        assertThat(outcome.machine().warning()).contains("RAM disk (tmpfs)");
    }
}
