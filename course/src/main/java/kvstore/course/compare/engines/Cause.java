package kvstore.course.compare.engines;

import kvstore.course.compare.engines.ComparisonResult.Entrant;
import kvstore.course.compare.engines.TradeOff.Topic;
import kvstore.course.compare.engines.TrendMetric.Count;

/**
 * The class of a contender that is responsible for a topic, and the chapter that explains it. This is knowledge about the
 * design, not a measurement.
 *
 * @param page the beginning of the chapter's path in {@code docs}, such as {@code week2/01} or {@code week2/own-lsm}
 */
record Cause(String className, String page) {
    private static final Cause COMPRESSION = new Cause("BlockCodec", "deeper/week3/02");
    private static final Cause FILTER = new Cause("BloomFilter", "deeper/week3/01");
    private static final Cause TIERS = new Cause("TieredPicker", "deeper/week3/05");
    private static final Cause CACHE = new Cause("BlockCache", "deeper/week3/03");
    private static final Cause FSYNC_BUDGET = new Cause("GroupCommit", "week1/fsync-budget");

    /** @param metric the evidence for the finding */
    static Cause of(Baselines.Pair pair, Topic topic, TrendMetric metric, boolean gain) {
        Entrant own = pair.contender();
        Entrant base = pair.baseline();
        if (own.engine().equals(base.engine()) && own.isLearners() == base.isLearners()) {
            return ofSetting(own, base);
        }
        boolean sharesFsyncs = metric == Count.FSYNCS && own.week() == base.week();
        if (sharesFsyncs && !own.isOwnDesign()) {
            return own.isSimple() ? FSYNC_BUDGET : new Cause("Committer", "deeper/week1/04");
        }
        if (own.engine().equals("leveled")) {
            boolean tiered = own.compaction().equals("tiered");
            boolean shrinks = topic == Topic.SPACE || (metric == Count.WRITTEN && !tiered);
            if (shrinks && gain && base.week() == 3 && !own.compression().equals("none")) {
                return COMPRESSION;
            } else if (topic == Topic.GETS && !gain && metric != Count.SEARCHED && own.filterBitsPerKey() == 0) {
                return FILTER;
            } else if (tiered && topic != Topic.MEMORY && topic != Topic.RECOVERY) {
                return TIERS;
            }
        }
        return of(own.engine(), topic);
    }

    private static Cause ofSetting(Entrant own, Entrant base) {
        if (own.filterBitsPerKey() != base.filterBitsPerKey()) {
            return FILTER;
        } else if (!own.compression().equals(base.compression())) {
            return COMPRESSION;
        } else if (!own.compaction().equals(base.compaction())) {
            return TIERS;
        } else if (own.cacheBytes() != base.cacheBytes()) {
            return CACHE;
        }
        // The size of the memtable decides when the log is emptied.
        return own.isSimple() ? of(own.engine(), Topic.RECOVERY) : of(own.week() == 1 ? "map" : "lsm", Topic.WRITES);
    }

    static Cause of(String engine, Topic topic) {
        return switch (engine) {
            case "own-map" -> new Cause("OwnMap", "week1/own-map");
            case "own-lsm" -> new Cause("OwnLsm", "week2/own-lsm");
            case "own-leveled" -> new Cause("OwnLeveled", "week3/own-leveled");
            case "simple-map" -> new Cause("SimpleMap", "week1/03");
            case "simple-lsm", "simple-leveled" -> ofSimpleTree(topic, engine.equals("simple-leveled"));
            case "map" ->
                switch (topic) {
                    case MEMORY, GETS, SCANS -> new Cause("VersionedMap", "deeper/week1/05");
                    case RECOVERY, WRITES, SPACE -> new Cause("LogRewrite", "deeper/week1/05");
                };
            default -> ofTunedTree(topic, engine.equals("leveled"));
        };
    }

    private static Cause ofSimpleTree(Topic topic, boolean levels) {
        return switch (topic) {
            case MEMORY -> levels ? new Cause("CompressedTable", "week3/02") : new Cause("SSTable", "week2/01");
            case RECOVERY -> new Cause("SimpleLsm", "week2/03");
            case GETS -> levels ? new Cause("Version", "week3/04") : new Cause("TableStack", "week2/03");
            case SCANS -> levels ? new Cause("Version", "week3/04") : new Cause("MergeIterator", "week2/04");
            case WRITES ->
                levels ? new Cause("CompactionPolicy", "week3/write-budget") : new Cause("SimpleLsm", "week2/03");
            case SPACE -> levels ? new Cause("LeveledTables", "week3/04") : new Cause("TableStack", "week2/03");
        };
    }

    private static Cause ofTunedTree(Topic topic, boolean levels) {
        return switch (topic) {
            case MEMORY -> levels ? CACHE : new Cause("SparseIndex", "deeper/week2/01");
            case RECOVERY -> new Cause("LsmRecovery", "deeper/week2/03");
            case GETS -> levels ? new Cause("Levels", "deeper/week3/05") : new Cause("SsTable", "deeper/week2/01");
            case SCANS ->
                levels ? new Cause("Levels", "deeper/week3/05") : new Cause("MergingCursor", "deeper/week2/04");
            case WRITES, SPACE ->
                levels ? new Cause("LeveledPicker", "deeper/week3/05") : new Cause("Flusher", "deeper/week2/03");
        };
    }

    /** Returns text such as {@code SSTable, chapter 2.1}, {@code Flusher, deeper 2.3} or {@code OwnLsm, own-lsm}. */
    @Override
    public String toString() {
        return className + ", "
                + page.replaceFirst("deeper/week(.)/0", "deeper $1.")
                        .replaceFirst("week(.)/0", "chapter $1.")
                        .replaceFirst("week./(.*)", "$1");
    }
}
