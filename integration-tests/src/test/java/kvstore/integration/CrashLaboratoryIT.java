package kvstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import kvstore.Durability;
import kvstore.StorageEngine;
import kvstore.io.sim.OperationKind;
import kvstore.lab.BrokenPromise;
import kvstore.lab.CrashLaboratory;
import kvstore.lab.Experiment;
import kvstore.lab.Results;
import kvstore.lab.SamplingRates;
import kvstore.lab.Scenario;
import kvstore.lab.Totals;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Simulates a power failure after every file operation of every scenario, and opens every possible resulting disk state
 * with the real engine. Then it fails the power again, during and after that recovery.
 */
@Timeout(600)
@LongTest
@Tag("simulation")
class CrashLaboratoryIT {
    private static final int THREADS = 2;
    private static final int STATES_LSM = Sample.of(2_500, 30_000);
    private static final int STATES_OTHERS = Sample.of(2_500, 20_000);
    private static final SamplingRates EFFORT = Sample.isLarge() ? SamplingRates.DEFAULT : new SamplingRates(5, 10, 10);

    @ParameterizedTest
    @MethodSource("kvstore.integration.Engines#all")
    @DisplayName("P1, P2, P3, P4, P8: a power cut, even during recovery, leaves a prefix with all durable writes")
    void anyPowerCutLeavesAPrefixOfTheCommitsWithAllThatIsOwed(StorageEngine engine) throws IOException {
        int target = engine.name().equals("lsm") ? STATES_LSM : STATES_OTHERS;
        CrashLaboratory laboratory = new CrashLaboratory(THREADS);
        long begin = System.nanoTime();
        Totals totals = Totals.NONE;

        int experiments = 0;
        while (totals.states() < target || experiments < Scenario.all().size()) {
            Scenario scenario = Scenario.all().get(experiments % Scenario.all().size());
            long seed = Engines.seed() + experiments / Scenario.all().size();
            Results results =
                    laboratory.explore(Experiment.on(engine, scenario, seed), EFFORT, (moment, of, states) -> {});
            results.requireNoViolation();
            totals = totals.plus(results.totals());
            experiments++;
        }

        System.out.println("crash laboratory, %s: %s (%d s)".formatted(engine.name(), totals, secondsSince(begin)));
        assertThat(totals.violations()).isZero();
        assertThat(totals.states()).isGreaterThan(totals.disks());
        assertThat(totals.inRecovery()).isGreaterThan(target / 50);
        assertThat(totals.thirds()).isPositive();
    }

    /** Without any fsync, each crash point has thousands of possible states. */
    private static final SamplingRates A_FEW = new SamplingRates(Sample.of(1, 5), 0, 0);

    /** Returns the engines for tests of the laboratory itself. */
    static Stream<Arguments> someEngines() {
        return Sample.oneIn(3, StorageEngine.all()).stream()
                .map(engine -> Arguments.of(Named.of(engine.name(), engine)));
    }

    @ParameterizedTest
    @MethodSource("someEngines")
    @DisplayName("Self-test: a missing fsync is detected, and the crash state can be replayed")
    void anEngineThatForgetsToForceIsFoundOut(StorageEngine engine) throws IOException {
        for (OperationKind forgotten : Sample.oneIn(2, List.of(OperationKind.FORCE, OperationKind.FORCE_DIRECTORY))) {
            StorageEngine forgetful = new NoFsyncEngine(engine, forgotten);
            Experiment experiment = Experiment.on(forgetful, Scenario.named("mixed"), 1);

            Results results = new CrashLaboratory(THREADS).explore(experiment, A_FEW, (moment, of, states) -> {});

            assertThat(results.totals().violations())
                    .as("violations when %s is forgotten", forgotten)
                    .isPositive();
            BrokenPromise broken = catchThrowableOfType(BrokenPromise.class, results::requireNoViolation);
            assertThat(broken)
                    .hasMessageContaining("seed 1")
                    .hasMessageContaining("broken: " + broken.promise())
                    .hasMessageContaining(
                            "./kv crash-lab --engine " + engine.name() + " --scenario mixed --seed 1 --state 'after ");
        }
    }

    /** These commits do not fill a memtable, so no background thread affects the order of disk writes. */
    private static final Scenario FEW_COMMITS = new Scenario(
            "few-commits", "commits, and nothing else", Durability.SYNC, 2, false, 15, 8, 1, 20, 10, 0, 0, 0, 0);

    @ParameterizedTest
    @MethodSource("someEngines")
    @DisplayName("Self-test: identical disks are deduplicated, whatever their history")
    void aDiskCountsOnce(StorageEngine engine) throws IOException {
        CrashLaboratory laboratory = new CrashLaboratory(THREADS);

        Totals first = explore(laboratory, engine, FEW_COMMITS, 1);
        Totals same = explore(laboratory, engine, FEW_COMMITS, 1);
        Totals other = explore(laboratory, engine, FEW_COMMITS, 2);

        assertThat(first.disks()).isPositive();
        assertThat(same.disks()).as("once more").isZero();
        assertThat(other.disks()).as("with another seed").isPositive();
        assertThat(explore(new CrashLaboratory(THREADS), engine, FEW_COMMITS, 2).disks())
                .as("the same from nothing, which is how every scenario begins")
                .isGreaterThan(other.disks());
    }

    private static Totals explore(CrashLaboratory laboratory, StorageEngine engine, Scenario scenario, long seed)
            throws IOException {
        Results results = laboratory.explore(
                Experiment.on(engine, scenario, seed), SamplingRates.DEFAULT, (moment, of, states) -> {});
        results.requireNoViolation();
        return results.totals();
    }

    private static long secondsSince(long begin) {
        return (System.nanoTime() - begin) / 1_000_000_000;
    }
}
