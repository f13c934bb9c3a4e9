package kvstore.bench.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.store.Subjects;
import kvstore.bench.workload.Plan;
import kvstore.bench.workload.Workload;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemoryTest {
    /** Writes more than all memtables can hold, so a flush completes before the last put does. */
    private static final Plan PLAN = new Plan(List.of(Workload.FILLRANDOM), 60_000, 100, 1, 1 << 20, 1 << 20, 10, 7);

    private static final MachineInfo MACHINE =
            new MachineInfo("a processor", 2, 8L << 30, "Linux 6", "ext4", "a JVM", 0.1);

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"lsm", "leveled"})
    @LongTest
    void aLongFillYieldsMemoryAndPausesAndFindsItsKeys(String engine) throws Exception {
        Map<String, Double> metrics =
                LongFill.run(Subjects.named(engine), PLAN, directory, true).metrics();

        assertThat(metrics.get("kept")).isEqualTo(1.0);
        assertThat(metrics.get("flushes")).isPositive();
        assertThat(metrics.get("longestMillis")).isPositive();
        assertThat(metrics).containsEntry("checked", 60_000.0);
        assertThat(metrics.get("read.peakAnonymousBytes")).isGreaterThanOrEqualTo(metrics.get("peakAnonymousBytes"));
        assertThat(metrics).containsKeys("peakAnonymousBytes", "peakFileBytes", "writers_held", "writers_slowed");
    }

    @Test
    void stopsOfAllThreadsAreFoundInJavasLog() {
        PauseLog log = PauseLog.parse(List.of(
                "[0.5s][info][gc] Using G1",
                "[1.234s][info][gc] GC(0) Pause Young (Normal) (G1 Evacuation Pause) 24M->4M(256M) 3.456ms",
                "[1.235s][info][safepoint   ] Safepoint \"G1CollectForAllocation\", Time since last: 9 ns, Reaching"
                        + " safepoint: 100 ns, At safepoint: 200 ns, Total: 3500000 ns",
                "[2.235s][info][safepoint   ] Safepoint \"Deoptimize\", Time since last: 9 ns, Reaching safepoint: 100 ns,"
                        + " Cleanup: 3 ns, At safepoint: 200 ns, Total: 500000 ns"));

        assertThat(log).isEqualTo(new PauseLog(1, 3.456, 2, 3.5, 4.0));
    }

    @Test
    void reportShowsPeakMemoryAndPauses() {
        String page = MemorySection.of(report(300e6, 250e6, 60));

        assertThat(page)
                .contains("| peak resident, MB | 300 |", "| peak without files, MB | 250 |")
                .contains("| longest pause, ms | 60.0 |", "| writer slowed down, ms | 5 |");
    }

    @Test
    void memoryOnlyReportOmitsPauses() {
        MemoryReport.Found found = new MemoryReport.Found(
                Map.of("kept", 1.0, "checked", 60_000.0, "read.peakAnonymousBytes", 300e6), Map.of(), List.of());
        String page = MemorySection.of(
                new MemoryReport("c", MACHINE, PLAN, List.of("-Xmx512m"), List.of(), Map.of("leveled", found)));

        assertThat(page)
                .contains("all of them right | 60,000 |")
                .contains("| the same without files, MB | 300 |")
                .doesNotContain("pause");
    }

    @Test
    void failedFillIsReportedWithoutMeasurements() {
        MemoryReport.Found nothing = new MemoryReport.Found(Map.of(), Map.of(), List.of("-Xmx512m: out of memory"));
        String page =
                MemorySection.of(new MemoryReport("c", MACHINE, PLAN, List.of(), List.of(), Map.of("lsm", nothing)));

        assertThat(page).contains("out of memory").doesNotContain("peak resident");
    }

    private static MemoryReport report(double resident, double anonymous, double longestMillis) {
        MemoryReport.Found found = new MemoryReport.Found(
                Map.of("kept", 1.0, "peakResidentBytes", resident, "peakAnonymousBytes", anonymous),
                Map.of("seconds", 2.0, "longestMillis", longestMillis, "longestStopMillis", 3.0, "writers_slowed", 5.0),
                List.of());
        return new MemoryReport(
                "benchmarks/run memory", MACHINE, PLAN, List.of("-Xmx512m"), List.of("-Xmx1g"), Map.of("lsm", found));
    }
}
