package kvstore.course.compare.engines;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kvstore.course.compare.engines.ComparisonResult.Entrant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class CauseTest {
    private static final Path ROOT = Path.of("..");

    /** Reads the causes from the source, so that none is left out. */
    static Stream<Cause> all() throws IOException {
        return Pattern.compile("new Cause\\(\"(\\w+)\", \"(.+?)\"\\)")
                .matcher(Files.readString(Path.of("src/main/java/kvstore/bench/compare/Cause.java")))
                .results()
                .map(found -> new Cause(found.group(1), found.group(2)))
                .distinct();
    }

    @ParameterizedTest
    @MethodSource("all")
    void chapterExistsAndMentionsTheClass(Cause cause) throws IOException {
        Path prefix = ROOT.resolve("docs").resolve(cause.page());
        try (var pages = Files.newDirectoryStream(prefix.getParent(), prefix.getFileName() + "*.md")) {
            assertThat(Files.readString(pages.iterator().next()).contains(cause.className()))
                    .isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "simple-leveled, 0, leveled, 1, GETS, FILES_PER_GET, false, BloomFilter",
        "simple-leveled, 10, leveled, 1, GETS, FILES_PER_GET, false, Levels",
        "simple-leveled, 10, leveled, 1, WRITES, WRITTEN, true, BlockCodec",
        "simple-leveled, 10, tiered, 1, WRITES, WRITTEN, true, TieredPicker",
        "lsm, 10, tiered, 1, WRITES, WRITTEN, false, TieredPicker",
        "leveled, 10, leveled, 2, WRITES, WRITTEN, true, Flusher"
    })
    void causeFollowsTheSettingsOfLeveled(
            String baseline,
            int filterBits,
            String compaction,
            long memtableBytes,
            TradeOff.Topic topic,
            TrendMetric.Count count,
            boolean gain,
            String className) {
        int week = baseline.equals("lsm") ? 2 : 3;
        var pair = new Baselines.Pair(
                new Entrant("own", "leveled", 3, false, "os", memtableBytes, 1, compaction, "lz4", filterBits),
                new Entrant("base", baseline, week, false, "os", 1, 1, "leveled", "lz4", 10));

        assertThat(Cause.of(pair, topic, count, gain).className()).isEqualTo(className);
    }

    @ParameterizedTest
    @CsvSource({"week2/01, chapter 2.1", "deeper/week3/05, deeper 3.5", "week2/own-lsm, own-lsm"})
    void chapterIsPrintedBriefly(String page, String printed) {
        assertThat(new Cause("Class", page)).hasToString("Class, " + printed);
    }
}
