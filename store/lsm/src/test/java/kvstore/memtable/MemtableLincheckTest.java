package kvstore.memtable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.jetbrains.lincheck.datastructures.ManagedStrategyGuaranteeKt.forClasses;

import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import kvstore.repeat.LongTest;
import kvstore.repeat.SeededScenarios;
import kvstore.repeat.Setting;
import kvstore.sorted.KeyPrefix;
import org.jetbrains.kotlinx.lincheck.Actor;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionScenario;
import org.jetbrains.lincheck.LincheckAssertionError;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.StressOptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("P11: concurrent operations on a memtable are linearizable")
@LongTest
class MemtableLincheckTest {
    private static final int SCENARIOS = Setting.SCENARIOS.number(1, 3);

    /** Enough scenarios to find the bug; the run stops at the first one that fails. */
    private static final int MAX_SCENARIOS = 10;

    private static final int MAX_TURNS_OF_A_LOOP = 1_000;

    /**
     * Lincheck's default of ten seconds is too short for a busy machine. From Java, its setter is only accessible by
     * its mangled name.
     */
    private static final long HANG_MILLIS = 120_000;

    /** Lincheck's message for a non-linearizable execution. */
    private static final String NO_ORDER = "Invalid execution results";

    /** Fails fast on single-threaded bugs, before the slow concurrent runs. */
    @BeforeEach
    void oneThreadIsRight() throws IOException {
        MemtableCalls calls = new MemtableCalls();
        int next = MemtableCalls.BEFORE + 1;
        calls.put(next, 0);

        assertThat(calls.get(0, next)).isEqualTo(next);
        assertThat(calls.get(2, next)).isNull();
        assertThat(calls.entriesBefore()).isEqualTo(1);
        assertThat(calls.entriesBeforeBackwards()).isEqualTo(1);
        calls.everyInvariantHolds();
    }

    @Test
    void isLinearizableUnderStress() {
        stress(SCENARIOS).executionGenerator(SeededScenarios.class).check(MemtableCalls.class);
    }

    @Test
    void isLinearizableUnderModelChecking() {
        everySwitch(SCENARIOS).executionGenerator(SeededScenarios.class).check(MemtableCalls.class);
    }

    @Test
    void stressTestDetectsANonAtomicPut() throws NoSuchMethodException {
        StressOptions small =
                stress(MAX_SCENARIOS).addCustomScenario(putBesideGet()).minimizeFailedScenario(false);

        assertThatThrownBy(() -> small.check(PutInTwoSteps.class))
                .isInstanceOf(LincheckAssertionError.class)
                .hasMessageContaining(NO_ORDER);
    }

    @Test
    void modelCheckingDetectsANonAtomicPut() throws NoSuchMethodException {
        ModelCheckingOptions small = everySwitch(MAX_SCENARIOS)
                .actorsBefore(0)
                .actorsPerThread(2)
                .actorsAfter(0)
                .addCustomScenario(putBesideGet())
                .minimizeFailedScenario(false);

        assertThatThrownBy(() -> small.check(PutInTwoSteps.class))
                .isInstanceOf(LincheckAssertionError.class)
                .hasMessageContaining(NO_ORDER);
    }

    @Test
    void nonAtomicPutPassesWithOneThread() {
        stress(5).invocationsPerIteration(10).threads(1).check(PutInTwoSteps.class);
    }

    /** Returns the minimal scenario that exposes the bug. It runs before Lincheck's random scenarios. */
    private static ExecutionScenario putBesideGet() throws NoSuchMethodException {
        Actor put = new Actor(
                MemtableCalls.class.getMethod("put", int.class, int.class), List.of(MemtableCalls.BEFORE + 1, 0));
        Actor get = new Actor(MemtableCalls.class.getMethod("get", int.class, int.class), List.of(0, 80));
        return new ExecutionScenario(List.of(), List.of(List.of(put), List.of(get)), List.of(), null);
    }

    private static StressOptions stress(int scenarios) {
        return new StressOptions()
                .iterations(scenarios)
                .invocationsPerIteration(1_000)
                .threads(3)
                .actorsBefore(2)
                .actorsPerThread(3)
                .actorsAfter(2)
                .sequentialSpecification(MemtableModel.class)
                .invocationTimeout$lincheck(HANG_MILLIS);
    }

    private static ModelCheckingOptions everySwitch(int scenarios) {
        return new ModelCheckingOptions()
                .iterations(scenarios)
                .invocationsPerIteration(300)
                .threads(2)
                .actorsBefore(2)
                .actorsPerThread(3)
                .actorsAfter(2)
                .loopBound(MAX_TURNS_OF_A_LOOP)
                .addGuarantee(forClasses(KeyWords.class.getName()).allMethods().ignore())
                .addGuarantee(forClasses(KeyPrefix.class.getName()).allMethods().ignore())
                .addGuarantee(forClasses(HexFormat.class.getName()).allMethods().ignore())
                .sequentialSpecification(MemtableModel.class)
                .invocationTimeout$lincheck(HANG_MILLIS);
    }

    /** Injects a bug: a put is briefly visible as a deletion. Everything else is the real memtable. */
    public static final class PutInTwoSteps extends MemtableCalls {
        @Override
        @SuppressWarnings("ThreadPriorityCheck") // lets another thread run between the two steps
        void write(MemtableHarness into, int number, String key) {
            into.delete(sequence(number) - 1, key);
            Thread.yield();
            into.put(sequence(number), key, value(number));
        }
    }
}
