package kvstore.raft.trace;

/**
 * An invariant violation found by the simulator.
 *
 * @param check the short name of the failed check, such as {@code ES}
 * @param holds the statement of the invariant
 * @param text a description of the violation
 * @param seed the seed of the run, or 0 for a replayed run
 * @param stepsBefore the number of steps up to the failure, before shrinking
 * @param stepsAfter the number of steps after shrinking
 * @param shrunk true if no further step can be removed; false if shrinking ran out of time
 */
public record FoundViolation(
        String check,
        String holds,
        String text,
        long seed,
        String profile,
        int stepsBefore,
        int stepsAfter,
        boolean shrunk) {}
