package kvstore.net.redis;

import com.google.protobuf.ByteString;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.BiConsumer;
import kvstore.net.Claim;

/**
 * Per-key queues for hot keys, such as a counter that many clients of this server update. Independent optimistic
 * retries would waste most of their work, so conflicting runs are queued, and those waiting for the same key are
 * executed as one batch. Thread-safe.
 */
final class ContendedKeys {
    private static final int MAX_TOGETHER = 64;

    /** Queues are per user, because a batch executes with the permissions of its first run. */
    record Key(Claim user, ByteString key) {}

    /** For each {@link Key} or number of a group with an active run, the runs queued after it. */
    private final Map<Object, Queue<OptimisticBatch>> waiting = new HashMap<>();

    final OverlappingWrites overlapping = new OverlappingWrites();

    private final boolean queuesPatches;

    /**
     * @param queuesPatches whether {@code APPEND} and {@code SETRANGE} queue without a conflict. Not for a cluster: a
     *     run could wait there through an outage, and write long after its client has given up
     */
    ContendedKeys(boolean queuesPatches) {
        this.queuesPatches = queuesPatches;
    }

    boolean queuesPatches() {
        return queuesPatches;
    }

    /** Retries a run once the earlier runs for the key have finished. */
    void enter(Key key, OptimisticBatch run) {
        enter(key, run, OptimisticBatch::again);
    }

    /** Restarts a run once the earlier runs of its group of {@link OverlappingWrites} have finished. */
    void enterGroup(long group, OptimisticBatch run) {
        enter(group, run, OptimisticBatch::restart);
    }

    private void enter(Object key, OptimisticBatch run, BiConsumer<OptimisticBatch, Runnable> start) {
        synchronized (waiting) {
            Queue<OptimisticBatch> others = waiting.get(key);
            if (others != null) {
                others.add(run);
                return;
            }
            waiting.put(key, new ArrayDeque<>());
        }
        start.accept(run, () -> leave(key, start));
    }

    private void leave(Object key, BiConsumer<OptimisticBatch, Runnable> start) {
        List<OptimisticBatch> next = new ArrayList<>();
        synchronized (waiting) {
            Queue<OptimisticBatch> others = waiting.get(key);
            while (others != null && !others.isEmpty() && next.size() < MAX_TOGETHER) {
                next.add(others.remove());
            }
            if (next.isEmpty()) {
                waiting.remove(key);
                return;
            }
        }
        start.accept(OptimisticBatch.together(next), () -> leave(key, start));
    }
}
