package kvstore.simulate;

import kvstore.compaction.Levels;

/**
 * The state of the simulated store after one flush or compaction.
 *
 * @param writes the number of puts so far
 * @param what a human-readable description of the step
 * @param levels the tables after the step
 * @param idle whether the step ran in the idle phase, after all puts and the compactions that they required
 */
public record Step(long writes, String what, Levels levels, Amplification amplification, boolean idle) {}
