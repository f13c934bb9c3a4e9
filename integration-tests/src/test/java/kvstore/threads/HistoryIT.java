package kvstore.threads;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import kvstore.StorageEngine;
import kvstore.repeat.LongTest;
import kvstore.repeat.Setting;
import kvstore.simple.leveled.SimpleLeveledEngine;
import kvstore.simple.lsm.SimpleLsmEngine;
import kvstore.simple.map.SimpleMapEngine;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks thousands of short histories for linearizability. */
@Tag("races")
@Timeout(600)
@LongTest
class HistoryIT {
    private static final int HISTORIES = Setting.HISTORIES.number(50, 300);

    /** The number of histories to try for a race. Some races appear only after a thousand histories. */
    private static final int HISTORIES_WITH_A_RACE = Setting.HISTORIES.number(2_000);

    @ParameterizedTest
    @MethodSource("kvstore.threads.Engines#all")
    @DisplayName("P11: the writes, batches, scans and snapshots of eight threads are linearizable")
    void oneOrderExplainsWhatAllThreadsSaw(StorageEngine engine) throws Exception {
        HistoryRun run = new HistoryRun(engine, Setting.seed(), UnaryOperator.identity());

        Optional<String> violation = run.run(HISTORIES);

        assertThat(violation).as("P11").isEmpty();
        if (engine.name().equals("leveled")) {
            assertThat(run.compactions()).as("compactions beside the calls").isPositive();
        }
        System.out.println("P11 %s; one order for each, seed %d".formatted(run.summary(), Setting.seed()));
    }

    static Stream<StorageEngine> enginesOfTheWeeks() {
        return Stream.of(new SimpleMapEngine(), new SimpleLsmEngine(), new SimpleLeveledEngine());
    }

    @ParameterizedTest
    @MethodSource("enginesOfTheWeeks")
    @DisplayName("P11: the engines of the weeks are linearizable beside their flushes and compactions")
    void enginesOfTheWeeksAreLinearizable(StorageEngine engine) throws Exception {
        assertThat(new HistoryRun(engine, Setting.seed(), UnaryOperator.identity()).run(4 * HISTORIES))
                .as("P11, seed %d", Setting.seed())
                .isEmpty();
    }

    static Stream<Arguments> enginesAndRaces() {
        return StorageEngine.all().stream()
                .flatMap(engine -> Stream.of(PlantedRace.values())
                        .map(race -> Arguments.of(Named.of(engine.name(), engine), race)));
    }

    @ParameterizedTest
    @MethodSource("enginesAndRaces")
    @DisplayName("Self-test: the checker detects a planted race")
    void aPlantedRaceIsFound(StorageEngine engine, PlantedRace race) throws Exception {
        HistoryRun run = new HistoryRun(engine, Setting.seed(), race);

        Optional<String> violation = run.run(HISTORIES_WITH_A_RACE);

        assertThat(violation).as("P11: %s in %s", race, run.summary()).isPresent();
        System.out.println("P11 %s found in history %d".formatted(race, run.histories() + 1));
        assertThat(violation.get()).contains("P11");
    }
}
