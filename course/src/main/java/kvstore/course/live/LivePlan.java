package kvstore.course.live;

import java.nio.file.Path;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a live session: the store to open and the workload to run.
 *
 * @param directory the store's directory, or {@code null} for a temporary one
 * @param mayWriteToExisting whether workloads may write to a pre-existing store
 */
public record LivePlan(
        StorageEngine engine,
        StoreOptions options,
        @Nullable Path directory,
        boolean mayWriteToExisting,
        Playing playing) {

    /**
     * The initial workload and its settings.
     *
     * @param keys the number of distinct keys
     * @param valueBytes the size of a value
     * @param seed the random seed
     * @param maxBytes the store size at which the workload stops
     */
    public record Playing(LiveWorkload workload, Pace pace, int keys, int valueBytes, long seed, long maxBytes) {}

    /** Returns a copy with another engine. */
    LivePlan on(StorageEngine other) {
        return new LivePlan(other, options, directory, mayWriteToExisting, playing);
    }

    /** Returns a copy with another initial workload and pace. */
    LivePlan playing(LiveWorkload workload, Pace pace) {
        Playing next = new Playing(workload, pace, playing.keys, playing.valueBytes, playing.seed, playing.maxBytes);
        return new LivePlan(engine, options, directory, mayWriteToExisting, next);
    }
}
