package kvstore.io.sim;

import java.util.Arrays;
import java.util.Optional;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * What survives a power failure of each operation that was not fsynced. Immutable.
 *
 * <p>Uses arrays instead of a map, because a crash point with n such operations has about 10 n states.
 */
final class Survivals {
    /** No operation is pending, so all survive. */
    static final Survivals NONE_PENDING = new Survivals(new int[0], operation -> SurvivingData.WHOLE);

    private final int[] operations;
    private final SurvivingData[] fates;

    /**
     * @param operations the indexes of the pending operations, ascending; the array is shared and must not change
     * @param fateOf called once per operation, in that order
     */
    Survivals(int[] operations, IntFunction<SurvivingData> fateOf) {
        this.operations = operations;
        this.fates = new SurvivingData[operations.length];
        for (int i = 0; i < fates.length; i++) {
            fates[i] = fateOf.apply(operations[i]);
        }
    }

    /** Returns what survives of an operation; empty if it is not pending. */
    Optional<SurvivingData> of(int operation) {
        int index = Arrays.binarySearch(operations, operation);
        return index < 0 ? Optional.empty() : Optional.of(fates[index]);
    }

    /** Returns the number of leading operations, out of {@code count}, that survive completely. */
    int wholePrefix(int count) {
        for (int i = 0; i < fates.length; i++) {
            if (fates[i].fate() != SurvivingData.Fate.WHOLE) {
                return operations[i];
            }
        }
        return count;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Survivals that
                && Arrays.equals(operations, that.operations)
                && Arrays.equals(fates, that.fates);
    }

    @Override
    public int hashCode() {
        int hash = 0;
        for (SurvivingData each : fates) {
            hash = 31 * hash + 7 * each.at() + each.fate().hashCode();
        }
        return hash;
    }
}
