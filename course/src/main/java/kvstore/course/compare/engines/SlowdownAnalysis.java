package kvstore.course.compare.engines;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import kvstore.course.compare.engines.ComparisonResult.Entrant;

/**
 * Analyzes why one contender was slower than another in a workload.
 *
 * <p>A cause is time for which operations were blocked, and must account for most of the gap. Counters and background
 * work have no known cost per operation, so they are reported only as observations.
 */
record SlowdownAnalysis(ComparisonResult outcome, String figure, Entrant slow, Entrant fast) {
    private static final double MIN_SHARE_OF_GAP = 0.5;
    private static final double MIN_SHARE_DIFFERENCE = 0.2;
    private static final double MIN_TABLE_RATIO = 1.5;

    private record Cause(String name, double share) {}

    /** Returns a clause that names the cause. Causes are not added up, because a pause can occur during a stall. */
    Optional<String> cause() {
        return Stream.of(
                        new Cause("write stalls", shareOfGap(SlowdownAnalysis::stalledMillis)),
                        new Cause("garbage collections", shareOfGap(SlowdownAnalysis::pausedMillis)))
                .filter(cause -> cause.share() > MIN_SHARE_OF_GAP)
                .max(Comparator.comparingDouble(Cause::share))
                .map(cause -> slow.name() + "'s " + cause.name() + " account for "
                        + (cause.share() >= 1
                                ? "the whole gap"
                                : "about " + ReportLabels.percent(cause.share()) + " of the gap"));
    }

    /** Returns the extra blocked time per operation as a fraction of the extra total time: the median of the runs. */
    private double shareOfGap(ToDoubleFunction<WorkloadResult> blockedMillis) {
        if (slow.remote()) {
            return 0; // the pauses are the client's, and a cluster's stalls may be those of any replica
        }
        return outcome.paired(figure, slow.name(), fast.name(), (slower, faster) -> {
                    double gap = 1e3 / slower.perSecond() - 1e3 / faster.perSecond();
                    double blocked = blockedMillis.applyAsDouble(slower) / slower.operations()
                            - blockedMillis.applyAsDouble(faster) / faster.operations();
                    return gap > 0 ? blocked / gap : 0;
                })
                .median()
                .orElse(0);
    }

    private static double stalledMillis(WorkloadResult phase) {
        return phase.putBytes() == 0 ? 0 : (double) (phase.grown("writers_slowed") + phase.grown("writers_held"));
    }

    /** Prorates the collection time, because results are checked with the clock stopped. */
    private static double pausedMillis(WorkloadResult phase) {
        double timedMillis = 1e3 * phase.operations() / phase.perSecond();
        return phase.collectorMillis() * Math.min(1, timedMillis / phase.wallMillis());
    }

    /** Returns the reported statistics that favor the faster contender, from each one's median run. */
    List<String> observations() {
        WorkloadResult slower = outcome.typical(slow.name(), figure);
        WorkloadResult faster = outcome.typical(fast.name(), figure);
        List<String> found = new ArrayList<>();
        if (slower.putBytes() == 0 || ReportLabels.workload(figure).isOfYcsb()) {
            observeReads(slower, faster, found);
        }
        if (slower.grown("log_rewrites") > faster.grown("log_rewrites")) {
            long rewrites = slower.grown("log_rewrites");
            found.add(slow.name() + " rewrote its log " + (rewrites == 1 ? "once" : rewrites + " times"));
        }
        if (compacting(slower) > compacting(faster) + MIN_SHARE_DIFFERENCE) {
            found.add(slow.name() + " compacted for " + ReportLabels.percent(compacting(slower)) + " of the time");
        }
        return found;
    }

    /** An unreported statistic is NaN, which fails every comparison. */
    private void observeReads(WorkloadResult slower, WorkloadResult faster, List<String> found) {
        double slowTables = slow.readAmplification(slower.after());
        double fastTables = fast.readAmplification(faster.after());
        if (slowTables > 0 && fast.week() == 1) {
            found.add(slow.name() + " searches up to " + ReportLabels.counted((long) slowTables, "table", "tables")
                    + ", " + fast.name() + " only memory");
        } else if (slowTables > fastTables * MIN_TABLE_RATIO) {
            found.add("read amplification was " + ReportLabels.whole(slowTables) + " for " + slow.name() + " and "
                    + ReportLabels.whole(fastTables) + " for " + fast.name());
        }
        // A week 3 engine may have filters without counting their use.
        boolean filtersKnown = slow.week() < 3 || slower.after().containsKey("filter_ruled_out");
        if (slowTables > 0
                && filtersKnown
                && !ReportLabels.workload(figure).isScan()
                && filtered(faster) > filtered(slower) + MIN_SHARE_DIFFERENCE) {
            found.add(fast.name() + "'s Bloom filters avoided " + ReportLabels.percent(filtered(faster))
                    + " of table lookups");
        }
        if (missed(slower) > missed(faster) + MIN_SHARE_DIFFERENCE) {
            found.add(ReportLabels.percent(missed(slower)) + " of " + slow.name() + "'s block reads missed the cache");
        }
    }

    private static double compacting(WorkloadResult phase) {
        return Math.min(1, phase.grown("compaction_time") / phase.wallMillis());
    }

    private static double filtered(WorkloadResult phase) {
        return share(
                phase.grown("filter_ruled_out"), phase.grown("filter_found") + phase.grown("filter_false_positives"));
    }

    private static double missed(WorkloadResult phase) {
        return share(phase.grown("cache_misses"), phase.grown("cache_hits"));
    }

    private static double share(long part, long rest) {
        return part + rest == 0 ? 0 : (double) part / (part + rest);
    }
}
