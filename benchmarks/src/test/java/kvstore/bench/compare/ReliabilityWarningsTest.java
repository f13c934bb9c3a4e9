package kvstore.bench.compare;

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
    void busyMachineWarningComesFirst() {
        assertThat(ReliabilityWarnings.of(new ComparisonResults()
                        .load(1.6)
                        .contender("map", 100, 100, 100)
                        .outcome()))
                .singleElement()
                .asString()
                .contains("load average was 1.6 on 2 cores");
    }

    @Test
    void warnsOfAssertionsFewRunsAndLargeSpread() {
        assertThat(ReliabilityWarnings.of(new ComparisonResults()
                        .assertions()
                        .contender("map", 100, 200)
                        .outcome()))
                .anySatisfy(doubt -> assertThat(doubt).startsWith("assertions were on"))
                .anySatisfy(doubt -> assertThat(doubt).startsWith("2 runs are too few"))
                .anySatisfy(doubt -> assertThat(doubt).startsWith("the runs differ by ±33 % in fillrandom by map."));
    }

    @Test
    void warnsOfVeryShortWorkloads() {
        assertThat(ReliabilityWarnings.of(
                        new ComparisonResults().contender("map", 1e9, 1e9, 1e9).outcome()))
                .singleElement()
                .asString()
                .startsWith("fillrandom took less than a twentieth of a second");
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
