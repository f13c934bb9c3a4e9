package kvstore.repeat;

import org.jetbrains.kotlinx.lincheck.CTestStructure;
import org.jetbrains.kotlinx.lincheck.execution.RandomExecutionGenerator;
import org.jetbrains.lincheck.datastructures.CTestConfiguration;
import org.jetbrains.lincheck.datastructures.RandomProvider;

/**
 * Lincheck scenario generator that depends on the run's seed. Lincheck's own seed cannot be set, so every run would
 * otherwise get the same scenarios. This generator skips a seed-dependent number of them. Lincheck instantiates it by
 * reflection.
 */
public final class SeededScenarios extends RandomExecutionGenerator {
    private static final int BEGINNINGS = 10_000;

    public SeededScenarios(CTestConfiguration configuration, CTestStructure structure, RandomProvider random) {
        super(configuration, structure, random);
        for (long passed = Math.floorMod(Setting.seed(), BEGINNINGS); passed > 0; passed--) {
            nextExecution();
        }
    }
}
