package kvstore.net.memory;

import io.grpc.netty.shaded.io.netty.util.internal.PlatformDependent;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import kvstore.base.MemoryPlan;
import kvstore.net.link.Callbacks;
import kvstore.net.link.LimitLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Admission control for the memory that the requests of all protocols cause. Each request or connection holds its bytes
 * in a {@link Lease}. There are three pools: for <i>work</i> (the values that requests read and copy, and unread
 * replies), for <i>input</i> (requests from their first byte to their reply), and for <i>small</i> leases of both kinds.
 *
 * <p><b>Invariants.</b>
 *
 * <ol>
 *   <li>A lease that waits for work memory holds none, and the queue is FIFO. All holders can therefore finish.
 *   <li>Input cannot be dropped and read again. So while its pool is full, one connection at a time has the turn to
 *       complete a request beyond the limit. Work never waits for input memory.
 *   <li>A request from another node never waits, because two nodes could wait for each other. The sender has admitted it.
 *   <li>A client that keeps others waiting, by not reading or not sending, is disconnected within a bounded time.
 * </ol>
 *
 * <p><b>Threads.</b> Thread-safe. The budget's monitor also guards the state of its leases.
 */
public final class MemoryBudget {
    /** The budget of the servers in this process. */
    public static final MemoryBudget OF_PROCESS =
            of(new MemoryPlan(MemoryPlan.OF_PROCESS.heapBytes(), PlatformDependent.maxDirectMemory()));

    /** While others wait, a client that transfers nothing for this many ticks is disconnected. */
    static final int STALL_TICKS = 5;

    /** After the first waiter has waited this many ticks, slow clients are disconnected too. */
    static final int SLOW_TICKS = 30;

    private static final int SMALL_BYTES = 128 << 10;
    private static final int MAX_SHARE_BYTES = 32 << 20;

    private final long maxRequestBytes;
    private final Executor nextTick;
    private final LimitLog log;
    private final Pool work;
    private final Pool input;
    private final Pool small;

    private final Set<Lease> holders = new HashSet<>();
    private @Nullable Lease turn;
    private boolean isTicking;
    private volatile boolean isFull;

    static final class Pool {
        private final long limit;
        private final SequencedSet<Lease> waiting = new LinkedHashSet<>();
        private long used;

        /** The ticks since a waiter was last admitted. */
        private int blockedTicks;

        private Pool(long limit) {
            this.limit = limit;
        }

        /** Returns how many bytes others must release before a lease can have a size; not positive if none. */
        private long shortfall(Lease lease, long bytes) {
            return used - (equals(lease.pool) ? lease.bytes : 0) + bytes - limit;
        }
    }

    private static MemoryBudget of(MemoryPlan plan) {
        return new MemoryBudget(plan.workBytes(), plan.maxRequestBytes());
    }

    /** Creates a budget whose work pool has this size. */
    public MemoryBudget(long limit) {
        this(limit, limit / 3);
    }

