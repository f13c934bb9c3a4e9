package kvstore.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import kvstore.StorageEngine;
import kvstore.choice.CaseFilter;
import kvstore.lab.bugs.BugInjector;
import kvstore.lab.bugs.PlantedBug;
import kvstore.lab.bugs.SourceTree;
import kvstore.lab.damage.CorruptionKind;
import kvstore.lab.damage.CorruptionLaboratory;
import kvstore.lab.damage.CorruptionOutcome;
import kvstore.lab.damage.CorruptionReport;
import kvstore.lab.damage.DetectionLimit;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import kvstore.repeat.TestCommand;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Corrupts every file of some small stores exhaustively: every bit flip, every truncation, appended bytes, zeroed and
 * moved pages, and swapped, outdated and deleted files.
 *
 * <p>{@code -Dkvstore.lab.scale=N} makes the files longer. {@code -Dkvstore.lab.damage=TEXT} runs only the corruptions
 * whose description contains the text.
 */
@LongTest
@Tag("simulation")
class DamageIT {
    private static final int SCALE = Setting.SCALE.number(1);
    private static final String ONLY = Setting.DAMAGE.text().orElse("");

    /** The sampling interval. Explicitly selected corruptions are all run. */
    private static final int INTERVAL = ONLY.isEmpty() ? Sample.of(97, 5, 1) : 1;

    /** Returns the engines to which the selected corruptions apply. */
    static Stream<Arguments> engines() throws IOException {
        Map<String, Arguments> engines = new LinkedHashMap<>();
        Set<String> corrupted = new HashSet<>();
        for (StorageEngine engine : StorageEngine.all()) {
            engines.put(engine.name(), Arguments.of(Named.of(engine.name(), engine)));
            if (!ONLY.isEmpty() && laboratory(engine).descriptions().anyMatch(each -> each.contains(ONLY))) {
                corrupted.add(engine.name());
            }
        }
        String what = "it is a part of a description such as 'lsm closed: CUT wal.log to 17 bytes'; the kinds are "
                + Arrays.toString(CorruptionKind.values());
        return CaseFilter.of(Setting.DAMAGE, engines, (text, engine) -> corrupted.contains(engine), what).stream();
    }

    private static CorruptionLaboratory laboratory(StorageEngine engine) {
        return new CorruptionLaboratory(engine, SCALE, Setting.seed(), ONLY, INTERVAL);
    }

    @ParameterizedTest
    @MethodSource("engines")
    @DisplayName("P5: corruption is reported without changing a file, or affects no result; the exceptions are known")
    void damageIsNamedOrHarmless(StorageEngine engine) throws IOException {
        CorruptionReport report = laboratory(engine).run();

        System.out.println(String.join(System.lineSeparator(), report.lines()));
        TestCommand command = TestCommand.of(getClass())
                .with(Setting.SCALE, SCALE)
                .with(Setting.DAMAGE, ONLY.isEmpty() ? engine.name() : ONLY);
        assertThat(report.broken())
                .as(
                        "P5: promises broken by %d corruptions; seed %d; again: %s",
                        report.count(CorruptionOutcome.BROKEN), Setting.seed(), command)
                .isEmpty();
        if (ONLY.isEmpty()) {
            assertThat(report.count(CorruptionKind.FLIPPED)).as("flips").isGreaterThan(100_000 / INTERVAL);
            assertThat(report.count(CorruptionOutcome.DETECTED)).as("detected").isGreaterThan(100_000 / INTERVAL);
            assertThat(report.limits())
                    .isSubsetOf(DetectionLimit.values())
                    .contains(DetectionLimit.END_OF_A_KILLED_LOG);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "payload-checksum-ignored, map, closed: FLIPPED wal.log offset 10, wrong answers",
        "damage-taken-for-a-torn-tail, map, closed: CUT wal.log to 10, verify finds damage",
        "missing-table-not-noticed, lsm, closed: REMOVED, wrong answers",
        "table-checksum-misses-first-bytes, lsm, 'closed: FLIPPED sstable_0.db offset 0 ', wrong answers",
        "block-checksum-ignored, leveled, 'closed: FLIPPED sstable_0.db offset 2 ', verify finds damage",
        "another-table-taken, leveled, closed: SWAPPED_FILES, wrong answers"
    })
    @DisplayName("Self-test: an engine that returns corrupt data is detected")
    void anEngineThatTakesDamageForDataIsFoundOut(String bug, String engine, String corruptions, String why)
            throws IOException {
        StorageEngine planted = new BugInjector(SourceTree.find())
                .plant(PlantedBug.named(bug).in(engine))
                .get(0);

        CorruptionReport report =
                new CorruptionLaboratory(planted, 1, Setting.seed(), engine + " " + corruptions, 1).run();

        assertThat(report.count(CorruptionOutcome.BROKEN)).as("broken promises").isPositive();
        assertThat(report.broken()).isNotEmpty().allMatch(text -> text.startsWith(engine + " " + corruptions));
        assertThat(report.broken()).anyMatch(text -> text.contains(why));
    }
}
