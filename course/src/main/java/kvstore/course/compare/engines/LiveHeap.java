package kvstore.course.compare.engines;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.Objects;

/** Measures the heap that is still in use after a full garbage collection. */
final class LiveHeap {
    /**
     * Flags that affect full collections. Without them, a forced collection shrinks the heap, which slows the workloads
     * that follow, and leaves some garbage in place, which would count as live.
     */
    static final List<String> JVM_FLAGS = List.of("-XX:MaxHeapFreeRatio=100", "-XX:MarkSweepDeadRatio=0");

    private LiveHeap() {}

    /** Forces a collection, and returns the bytes that survived it. */
    static long bytes() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .map(MemoryPoolMXBean::getCollectionUsage)
                .filter(Objects::nonNull)
                .mapToLong(MemoryUsage::getUsed)
                .sum();
    }
}
