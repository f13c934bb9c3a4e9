package kvstore.bench.growth;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.report.Json;
import kvstore.bench.store.StoreInfo;
import org.junit.jupiter.api.Test;

class GrowthTest {
    private static final GrowthSettings SETTINGS = new GrowthSettings(20_000, 64 << 20, 40_000, 0, 7);
    private static final MachineInfo MACHINE =
            new MachineInfo("a processor", 2, 8L << 30, "Linux 6", "ext4", "a JVM", 0.1);

    @Test
    void aFailureIsAGapWithItsReason() {
        GrowthPages pages = new GrowthPages(report(), GrowthNotes.parse(""));

        assertThat(pages.markdown())
                .contains("| 10,000 | 200k | 100k |")
                .contains("| 20,000 | 150k | – |")
                .contains("- rocksdb, bytes of keys and values 20,000: out of memory");
        assertThat(pages.html()).contains("rocksdb, bytes of keys and values 20,000: out of memory");
    }

    @Test
    void notesAppearBelowTheirPlots() {
        GrowthNotes notes = GrowthNotes.parse("""
                # Notes
                At the beginning.

                ## sizes-readrandom
                It bends where `2` tables are.
                """);
        GrowthPages pages = new GrowthPages(report(), notes);

        assertThat(pages.markdown())
                .containsSubsequence(
                        "At the beginning.",
                        "sizes-readrandom.svg",
                        "It bends where `2` tables are.",
                        "sizes-fillrandom.svg");
        assertThat(pages.html()).contains("<p>It bends where <code>2</code> tables are.</p>");
    }

    @Test
    void thePageWithThePlotsNeedsNothingFromElsewhere() {
        assertThat(new GrowthPages(report(), GrowthNotes.parse("")).html())
                .contains("<svg")
                .doesNotContain("http")
                .doesNotContain("<script");
    }

    @Test
    void reportIsUnchangedByAJsonRoundTrip() {
        GrowthReport again = Json.read(Json.write(report()), GrowthReport.class);

        assertThat(again).isEqualTo(report());
    }

    @Test
    void reportThatNamesItsSweepStillLoads() {
        String old = Json.write(report())
                .replace("\"step\"", "\"sweep\": \"SIZES\", \"step\"")
                .replace("\"points\"", "\"sweeps\": [\"SIZES\"], \"points\"")
                .replace("\"dataBytes\"", "\"mostEntries\": 172, \"dataBytes\"");

        assertThat(Json.read(old, GrowthReport.class)).isEqualTo(report());
    }

    @Test
    void ofSeveralRoundsTheMedianIsShown() {
        List<GrowthPoint> points = new ArrayList<>();
        for (double rate : new double[] {30, 10, 20}) {
            points.add(new GrowthPoint(4, "lsm", Map.of("fillsync", rate), ""));
        }
        GrowthReport report = new GrowthReport("c", MACHINE, SETTINGS, List.of(), 3, List.of(), points);

        assertThat(report.median(4, "lsm", "fillsync")).hasValue(20);
        assertThat(report.median(8, "lsm", "fillsync")).isEmpty();
    }

    private static GrowthReport report() {
        List<GrowthPoint> points = List.of(
                point(10_000, "lsm", 200_000),
                point(10_000, "rocksdb", 100_000),
                point(20_000, "lsm", 150_000),
                new GrowthPoint(20_000, "rocksdb", Map.of(), "out of memory"));
        List<StoreInfo> stores = List.of(new StoreInfo("lsm", "", ""), new StoreInfo("rocksdb", "", ""));
        return new GrowthReport("benchmarks/run sizes", MACHINE, SETTINGS, List.of("-Xmx4g"), 1, stores, points);
    }

    private static GrowthPoint point(long step, String store, double rate) {
        return new GrowthPoint(step, store, Map.of("fillrandom", rate, "readrandom", rate), "");
    }
}
