package kvstore.threads;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.function.UnaryOperator;
import kvstore.Durability;
import kvstore.StorageEngine;
import kvstore.repeat.LongTest;
import kvstore.repeat.SeededScenarios;
import kvstore.repeat.Setting;
import org.jetbrains.lincheck.LincheckAssertionError;
import org.jetbrains.lincheck.datastructures.StressOptions;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Uses Lincheck to generate small concurrent scenarios, run each many times, and check every run for linearizability.
 */
@Tag("races")
@Timeout(1_200)
@LongTest
class LincheckIT {
    private static final int SCENARIOS = Setting.SCENARIOS.number(2, 10);
    private static final int SCENARIOS_WITH_A_RACE = Setting.SCENARIOS.number(20);
    private static final int RUNS_OF_EACH = 150;

    /** Lincheck's default of ten seconds is too short for a busy machine. The setting has no other name in Java. */
    private static final long HANG_MILLIS = 120_000;

    /** Lincheck's message for a linearizability violation. */
    private static final String NO_ORDER = "Invalid execution results";

    @ParameterizedTest
    @MethodSource("kvstore.threads.Engines#all")
    @DisplayName("P11, P1.3: Lincheck finds three threads linearizable during flushes, and no loss on close")
    void threadsAgreeOnOneOrder(StorageEngine engine) {
        StoreCalls.tryOut(new StoreCalls.Subject(engine, Durability.OS, UnaryOperator.identity()));

        stress(SCENARIOS).executionGenerator(SeededScenarios.class).check(StoreCalls.class);

        System.out.println("P11 %s: Lincheck found one order for each of %d runs of %d scenarios"
                .formatted(engine.name(), SCENARIOS * RUNS_OF_EACH, SCENARIOS));
    }

    @ParameterizedTest
    @EnumSource(names = {"TORN_BATCH", "STALE_CACHE", "SCAN_OF_TWO_MOMENTS"})
    @DisplayName("Self-test: Lincheck detects a planted race")
    void aPlantedRaceIsFound(PlantedRace race) {
        StoreCalls.tryOut(new StoreCalls.Subject(StorageEngine.named("lsm"), Durability.OS, race));

        assertThatThrownBy(() -> stress(SCENARIOS_WITH_A_RACE)
                        .minimizeFailedScenario(false)
                        .check(StoreCalls.class))
                .as("P11: %s", race)
                .isInstanceOf(LincheckAssertionError.class)
                .hasMessageContaining(NO_ORDER);
    }

    private static StressOptions stress(int scenarios) {
        return new StressOptions()
                .iterations(scenarios)
                .invocationsPerIteration(RUNS_OF_EACH)
                .threads(3)
                .actorsBefore(2)
                .actorsPerThread(3)
                .actorsAfter(2)
                .sequentialSpecification(StoreModel.class)
                .invocationTimeout$lincheck(HANG_MILLIS);
    }
}
