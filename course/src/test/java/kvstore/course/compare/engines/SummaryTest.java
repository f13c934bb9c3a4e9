package kvstore.course.compare.engines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kvstore.Durability;
import kvstore.bench.report.Json;
import kvstore.bench.workload.Workload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SummaryTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            300 300 300      | gain put
            30 40 50         | cost put
            160 160 160      | gain put
            140 140 140      | no clear gain or cost
            900 900 110      | no clear gain or cost
            900 900          | no clear gain or cost
            """)
    void timeDecidesOnlyIfItsDifferenceIsLargeAndRepeatsInEveryRun(String rates, String expected) {
        double[] own =
                Stream.of(rates.split(" ", -1)).mapToDouble(Double::parseDouble).toArray();

        assertThat(new ComparisonResults()
                        .contender("week1", 100, 100, 100)
                        .contender("week2", own)
                        .text())
                .contains(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            110 110 110 | no clear change in seek: .*
            900 900     | undecided in seek: .*; too few runs
            900 900 110 | undecided in seek: .*; not in every run
            """)
    void lessonWithALargeUnconfirmedEffectIsUndecided(String rates, String expected) {
        double[] own =
                Stream.of(rates.split(" ", -1)).mapToDouble(Double::parseDouble).toArray();
        ComparisonResult outcome = new ComparisonResults()
                .reading(Workload.SEEKRANDOM)
                .contender("week3:compaction=none", 100, 100, 100)
                .contender("week3", own)
                .outcome();

        assertThat(new TradeOff(outcome, new Pair("week3", "week3:compaction=none", Lesson.LEVELED)).findings())
                .singleElement()
                .satisfies(finding -> assertThat(finding.line()).matches(" " + expected));
    }

    @Test
    void countExplainsATimeThatAgreesWithIt() {
        assertThat(seeks(100e3, 500e3)).containsPattern("gain seek +2.00 vs 10.0 µs \\(5×\\); 3 vs 28 files read\n");
    }

    @Test
    void countNeitherContradictsATimeNorDecidesAlone() {
        assertThat(seeks(500e3, 100e3))
                .containsPattern("cost seek +10.0 vs 2.00 µs \\(5×\\)\n")
                .doesNotContain(" gain ");
        assertThat(seeks(100e3, 100e3)).contains("week3 against week2: no clear gain or cost");
    }

    private static String seeks(double week2, double week3) {
        return new ComparisonResults()
                .reading(Workload.SEEKRANDOM)
                .filesPerSeek(28)
                .contender("week2", week2, week2, week2)
                .filesPerSeek(3)
                .contender("week3", week3, week3, week3)
                .text();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            week3   | week3:filter=0                    | against week3, caused by filter=0, chapter 3.1:
            week3   | week3:compaction=tiered           | against week3, caused by compaction=tiered, chapter 3.5:
            leveled | leveled:memtable=1MB              | against leveled, caused by memtable=1MiB:
            leveled | leveled:filter=0:compression=none | against leveled (no single cause: filter and compression differ):
            week2   | week3                             | week3 against week2:
            week3   | my-week3                          | my-week3 against week3:
            week3   | my-week3:filter=0                 | against week3 (also another filter):
            """)
    void causeIsNamedOnlyIfItIsTheOneDifference(String baseline, String contender, String title) {
        String text = new ComparisonResults()
                .contender(baseline, 1)
                .space(4, 1)
                .contender(contender, 1)
                .text();

        assertThat(text.replaceAll("\\s+", " ")).contains(title + " cost space amplification 4 vs 2 (2×) All results");
    }

    @Test
    void gainInSpaceShowsHowMuchCompressionExplains() {
        assertThat(new ComparisonResults()
                        .contender("week2", 1)
                        .space(0.6, 0.54)
                        .contender("week3", 1)
                        .text())
                .contains("gain space amplification  0.60 vs 2 (3.3×); compressed to 54 vs 100 %\n");
    }

    @Test
    void largerDataSetIsAGainAndItsLimitALowerBound() {
        assertThat(new ComparisonResults()
                        .stores(14)
                        .contender("week1", 1)
                        .stores(32)
                        .contender("week2", 1)
                        .text())
                .containsPattern("largest data set, MB +14 +32\\+\n")
                .containsPattern("gain largest data set +32\\+ vs 14 MB in a heap of 24 MiB\n");
    }

    @Test
    void enginesOfTheLatestWeekAreEachComparedWithRocksDb() {
        ComparisonResults results = new ComparisonResults();
        List.of("week2", "my-week3", "week3", "leveled", "rocksdb").forEach(name -> results.contender(name, 1));

        assertThat(results.text()
                        .lines()
                        .filter(line -> line.contains(" against "))
                        .map(line -> line.split(":", -1)[0]))
                .containsExactly(
                        "my-week3 against week3",
                        "my-week3 against rocksdb",
                        "week3 against week2",
                        "week3 against rocksdb",
                        "leveled against week3",
                        "leveled against rocksdb");
    }

    @Test
    void baselineShowsWhatHasChangedSinceAndNamesNoCause(@TempDir Path directory) throws IOException {
        ComparisonResult before = new ComparisonResults()
                .contender("week2", 1)
                .contender("week3", 100, 100, 100)
                .outcome();
        ComparisonResult now = new ComparisonResults()
                .contender("week1", 1)
                .contender("week3", 400, 400, 400)
                .outcome();
        Path file = Files.writeString(directory.resolve("before.json"), Json.write(before));

        EarlierResults earlier = EarlierResults.read(file, now.load(), contenders("week1", "week3"));

        assertThat(ComparisonResults.text(new Report(earlier.beside(now), List.of()), false))
                .containsPattern("week1 +before:week3 +week3\n")
                .containsPattern("week3 against before:week3:\n gain put +2,500 vs 10,000 µs")
                .doesNotContain("week2", "week1 against");
        assertThat(earlier.isOfAnotherMachine(now)).isFalse();
    }

    @Test
    void baselineOfOtherWorkOrOtherContendersIsRefused(@TempDir Path directory) throws IOException {
        ComparisonResult before = new ComparisonResults().contender("week3", 1).outcome();
        Path file = Files.writeString(directory.resolve("before.json"), Json.write(before));

        assertThatThrownBy(() -> EarlierResults.read(file, before.load().at(10), contenders("week3")))
                .hasMessageContaining("has another workload");
        assertThatThrownBy(() -> EarlierResults.read(file, before.load(), contenders("week1")))
                .hasMessageContaining("has none of these contenders, only week3");
        Files.writeString(file, "{\"load\": {}}");
        assertThatThrownBy(() -> EarlierResults.read(file, before.load(), contenders("week3")))
                .hasMessageContaining("--baseline takes a file that --json");
    }

    private static List<Contender> contenders(String... names) {
        return Stream.of(names)
                .map(name -> ComparisonResults.contender(name, Durability.OS))
                .toList();
    }

    @Test
    void timeOfSeveralThreadsIsTheirMeanLatency() {
        assertThat(new ComparisonResults().threads(8).contender("map", 16_000).text())
                .containsPattern("put, µs +500 ±\\?");
    }

    @Test
    void countsComeFirstAndEachSizeHasItsTable() {
        ComparisonResult growing = ComparisonResults.growing(
                new ComparisonResults().contender("lsm", 1e6).outcome(),
                new ComparisonResults().space(5, 1).contender("lsm", 1e5).outcome());

        assertThat(ComparisonResults.text(new Report(growing, List.of()), false))
                .containsPattern(
                        "(?s)With 1,000 keys.*space amplification +2\n.*With 2,000 keys.*space amplification +5\n"
                                + ".*With 1,000 keys.*put, µs +1.0 .*With 2,000 keys.*put, µs +10 ");
    }

    @Test
    void fourEnginesShareOneTableAndAFifthGetsAnother() {
        ComparisonResults results = new ComparisonResults();
        List.of("lsm", "leveled", "leveled:filter=0", ComparisonResults.LONGEST_NAME)
                .forEach(name -> results.contender(name, 700, 800, 900));
        String four = results.text();
        String five = results.contender("map", 1, 1, 1).text();

        assertThat(four).containsOnlyOnce("COUNTED").containsPattern("filter=\\s.*\n.* 0 +tiered");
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

        assertThat(ComparisonResults.text(new Report(outcome, List.of()), true).replaceAll("\\s+", " "))
                .contains("No summary, because lsm had WRONG results", "1 in fillrandom")
                .doesNotContain("COUNTED", "MEDIAN", "correct");
    }

    @Test
    void incompleteComparisonDoesNotCallAllResultsCorrect() {
        ComparisonResult outcome =
                new ComparisonResults().contender("lsm", 1).outcome().interrupted();

        assertThat(ComparisonResults.text(new Report(outcome, List.of()), false))
                .contains("The comparison is incomplete")
                .doesNotContain("correct");
    }

    @Test
    void remoteStoreHasNoPutWithFsyncBecauseItsServerDecidesThat() {
        assertThat(new ComparisonResults()
                        .reading(Workload.FILLSYNC)
                        .contender("lsm", 1)
                        .contender("localhost:1", 1)
                        .text())
                .containsPattern("put with fsync, µs +500 ±\\? +–\n");
    }

    @Test
    void whatIsNotMeasuredIsADashAndNoFinding() {
        assertThat(new ComparisonResults()
                        .contender("lsm", 1)
                        .contender("localhost:1", 1)
                        .text())
                .containsPattern("space amplification +2 +–\n")
                .containsPattern("live heap, MB +300 ±\\? +–\n")
                .contains("no clear gain or cost", "its server's settings");
    }
}
