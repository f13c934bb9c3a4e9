package kvstore.internal;

import java.lang.invoke.VarHandle;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.LongFunction;
import kvstore.StoreOptions;
import kvstore.StoreResources;
import kvstore.io.internal.BackgroundThreads;

/**
 * The engines' side of {@link StoreResources}.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class ResourcePool {
    private static final VarHandle POOL = PrivateFields.find(StoreResources.class, "pool", ResourcePool.class);

    private final long blockCacheBytes;
    private final MemtableBudget memtables;
    private final ScheduledExecutorService flushes;
    private final ScheduledExecutorService compactions;
    private final Map<Class<?>, Object> caches = new HashMap<>();
    private int stores;
    private boolean closed;

    public ResourcePool(long blockCacheBytes, long memtableBytes, int threads) {
        this.blockCacheBytes = blockCacheBytes;
        this.memtables = new MemtableBudget(memtableBytes);
        this.flushes = BackgroundThreads.pool("kvstore-flush", threads);
        this.compactions = BackgroundThreads.pool("kvstore-compact", threads);
    }

    public static ResourcePool of(StoreResources resources) {
        return (ResourcePool) POOL.get(resources);
    }

    /** Returns the pool of a store, or empty if it shares no resources. */
    public static Optional<ResourcePool> of(StoreOptions options) {
        return options.resources().map(ResourcePool::of);
    }

    /** Registers an open store. */
    public synchronized void retain() {
        if (closed) {
            throw new IllegalStateException("the shared resources are closed");
        }
        stores++;
    }

    /** Unregisters a closed store. */
    public synchronized void release() {
        stores--;
    }

    /** Returns the shared memtable budget. */
    public MemtableBudget memtables() {
        return memtables;
    }

    /** Threads for flushes. */
    public ScheduledExecutorService flushes() {
        return flushes;
    }

    /** Threads for compactions. */
    public ScheduledExecutorService compactions() {
        return compactions;
    }

    /**
     * Returns the shared cache of the given type.
     *
     * @param create creates the cache on first use, given its size in bytes
     */
    public synchronized <T> T cache(Class<T> type, LongFunction<T> create) {
        return type.cast(caches.computeIfAbsent(type, first -> create.apply(blockCacheBytes)));
    }

    /**
     * Shuts down the threads.
     *
     * @throws IllegalStateException if a store is still open, in which case nothing is closed
     */
    public synchronized void close() {
        if (stores > 0) {
            throw new IllegalStateException("close the stores first: stores=" + stores);
        }
        closed = true;
        flushes.shutdown();
        compactions.shutdown();
    }
}
