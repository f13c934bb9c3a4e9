package kvstore.simulate;

import kvstore.compaction.Levels;

/**
 * The write, space and read amplification of a compaction strategy.
 *
 * @param writeAmplification bytes written to tables per byte written by the user, excluding the log
 * @param spaceAmplification bytes in tables per byte of live data
 * @param readAmplification the maximum number of tables that a get checks: all of level 0 and one per deeper level
 */
public record Amplification(double writeAmplification, double spaceAmplification, int readAmplification) {
    static int readAmplification(Levels levels) {
        int tables = levels.level(0).size();
        for (int level = 1; level < levels.count(); level++) {
            tables += levels.level(level).isEmpty() ? 0 : 1;
        }
        return tables;
    }
}
