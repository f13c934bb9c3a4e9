package kvstore.net.memory;

import kvstore.base.MemoryPlan;
import org.jspecify.annotations.Nullable;

/**
 * A limit for memory that clients may keep for any length of time, so that nothing can wait for it. One kind of use gets
 * a {@link #part}, which also counts toward the whole.
 *
 * <p>Thread-safe.
 */
public final class Allowance {
    /** Shared by the streams, watches and unread pipelines of all servers in this process. */
    public static final Allowance OF_CONNECTIONS = new Allowance(MemoryPlan.OF_PROCESS.connectionBytes());

    private final @Nullable Allowance whole;
    private final long limit;
    private long used;

    public Allowance(long limit) {
        this(null, limit);
    }

    private Allowance(@Nullable Allowance whole, long limit) {
        this.whole = whole;
        this.limit = limit;
    }

    public Allowance part(long partLimit) {
        return new Allowance(this, partLimit);
    }

    public long limit() {
        return limit;
    }

    /** Returns how much of this limit is unused. */
    public synchronized long freeBytes() {
        return Math.max(0, limit - used);
    }

    /** Takes memory, unless that would exceed a limit. */
    public synchronized boolean tryTake(long bytes) {
        boolean fits = used + bytes <= limit && (whole == null || whole.tryTake(bytes));
        used += fits ? bytes : 0;
        return fits;
    }

    /** Takes memory in any case, or with a negative size returns some. Returns whether all limits still hold. */
    public synchronized boolean add(long bytes) {
        used += bytes;
        return (whole == null || whole.add(bytes)) && used <= limit;
    }
}
