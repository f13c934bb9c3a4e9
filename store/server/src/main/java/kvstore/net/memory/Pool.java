package kvstore.net.memory;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One pool of a {@link MemoryBudget}, with its queue, and the rule for disconnecting the clients that block that queue.
 *
 * <p>A frozen client is recognized only after it has been admitted. If the queue is full of them, each poolful would cost
 * another timeout. So the timeout shrinks while whole poolfuls stall, as far as needed to clear the queue in time.
 *
 * <p><b>Threads.</b> Guarded by the budget's monitor.
 */
final class Pool {
    /** The time for the rest of a queue of frozen clients, once the timeout has shrunk. */
    private static final int CLEARING_TICKS = 10 * MemoryBudget.TICKS_PER_SECOND;

    private static final int TIMEOUT_DIVISOR = 4;

    /** How many urgent leases may pass the first ordinary waiter, which must not starve. */
    static final int MAX_OVERTAKES = 16;

    final long limit;
    final SequencedSet<Lease> waiting = new LinkedHashSet<>();
    long used;

    /** What may be admitted now. Below the limit while the process is short of memory. */
    long capacity;

    /** The ticks since a waiter was last admitted in its order. */
    int blockedTicks;

    /** The leases that have passed the queue since then. */
    private int overtakes;

    private int timeoutTicks = MemoryBudget.STALL_TICKS;

    /** The clients that the last tick disconnected, with their bytes. Some protocols excuse a stall, and keep theirs. */
    private final Map<Lease, Long> lastVictims = new HashMap<>();

    /** The bytes of the clients that were closed for a stall since the timeout last changed. */
    private long stalledBytes;

    /** The ticks since the first disconnection for the current queue; -1 if there was none. */
    private int reclaimingTicks = -1;

    private int ticksSinceStall;

    Pool(long limit) {
        this.limit = limit;
        this.capacity = limit;
    }

    /** Returns whether a lease can have a size. One lease alone may exceed a reduced capacity. */
    boolean fits(Lease lease, long bytes) {
        long others = used - (equals(lease.pool) ? lease.bytes : 0);
        return others + bytes <= (others == 0 && capacity > 0 ? limit : capacity);
    }

    boolean isExceeded() {
        return capacity == 0 || used > capacity;
    }

    void enqueue(Lease lease) {
        if (waiting.isEmpty()) {
            blockedTicks = 0;
            overtakes = 0;
            lastVictims.clear();
            calmDown();
        }
        lease.hasOvertaken = lease.isUrgent && !waiting.isEmpty() && overtakes < MAX_OVERTAKES;
        if (lease.hasOvertaken) {
            overtakes++;
            waiting.addFirst(lease);
        } else {
            waiting.add(lease);
        }
    }

    Lease dequeue() {
        Lease first = waiting.removeFirst();
        if (!first.hasOvertaken) {
            blockedTicks = 0;
            overtakes = 0;
        }
        return first;
    }

    /**
     * Counts a tick, and returns the clients to disconnect: the largest first, until the first waiter fits. If the
     * queue is still blocked a second later, until all of it fits.
     *
     * @param turn the lease that may exceed this pool, if any
     */
    List<Lease> tick(Stream<Lease> holders, @Nullable Lease turn) {
        adjustTimeout();
        boolean isOverdue = ++blockedTicks >= MemoryBudget.SLOW_TICKS;
        // The request with the turn may be queued behind unread replies of other calls, which no lease shows.
        boolean endsTurn = blockedTicks >= 2 * MemoryBudget.SLOW_TICKS;
        List<Lease> blockers = holders.filter(lease -> equals(lease.pool))
                .filter(lease -> lease.awaitsClient() || (endsTurn && lease.equals(turn)))
                .filter(lease -> isOverdue || lease.silentTicks() >= timeoutTicks)
                .sorted(Comparator.comparingLong((Lease lease) -> lease.bytes).reversed())
                .toList();
        boolean isInGracePeriod = reclaimingTicks >= 0 && ++reclaimingTicks < MemoryBudget.TICKS_PER_SECOND;
        if (blockers.isEmpty() || isInGracePeriod) {
            return List.of();
        }
        Stream<Lease> served = reclaimingTicks < 0 ? Stream.of(waiting.getFirst()) : waiting.stream();
        long missing = used + served.mapToLong(Lease::missingBytes).sum() - limit;
        for (int i = 0; i < blockers.size() && missing > 0; i++) {
            Lease victim = blockers.get(i);
            lastVictims.put(victim, victim.equals(turn) ? limit : victim.bytes); // the turn blocks the whole pool
            missing -= victim.bytes;
            reclaimingTicks = Math.max(0, reclaimingTicks);
            ticksSinceStall = 0;
        }
        return blockers.subList(0, lastVictims.size());
    }

    private void adjustTimeout() {
        lastVictims.forEach((victim, bytes) -> stalledBytes += victim.isClosed() ? bytes : 0);
        lastVictims.clear();
        if (stalledBytes > limit / 2) {
            int sufficient = Math.max(1, CLEARING_TICKS / queuedPoolfuls() - 1);
            timeoutTicks = Math.min(timeoutTicks, Math.max(sufficient, timeoutTicks / TIMEOUT_DIVISOR));
            stalledBytes = 0;
        }
        if (++ticksSinceStall > 2 * (timeoutTicks + MemoryBudget.TICKS_PER_SECOND)) {
            calmDown();
        }
    }

    private void calmDown() {
        timeoutTicks = MemoryBudget.STALL_TICKS;
        stalledBytes = 0;
        reclaimingTicks = -1;
        ticksSinceStall = 0;
    }

    /** Returns how often the pool must empty to admit the whole queue. */
    private int queuedPoolfuls() {
        int poolfuls = 1;
        long filled = 0;
        for (Lease lease : waiting) {
            filled += lease.wantedBytes;
            if (filled > limit) {
                poolfuls++;
                filled = lease.wantedBytes;
            }
        }
        return poolfuls;
    }
}