    private MemoryBudget(long limit, long maxRequestBytes) {
        this(
                limit,
                maxRequestBytes,
                CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run),
                new LimitLog(LoggerFactory.getLogger(MemoryBudget.class)::warn));
    }

    /**
     * Creates a budget with its own timer and log.
     *
     * @param nextTick runs a task a second later. Ticks are counted, so a pause of the server is no client's stall
     */
    public MemoryBudget(long limit, Executor nextTick, LimitLog log) {
        this(limit, limit / 3, nextTick, log);
    }

    private MemoryBudget(long limit, long maxRequestBytes, Executor nextTick, LimitLog log) {
        this.maxRequestBytes = maxRequestBytes;
        this.nextTick = nextTick;
        this.log = log;
        this.work = new Pool(limit);
        this.input = new Pool(MemoryPlan.inputBytes(limit));
        this.small = new Pool(MemoryPlan.reserveBytes(limit));
    }

    /** Returns the most work memory that one request can get. */
    public long limit() {
        return work.limit;
    }

    /** Returns the size of the largest write or command. */
    public long maxRequestBytes() {
        return maxRequestBytes;
    }

    /** Returns how many bytes the touches of one write may rewrite. Several are read and collected in a growing batch. */
    public long maxTouchedBytes(int touches) {
        return touches == 1 ? maxRequestBytes : work.limit / 8;
    }

    /** Returns how much one connection may take for several requests together. A single request may take more. */
    public int shareBytes() {
        return (int) Math.min(MAX_SHARE_BYTES, work.limit / 8);
    }

    /** Returns whether the work pool is exhausted. For callers that cannot know a size beforehand, nor drop a result. */
    public boolean isFull() {
        return isFull;
    }

    /** Returns the bytes of all leases. */
    public synchronized long usedBytes() {
        return work.used + input.used + small.used;
    }

    /** Returns the message for a request that could never fit. */
    public static String refusal(long neededBytes, long limitBytes) {
        return "the request needs more memory than this server has for it; use fewer keys or smaller values, or give"
                + " the server a larger heap: neededBytes=" + neededBytes + ", limitBytes=" + limitBytes;
    }

    synchronized boolean tryGrow(Lease lease, long bytes) {
        boolean fits = bytes <= lease.bytes
                || lease.kind == Lease.Kind.FORWARDED
                || isSmall(lease, bytes)
                || (work.waiting.isEmpty() && work.shortfall(lease, bytes) <= 0);
        if (fits && bytes > lease.bytes) {
            resize(lease, bytes);
        }
        return fits;
    }

    private boolean isSmall(Lease lease, long bytes) {
        return bytes <= SMALL_BYTES && small.shortfall(lease, bytes) <= 0;
    }

    synchronized void resize(Lease lease, long bytes) {
        boolean shrinks = bytes < lease.bytes;
        account(lease, bytes);
        if (lease.kind == Lease.Kind.INPUT && (shrinks || !input.equals(lease.pool))) { // a request is complete
            input.waiting.remove(lease);
            turn = lease.equals(turn) ? null : turn;
        }
        admit();
    }

    synchronized void releaseUnlessInTurn(Lease lease) {
        if (!lease.equals(turn)) {
            resize(lease, 0);
        }
    }

    private void account(Lease lease, long wanted) {
        long bytes = lease.isClosed() ? 0 : wanted;
        Pool own = lease.kind == Lease.Kind.INPUT ? input : work;
        Pool pool = lease.kind == Lease.Kind.FORWARDED || isSmall(lease, bytes) ? small : own;
        if (lease.pool != null) {
            lease.pool.used -= lease.bytes;
        }
        pool.used += bytes;
        lease.bytes = bytes;
        lease.pool = bytes == 0 ? null : pool;
        isFull = work.used >= work.limit;
        var _ = bytes == 0 ? holders.remove(lease) : holders.add(lease);
        if (bytes > 0 && lease.isClosed()) { // another thread has just closed it, and may have seen no bytes
            account(lease, 0);
        }
    }

    synchronized void await(Lease lease, long bytes, Runnable onGrant) {
        work.waiting.remove(lease);
        resize(lease, 0);
        if (tryGrow(lease, bytes)) {
            grant(lease, onGrant);
        } else {
            lease.wantedBytes = bytes;
            enqueue(work, lease, onGrant);
        }
    }

    synchronized boolean mayReceive(Lease lease, @Nullable Runnable onTurn) {
        if (!input.equals(lease.pool) || input.used <= input.limit) {
            input.waiting.remove(lease);
            return true;
        }
        if (onTurn == null) {
            input.waiting.remove(lease);
            return false;
        }
        if (turn == null) {
            turn = lease; // the queue is empty, or it would have a turn
        } else if (!lease.equals(turn)) {
            enqueue(input, lease, onTurn);
        }
        return lease.equals(turn);
    }

    synchronized boolean tryReceive(Lease lease, long receivedBytes, long totalBytes, Runnable onTurn) {
        if (input.used > input.limit && !isSmall(lease, totalBytes)) {
            if (turn != null && !lease.equals(turn)) {
                account(lease, receivedBytes);
                enqueue(input, lease, onTurn);
                return false;
            }
            turn = lease;
        }
        input.waiting.remove(lease);
        resize(lease, totalBytes);
        return true;
    }

    private void enqueue(Pool pool, Lease lease, Runnable onGrant) {
        if (pool.waiting.isEmpty()) {
            pool.blockedTicks = 0;
        }
        lease.onGrant = onGrant;
        pool.waiting.add(lease);
        if (!isTicking) {
            isTicking = true;
            nextTick.execute(this::tick);
        }
    }

    private void admit() {
        while (!work.waiting.isEmpty() && workShortfall() <= 0) {
            Lease next = next(work);
            account(next, next.wantedBytes);
            grant(next, next.onGrant);
        }
        while (!input.waiting.isEmpty() && (turn == null || input.used <= input.limit)) {
            Lease next = next(input);
            turn = input.used > input.limit ? next : turn;
            grant(next, next.onGrant);
        }
    }

    private long workShortfall() {
        return work.shortfall(work.waiting.getFirst(), work.waiting.getFirst().wantedBytes);
    }

    private static Lease next(Pool pool) {
        pool.blockedTicks = 0;
        return pool.waiting.removeFirst();
    }

    private static void grant(Lease lease, Runnable onGrant) {
        if (!lease.isClosed()) {
            Callbacks.run(onGrant);
        }
    }

    synchronized void close(Lease lease) {
        work.waiting.remove(lease);
        resize(lease, 0);
    }

    /** Releases the leases of a server that has stopped, whose requests may never be answered. */
    synchronized void closeAll(Leases owner) {
        Set<Lease> all = new HashSet<>(holders);
        all.addAll(work.waiting);
        all.addAll(input.waiting);
        all.stream().filter(lease -> lease.owner.equals(owner)).forEach(Lease::close);
    }

    private synchronized void tick() {
        isTicking = !work.waiting.isEmpty() || !input.waiting.isEmpty();
        if (!isTicking) {
            return;
        }
        nextTick.execute(this::tick);
        log.warn("requests wait, because the memory for requests is full: limit={} MiB", work.limit >> 20);
        holders.forEach(Lease::tick);
        if (!work.waiting.isEmpty()) {
            reclaim(work, workShortfall());
        }
        if (!input.waiting.isEmpty()) {
            reclaim(input, input.used - input.limit);
        }
    }

    /** Disconnects the clients that block a pool, the largest first, until the shortfall is covered. */
    private void reclaim(Pool pool, long shortfall) {
        boolean isOverdue = ++pool.blockedTicks >= SLOW_TICKS;
        // The request with the turn may be queued behind unread replies of other calls, which no lease shows.
        boolean endsTurn = pool.blockedTicks >= 2 * SLOW_TICKS;
        List<Lease> blockers = holders.stream()
                .filter(lease -> pool.equals(lease.pool))
                .filter(lease -> lease.awaitsClient() || (endsTurn && lease.equals(turn)))
                .filter(lease -> isOverdue || lease.silentTicks() >= STALL_TICKS)
                .sorted(Comparator.comparingLong((Lease lease) -> lease.bytes).reversed())
                .toList();
        long missing = shortfall;
        for (int i = 0; i < blockers.size() && missing > 0; i++) {
            Lease lease = blockers.get(i);
            log.warn("a slow client was disconnected, because others wait for its memory: bytes={}", lease.bytes);
            missing -= lease.bytes;
            Callbacks.run(lease.disconnect);
        }
    }
}
