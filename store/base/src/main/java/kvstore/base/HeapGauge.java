package kvstore.base;

import java.util.concurrent.atomic.AtomicLong;

/**
 * A gauge of heap usage. The engines report it, and a server shows it or acts on it. The constants add
 * up all stores of the process, because those share one heap. Thread-safe.
 */
public final class HeapGauge {
    /** The indexes and filters that are in memory, cached or pinned. */
    public static final HeapGauge INDEXES = new HeapGauge();

    /** The flushed memtables, and the indexes of compacted tables, that open snapshots and cursors retain. */
    public static final HeapGauge RETAINED = new HeapGauge();

    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong increases = new AtomicLong();

    /** Reports an allocation or, with a negative amount, a release. */
    public void add(long amount) {
        if (amount > 0) {
            increases.incrementAndGet();
        }
        bytes.addAndGet(amount);
    }

    public long bytes() {
        return bytes.get();
    }

    /** Returns how often the usage has increased. */
    public long increases() {
        return increases.get();
    }
}
