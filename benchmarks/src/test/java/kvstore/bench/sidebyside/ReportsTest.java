package kvstore.bench.sidebyside;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonParser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kvstore.Compression;
import kvstore.bench.ReportDirectory;
import kvstore.bench.ResultsPage;
import kvstore.bench.growth.GrowthReport;
import kvstore.bench.growth.GrowthSettings;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.process.Measurements;
import kvstore.bench.report.Json;
import kvstore.bench.store.StoreInfo;
import kvstore.bench.store.Subjects;
import kvstore.bench.workload.Plan;
import kvstore.bench.workload.Workload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportsTest {
    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    private static final Plan PLAN =
            new Plan(List.of(Workload.FILLSEQ, Workload.RECOVERY), 1000, 100, 1, 64 << 20, 256 << 20, 10, 1);
    private static final MachineInfo MACHINE =
            new MachineInfo("a processor", 2, 8L << 30, "Linux 6", "ext4", "a JVM", 0.1);

    @Test
    void ratiosAreFormedRoundByRound() {
        String report = MarkdownReport.of(results(), "A note.");

        assertThat(report)
                .contains("Made by `benchmarks/run \"<x>\"`")
                .contains("1,000 keys of 16 bytes with values of 100 random bytes, no compression")
                .contains("| fillseq | 400k | 100k |")
                .contains("| fillseq | 4.00 |\n")
                .contains("| open after a kill, ms | 0.50 |\n")
                .contains("## Notes")
                .endsWith("A note.\n");
    }

    @Test
    void publishedPageStatesItsProvenance() {
        Results results = results("leveled", "rocksdb-bloom");
        results.addAll(results("leveled"));
        GrowthReport sizes = new GrowthReport(
                "", MACHINE, new GrowthSettings(0, 1 << 20, 1 << 20, 1, 1), List.of(), 1, List.of(), List.of());

        assertThat(ResultsPage.of(results, sizes, "`benchmarks/run publish`, commit abc, 2026-01-02", "## Parts"))
                .contains("from one run: `benchmarks/run publish`, commit abc, 2026-01-02.")
                .contains("`leveled`: median of 2 rounds; RocksDB: one round.")
                .contains("| fillseq | 400k | 200k |")
                .contains("## Parts");
    }

    @Test
    void eachEngineIsComparedWithAnEquivalentRocksDb() {
        Results results = results("lsm", "leveled", "rocksdb-bloom");

        assertThat(MarkdownReport.of(results, ""))
                .containsSubsequence(
                        "## As a ratio to RocksDB without filters",
                        "| fillseq | 4.00 | 4.00 | 2.00 |\n",
                        "## As a ratio to RocksDB with Bloom filters",
                        "| fillseq | 2.00 | 2.00 | 0.50 |\n")
                .contains("| on disk after overwrite, MB | 180 | 180 | 200 | 200 |");
    }

    @Test
    void ourEnginesStandBesideTheBestOfTheOthersInEachRow() {
        String report = MarkdownReport.of(results("lsm", "leveled", "rocksdb-bloom"), "");

        assertThat(report)
                .contains("| fillseq | 2.00 | 2.00 | rocksdb-bloom |")
                .containsPattern("Ahead of the best: `lsm` in \\d of \\d, `leveled` in \\d of \\d rows\\.");
        assertThat(MarkdownReport.of(results(), "")).doesNotContain("the best of the others");
    }

    @Test
    void everyPageStatesLz4Compression() {
        Results results = results(PLAN.with(Compression.LZ4, 50, 0), "lsm", "leveled", "rocksdb-bloom");

        assertThat(MarkdownReport.of(results, ""))
                .contains("with values of 100 bytes, 50 % of which are the same byte and the rest random, compressed"
                        + " with LZ4 by the stores that can;")
                .contains("| on disk after overwrite | 0.90 | 0.90 | 1.00 |");
        assertThat(HtmlReport.of(results)).contains("compressed with LZ4 by the stores that can");
        assertThat(ReadmeTable.of(results).putInto(ReadmeTable.BEGIN + ReadmeTable.END))
                .contains("the same byte and the rest random, compressed with LZ4 (not by LMDB); median of");
    }

    @Test
    void reportStatesZstandardCompression() {
        assertThat(MarkdownReport.of(results(PLAN.with(Compression.ZSTD, 50, 0), "leveled"), ""))
                .contains("compressed with Zstandard by the stores that can")
                .contains("| on disk after overwrite, MB | 180 | 200 |");
    }

    @Test
    void reportStatesTheRateLimitOfTheWriter() {
        Plan heldBack = PLAN.with(Compression.NONE, 0, 90_000);

        assertThat(MarkdownReport.of(results(heldBack, "lsm"), ""))
                .contains("The writer of readwhilewriting is held to 90,000 writes a second.");
    }

    @Test
    void storeWithoutCompressionIsLabeled() {
        assertThat(StoreInfo.of(Subjects.named("lsm"), Compression.LZ4).note())
                .isEqualTo("It cannot compress with LZ4, and takes part without compression.");
        assertThat(StoreInfo.of(Subjects.named("lsm"), Compression.NONE).note()).isEmpty();
        assertThat(StoreInfo.of(Subjects.named("leveled"), Compression.ZSTD).note())
                .isEmpty();
    }

    @Test
    void jsonIncludesCompressionAndValues() {
        Results results = results(PLAN.with(Compression.ZSTD, 50, 0), "leveled");
        String json = Json.write(results);

        assertThat(json).contains("\"compression\": \"ZSTD\"", "\"compressiblePercent\": 50");
        assertThat(Json.read(json, Results.class).plan()).isEqualTo(results.plan());
    }

    @Test
    void oldReportDefaultsToNoCompression() throws Exception {
        String json = Json.write(results());
        String old = json.replaceAll(",\\s*\"compression\": \"NONE\",\\s*\"compressiblePercent\": 0", "");
        assertThat(old).isNotEqualTo(json).doesNotContain("compress");

        Path file = Files.writeString(directory.resolve("report.json"), old);

        assertThat(Json.read(file, Results.class).plan()).isEqualTo(PLAN);
    }

    @Test
    void baselineThatWasNotMeasuredHasNoRatios() {
        assertThat(MarkdownReport.of(results("leveled"), ""))
                .contains("RocksDB without filters")
                .doesNotContain("RocksDB with Bloom filters");
    }

    @Test
    void oldReportOmitsTheSecondDiskMeasurement() throws Exception {
        Path old = directory.resolve("report.json");
        Files.writeString(old, Json.write(results()));

        new ReportDirectory(directory).render(null);

        assertThat(directory.resolve("report.md"))
                .content()
                .contains("| fillseq | 4.00 |")
                .contains("on disk after fillrandom")
                .doesNotContain("after overwrite");
        assertThat(directory.resolve("report.html")).content().doesNotContain("after overwrite");
    }

    @Test
    void theJsonHasEveryRound() {
        String json = Json.write(results());

        assertThat(JsonParser.parseString(json)
                        .getAsJsonObject()
                        .getAsJsonObject("stores")
                        .getAsJsonObject("lsm")
                        .getAsJsonArray("rounds"))
                .hasSize(3);
    }

    @Test
    void reportIsUnchangedByAJsonRoundTrip() {
        Results results = results();
        results.failures().add("rocksdb in round 2: out of memory");

        Results again = Json.read(Json.write(results), Results.class);

        assertThat(MarkdownReport.of(again, ""))
                .isEqualTo(MarkdownReport.of(results, ""))
                .contains("- rocksdb in round 2: out of memory")
                .contains("| fillseq | 4.00 |");
    }

    @Test
    void theTableReplacesWhatStoodBetweenTheMarks() {
        String readme = "before\n" + ReadmeTable.BEGIN + "\nold\n" + ReadmeTable.END + "\nbehind\n";

        assertThat(ReadmeTable.of(results()).putInto(readme))
                .startsWith("before\n" + ReadmeTable.BEGIN)
                .contains("| operations a second |", "| put, random keys |")
                .doesNotContain("old")
                .endsWith(ReadmeTable.END + "\nbehind\n");
    }

    @Test
    void aPageWithoutMarksIsLeftAlone() {
        assertThatThrownBy(() -> ReadmeTable.of(results()).putInto("a page"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(ReadmeTable.BEGIN);
    }

    @Test
    void pageIsSelfContained() {
        String page = HtmlReport.of(results());

        assertThat(page)
                .contains("&quot;&lt;x&gt;&quot;")
                .contains("<svg")
                .doesNotContain("http")
                .doesNotContain("<script");
    }

    private static Results results() {
        StoreInfo own = new StoreInfo("lsm", "this project", "");
        StoreInfo base = new StoreInfo("rocksdb", "rocksdbjni 1.0", "A note.");
        Results results =
                Results.empty("benchmarks/run \"<x>\"", PLAN, List.of(own, base), 3, List.of("-Xmx1g"), MACHINE);
        double[][] rounds = {{200_000, 100_000}, {400_000, 100_000}, {600_000, 120_000}};
        for (double[] round : rounds) {
            results.add(own.name(), measured(round[0], 50));
            results.add(base.name(), measured(round[1], 100));
        }
        return results;
    }

    /**
     * Returns one round of results for the given stores and RocksDB. Our engines all score the same; RocksDB is faster
     * with filters.
     */
    private static Results results(String... others) {
        return results(PLAN, others);
    }

    private static Results results(Plan plan, String... others) {
        List<StoreInfo> stores = Stream.concat(Stream.of(others), Stream.of("rocksdb"))
                .map(name -> new StoreInfo(name, "a version", ""))
                .toList();
        Results results = Results.empty("c", plan, stores, 1, List.of("-Xmx1g"), MACHINE);
        for (StoreInfo store : stores) {
            boolean own = !store.name().startsWith("rocksdb");
            double theirs = store.name().equals("rocksdb") ? 100_000 : 200_000;
            Measurements measured = measured(own ? 400_000 : theirs, own ? 50 : 100);
            measured.add("overwrite", own ? 230_000 : 100_000);
            measured.add("overwrittenDiskBytes", own ? 180e6 : 200e6);
            results.add(store.name(), measured);
        }
        return results;
    }

    private static Measurements measured(double rate, double recovery) {
        Measurements measured = Measurements.empty();
        measured.add("fillseq", rate);
        measured.add("recovery", recovery);
        measured.add("diskBytes", 100e6);
        return measured;
    }
}
