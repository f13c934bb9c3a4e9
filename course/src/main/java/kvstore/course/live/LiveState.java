package kvstore.course.live;

import java.util.List;
import java.util.Map;
import kvstore.watch.StorePicture;

/**
 * An immutable snapshot of everything that the view displays.
 *
 * @param version increases with each state
 * @param about the store's description
 * @param perSecond throughput samples in operations per second, taken a few times a second, oldest first
 * @param inProgress the background work in progress
 * @param happenings the recent events, oldest first
 * @param stats the store's statistics, by name
 */
record LiveState(
        long version,
        StoreDescription about,
        StorePicture picture,
        WorkloadPlayer.State player,
        List<Long> perSecond,
        List<BackgroundTask> inProgress,
        List<LiveEvent> happenings,
        Map<String, Long> stats) {
    LiveState {
        perSecond = List.copyOf(perSecond);
        inProgress = List.copyOf(inProgress);
        happenings = List.copyOf(happenings);
        stats = Map.copyOf(stats);
    }

    /** Operations per second, averaged over about the last second. */
    long rate() {
        int samples = Math.min(4, perSecond.size());
        return samples == 0
                ? 0
                : Math.round(perSecond.subList(perSecond.size() - samples, perSecond.size()).stream()
                        .mapToLong(Long::longValue)
                        .average()
                        .orElse(0));
    }
}
