package kvstore.net.memory;

import com.sun.management.GarbageCollectorMXBean;
import com.sun.management.GcInfo;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.concurrent.TimeUnit;
import kvstore.base.MemoryPlan;

/**
 * Measures the live heap in up to three steps, each of which is an upper bound: the heap in use, the heap after the last
 * collection, and the heap after a full collection. The last is forced only if the collector has left the heap nearly
 * full, and would therefore soon start one itself.
 */
final class LiveHeap implements MemoryGuard.Gauge {
    /** While nothing changes, forced collections take at most this fraction of the time. */
    private static final int PAUSE_FACTOR = 50;

    private static final long MIN_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private long collections = -1;
    private long afterCollectionBytes;

    /** The result of the last forced collection, or any smaller measurement since. */
    private long liveBytes;

    private long nextForcedNanos = System.nanoTime();

    /** Loaded on first use, because most servers never get near the limit. */
    private static final class Beans {
        static final List<GarbageCollectorMXBean> COLLECTORS =
                ManagementFactory.getPlatformMXBeans(GarbageCollectorMXBean.class);
        static final List<String> HEAP_POOLS = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .map(MemoryPoolMXBean::getName)
                .toList();
    }

    @Override
    public String name() {
        return "heap";
    }

    @Override
    public long limitBytes() {
        return MemoryPlan.OF_PROCESS.heapBytes();
    }

    @Override
    public long usedBytes(long thresholdBytes, boolean hasReleased) {
        long bound = inUse();
        if (bound > thresholdBytes) {
            bound = Math.min(bound, afterLastCollection());
        }
        liveBytes = Math.min(liveBytes, bound);
        if (bound <= thresholdBytes) {
            return bound;
        }
        long start = System.nanoTime();
        boolean mayHaveGrown = bound - liveBytes > (limitBytes() - thresholdBytes) / 3;
        if (hasReleased || mayHaveGrown || start - nextForcedNanos >= 0) {
            System.gc();
            liveBytes = inUse();
            nextForcedNanos = start + Math.max(MIN_INTERVAL_NANOS, PAUSE_FACTOR * (System.nanoTime() - start));
        }
        return liveBytes;
    }

    private static long inUse() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    private long afterLastCollection() {
        long count = Beans.COLLECTORS.stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                .sum();
        if (count != collections) {
            collections = count;
            long latest = -1;
            for (GarbageCollectorMXBean collector : Beans.COLLECTORS) {
                GcInfo last = collector.getLastGcInfo();
                long bytes = last == null ? 0 : heapAfter(last);
                if (last != null && bytes > 0 && last.getEndTime() > latest) { // ZGC's pauses report no sizes
                    latest = last.getEndTime();
                    afterCollectionBytes = bytes;
                }
            }
        }
        return afterCollectionBytes;
    }

    private static long heapAfter(GcInfo collection) {
        long bytes = 0;
        for (String pool : Beans.HEAP_POOLS) {
            MemoryUsage usage = collection.getMemoryUsageAfterGc().get(pool);
            bytes += usage == null ? 0 : usage.getUsed();
        }
        return bytes;
    }
}
