package kvstore.compaction;

/**
 * Dynamic target sizes for leveled compaction. The target of the last level is its actual size. Each level above has a
 * tenth (one over the multiplier) of the target below it, up to the first level whose target is at most the base size.
 * Level 0 is compacted into that base level, and the levels in between stay empty. This keeps the fraction of obsolete
 * versions small at any data size.
 *
 * <p>See <a href="https://doi.org/10.14778/3067421">Dong et al., "Optimizing Space Amplification in RocksDB"</a>.
 */
final class LevelTargets {
    private final Levels levels;
    private final Settings settings;
    private final int lastLevel;
    private final int baseLevel;
    private final long[] targets;

    LevelTargets(Levels levels, Settings settings) {
        this.levels = levels;
        this.settings = settings;
        this.lastLevel = Math.max(settings.maxLevels(), levels.count()) - 1;
        this.targets = new long[lastLevel + 1];
        targets[lastLevel] = levels.bytes(lastLevel);
        int base = lastLevel;
        while (base > 1 && targets[base] > settings.baseBytes()) {
            targets[base - 1] = targets[base] / settings.multiplier();
            base--;
        }
        this.baseLevel = Math.min(base, firstWithTables());
    }

    /**
     * Returns the first non-empty level below level 0. It bounds the base level: newer data must not move below older
     * data.
     */
    private int firstWithTables() {
        int level = 1;
        while (level < lastLevel && levels.level(level).isEmpty()) {
            level++;
        }
        return level;
    }

    int lastLevel() {
        return lastLevel;
    }

    /** Returns the level that level 0 is compacted into. All levels in between are empty. */
    int baseLevel() {
        return baseLevel;
    }

    /**
     * Returns the size that level 0 must reach before it is compacted into the base level: a tenth of the base level,
     * which that compaction rewrites, but at least a tenth of the target table size.
     */
    long leastBytesDown() {
        return Math.max(levels.bytes(baseLevel), settings.tableBytes()) / settings.multiplier();
    }

    /** Returns the number of bytes by which a level exceeds its target. */
    long excessBytes(int level) {
        return level == lastLevel ? 0 : Math.max(0, levels.bytes(level) - targets[level]);
    }

    /** Returns the compaction score, the ratio of a level's size to its target. A score above 1 requires compaction. */
    double score(int level) {
        if (level == 0) {
            int tables = levels.level(0).size();
            boolean isDue = tables >= settings.levelZeroTables() && levels.bytes(0) >= leastBytesDown();
            // Subtract 0.5 so that level 0 scores above 1 exactly at its trigger; other levels must exceed their
            // target.
            return isDue ? tables / (settings.levelZeroTables() - 0.5) : 0;
        }
        return level == lastLevel ? 0 : (double) levels.bytes(level) / Math.max(1, targets[level]);
    }

    /** Returns the level with the highest score above 1, or the last level if there is none. */
    int mostOverdue() {
        int most = lastLevel;
        double highest = 1;
        for (int level = 0; level < lastLevel; level++) {
            if (score(level) > highest) {
                highest = score(level);
                most = level;
            }
        }
        return most;
    }
}
