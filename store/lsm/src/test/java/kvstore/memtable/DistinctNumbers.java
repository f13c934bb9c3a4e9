package kvstore.memtable;

import org.jetbrains.lincheck.datastructures.ParameterGenerator;
import org.jetbrains.lincheck.datastructures.RandomProvider;

/**
 * Generates sequence numbers that are valid for a memtable: in any order, unique within a scenario, and above those of
 * the preloaded entries.
 */
public final class DistinctNumbers implements ParameterGenerator<Integer> {
    /** The size of the number range. It is prime, so that every stride visits every number. */
    private static final int COUNT = 61;

    private static final int FIRST = MemtableCalls.BEFORE + 1;

    private final int stride;
    private int drawn;

    /** Called by Lincheck. */
    public DistinctNumbers(RandomProvider random, String configuration) {
        this.stride = 1 + random.createRandom().nextInt(COUNT - 1);
    }

    @Override
    public Integer generate() {
        drawn++;
        return FIRST + drawn * stride % COUNT;
    }

    @Override
    public void reset() {
        drawn = 0;
    }
}
