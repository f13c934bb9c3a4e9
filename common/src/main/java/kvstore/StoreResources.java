package kvstore;

import java.io.Closeable;
import kvstore.internal.ResourcePool;

/**
 * A block cache, memory for memtables, and threads for flushes and compactions, shared by several stores of a process.
 * Open each store with {@link StoreOptions#withResources}.
 *
 * <p>A store whose disk hangs occupies one thread of each kind and at most half of the free memory. With two or more
 * threads, the other stores keep working.
 *
 * <p><b>Lifecycle.</b> Close all stores first.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class StoreResources implements Closeable {
    private final ResourcePool pool;

    private StoreResources(ResourcePool pool) {
        this.pool = pool;
    }

    /**
     * Creates the resources and starts their threads.
     *
     * @param blockCacheBytes the size of the block cache; 0 for no cache
     * @param memtableBytes the total memory for the memtables of all stores, at least 1 MiB. Each store may exceed it
     *     by about 100 KB, so that it can write even if the other stores use the whole budget
     * @param threads the number of flush threads, and also of compaction threads, so twice this many are started
     */
    public static StoreResources create(long blockCacheBytes, long memtableBytes, int threads) {
        if (blockCacheBytes < 0) {
            throw new IllegalArgumentException(
                    "the block cache size must not be negative: blockCacheBytes=" + blockCacheBytes);
        }
        if (memtableBytes < 1 << 20) {
            throw new IllegalArgumentException("memtables need at least 1 MiB: memtableBytes=" + memtableBytes);
        }
        if (threads < 1) {
            throw new IllegalArgumentException("at least one thread is required: threads=" + threads);
        }
        return new StoreResources(new ResourcePool(blockCacheBytes, memtableBytes, threads));
    }

    /** Returns the current memory usage of the memtables of all stores. */
    public long memtableBytes() {
        return pool.memtables().heldBytes();
    }

    /**
     * Shuts down the threads.
     *
     * @throws IllegalStateException if a store is still open, in which case nothing is closed
     */
    @Override
    public void close() {
        pool.close();
    }
}
