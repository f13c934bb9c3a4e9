package kvstore.net.memory;

import io.grpc.netty.shaded.io.netty.util.internal.PlatformDependent;
import java.util.HashSet;
import java.util.List;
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
 *   <li>A lease that waits for work memory holds none, so all holders can finish. The queue is FIFO, except that a
 *       bounded number of {@linkplain Lease#makeUrgent urgent} leases may pass each waiter.
 *   <li>Input cannot be dropped and read again. So while its pool is full, one connection at a time has the turn to
 *       complete a request beyond the limit. Work never waits for input memory.
 *   <li>A request from another node never waits, because two nodes could wait for each other. The sender has admitted it.
 *   <li>A client that keeps others waiting, by not reading or not sending, is disconnected within a bounded time.
 * </ol>
 *
 * <p>Memory that no lease covers is the concern of the {@link MemoryGuard}.
 *
 * <p><b>Threads.</b> Thread-safe. The budget's monitor also guards the state of its leases.
 */
public final class MemoryBudget {
    /** The budget of the servers in this process. */
    public static final MemoryBudget OF_PROCESS =
            of(new MemoryPlan(MemoryPlan.OF_PROCESS.heapBytes(), PlatformDependent.maxDirectMemory()));

    /** The frequency of the timer that finds stalled clients. */
    public static final int TICKS_PER_SECOND = 10;

    /** While others wait, a client that transfers nothing for this many ticks is disconnected. */
    static final int STALL_TICKS = 5 * TICKS_PER_SECOND;

    /** After the first waiter has waited this many ticks, slow clients are disconnected too. */
    static final int SLOW_TICKS = 30 * TICKS_PER_SECOND;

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
    private volatile boolean isInputScarce;

    /** How short of memory the process really is; see {@link MemoryGuard}. */
    enum Pressure {
        NONE,

        /** Only small requests are admitted. */
        ACUTE,

        /** No client is the cause, so large requests continue in a fraction of their pools. */
        LASTING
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
                CompletableFuture.delayedExecutor(1000 / TICKS_PER_SECOND, TimeUnit.MILLISECONDS, Runnable::run),
                new LimitLog(LoggerFactory.getLogger(MemoryBudget.class)::warn));
    }

    /**
     * Creates a budget with its own timer and log.
     *
     * @param nextTick runs a task one tick later. Ticks are counted, so a pause of the server is no client's stall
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

    /** Returns whether connections should read little at a time, because thousands of them may soon have to wait. */
    public boolean isInputScarce() {
        return isInputScarce;
    }

    private void publishState() {
        isFull = work.capacity == 0 || work.used >= work.limit;
        isInputScarce = input.used >= input.capacity / 2;
    }

    synchronized void restrict(Pressure pressure) {
        for (Pool pool : List.of(work, input)) {
            pool.capacity = switch (pressure) {
                case NONE -> pool.limit;
                case ACUTE -> 0;
                case LASTING -> pool.limit / 4;
            };
        }
        publishState();
        admit();
    }

    /** Returns the leases whose memory only their clients can release. */
    synchronized List<Lease> heldByClients() {
        return holders.stream().filter(Lease::awaitsClient).toList();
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
                || (work.waiting.isEmpty() && work.fits(lease, bytes));
        if (fits && bytes > lease.bytes) {
            resize(lease, bytes);
        }
        return fits;
    }

    private boolean isSmall(Lease lease, long bytes) {
        return bytes <= SMALL_BYTES && small.fits(lease, bytes);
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
        publishState();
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
            enqueue(work, lease, bytes, onGrant);
            admit(); // an urgent lease is first now, and may fit
        }
    }

    synchronized boolean mayReceive(Lease lease, @Nullable Runnable onTurn) {
        if (!input.equals(lease.pool) || !input.isExceeded()) {
            input.waiting.remove(lease);
            return true;
        }
        if (onTurn == null) {
            input.waiting.remove(lease);
            return false;
        }
        if (!takeTurn(lease)) {
            enqueue(input, lease, 0, onTurn);
        }
        return lease.equals(turn);
    }

    synchronized boolean tryReceive(Lease lease, long receivedBytes, long totalBytes, @Nullable Runnable onTurn) {
        boolean needsTurn = totalBytes > lease.bytes && input.isExceeded() && !isSmall(lease, totalBytes);
        if (needsTurn && (onTurn == null || !takeTurn(lease))) {
            account(lease, receivedBytes);
            if (onTurn != null) {
                enqueue(input, lease, totalBytes, onTurn);
            }
            return false;
        }
        input.waiting.remove(lease);
        resize(lease, totalBytes);
        return true;
    }

    /** A free turn means that the queue is empty. */
    private boolean takeTurn(Lease lease) {
        turn = isTurnFree() ? lease : turn;
        return lease.equals(turn);
    }

    private boolean isTurnFree() {
        return turn == null && input.capacity > 0;
    }

    private void enqueue(Pool pool, Lease lease, long wantedBytes, Runnable onGrant) {
        lease.wantedBytes = wantedBytes;
        lease.onGrant = onGrant;
        pool.enqueue(lease);
        if (!isTicking) {
            isTicking = true;
            nextTick.execute(this::tick);
        }
    }

    private void admit() {
        while (!work.waiting.isEmpty() && work.fits(work.waiting.getFirst(), work.waiting.getFirst().wantedBytes)) {
            Lease next = work.dequeue();
            account(next, next.wantedBytes);
            grant(next, next.onGrant);
        }
        while (!input.waiting.isEmpty() && (isTurnFree() || !input.isExceeded())) {
            Lease next = input.dequeue();
            turn = input.isExceeded() ? next : turn;
            account(next, next.bytes + next.missingBytes()); // at once, or the whole queue would be woken
            grant(next, next.onGrant);
        }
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
        reclaim(work, null);
        reclaim(input, turn);
    }

    private void reclaim(Pool pool, @Nullable Lease exceeding) {
        if (pool.waiting.isEmpty()) {
            return;
        }
        for (Lease lease : pool.tick(holders.stream(), exceeding)) {
            log.warn("a slow client was disconnected, because others wait for its memory: bytes={}", lease.bytes);
            Callbacks.run(lease.disconnect);
        }
    }
}
