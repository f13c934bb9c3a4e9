package kvstore.net.memory;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import kvstore.net.link.Callbacks;
import kvstore.net.link.LimitLog;
import kvstore.net.memory.MemoryBudget.Pressure;
import org.slf4j.LoggerFactory;

/**
 * A circuit breaker on the memory that the process really uses, for whatever the {@link MemoryBudget} does not count.
 * When the live heap or the direct memory nears its limit, the budget admits only small requests, and the clients that
 * hold the most are disconnected.
 *
 * <p>If the shortage outlasts those clients, its cause is the data or the configuration. Large requests then continue a
 * few at a time, because waiting would not help them.
 *
 * <p><b>Threads.</b> Thread-safe. A timer checks, and so do the network threads, because a burst can be faster.
 */
public final class MemoryGuard {
    /** The guard of the servers in this process. */
    public static final MemoryGuard OF_PROCESS = new MemoryGuard(
            MemoryBudget.OF_PROCESS,
            List.of(new LiveHeap(), new DirectMemory()),
            CompletableFuture.delayedExecutor(250, TimeUnit.MILLISECONDS, Runnable::run),
            System::nanoTime,
            new LimitLog(LoggerFactory.getLogger(MemoryGuard.class)::warn));

    /** A shortage counts as lasting this long after its start, or after the last disconnection. */
    static final long ACUTE_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** The time for disconnected clients to release their memory. */
    static final long RELEASE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Clients with small requests are never disconnected. */
    private static final int MIN_HELD_BYTES = 16 << 10;

    /** A connection, measured without the budget. */
    public interface Client {
        long heldBytes();

        /** Starts to close the connection. Called on any thread. */
        void disconnect();
    }

    /** One kind of memory. The guard calls it from one thread at a time. */
    interface Gauge {
        String name();

        long limitBytes();

        /**
         * Returns the bytes in use. Only a result above the threshold must be free of garbage.
         *
         * @param hasReleased whether clients were disconnected since the last call
         */
        long usedBytes(long thresholdBytes, boolean hasReleased);
    }

    private record Holder(long bytes, Runnable disconnect) {}

    private final MemoryBudget budget;
    private final List<Gauge> gauges;
    private final Executor nextCheck;
    private final LongSupplier nanoTime;
    private final LimitLog log;
    private final Set<Client> clients = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isScheduled = new AtomicBoolean();
    private final ReentrantLock checking = new ReentrantLock();

    // Written under the lock.
    private volatile Pressure pressure = Pressure.NONE;
    private long acuteNanos;
    private boolean hasDisconnected;

    MemoryGuard(MemoryBudget budget, List<Gauge> gauges, Executor nextCheck, LongSupplier nanoTime, LimitLog log) {
        this.budget = budget;
        this.gauges = gauges;
        this.nextCheck = nextCheck;
        this.nanoTime = nanoTime;
        this.log = log;
    }

    /** Returns the memory that must stay free: 15 %, which falls to 5 % in a large heap. */
    static long headroomBytes(long limitBytes) {
        return Math.max(limitBytes / 20, Math.min(limitBytes / 100 * 15, 256 << 20));
    }

    public void add(Client client) {
        clients.add(client);
        schedule();
    }

    public void remove(Client client) {
        clients.remove(client);
    }

    private void schedule() {
        if (isScheduled.compareAndSet(false, true)) {
            nextCheck.execute(() -> {
                Callbacks.run(this::check);
                isScheduled.set(false);
                if (!clients.isEmpty() || pressure != Pressure.NONE) {
                    schedule();
                }
            });
        }
    }

    /** Measures the memory, and acts on it. Returns at once if another thread is doing so. */
    public void check() {
        if (checking.tryLock()) {
            try {
                if (!hasDisconnected || nanoTime.getAsLong() - acuteNanos >= RELEASE_NANOS) {
                    measure();
                }
            } finally {
                checking.unlock();
            }
        }
    }

    private void measure() {
        boolean hasReleased = hasDisconnected;
        hasDisconnected = false;
        boolean isShort = false;
        for (Gauge gauge : gauges) {
            long headroom = headroomBytes(gauge.limitBytes());
            long threshold = gauge.limitBytes() - headroom;
            long used = gauge.usedBytes(threshold, hasReleased);
            if (used > threshold) {
                isShort = true;
                log.warn(
                        "large requests are delayed, because the {} is nearly full: used={} MiB, limit={} MiB",
                        gauge.name(),
                        used >> 20,
                        gauge.limitBytes() >> 20);
                hasDisconnected = hasDisconnected || shed(used - threshold + headroom, headroom / 4);
            }
        }
        long now = nanoTime.getAsLong();
        if (hasDisconnected || pressure == Pressure.NONE) {
            acuteNanos = now;
        }
        Pressure next = !isShort ? Pressure.NONE : now - acuteNanos < ACUTE_NANOS ? Pressure.ACUTE : Pressure.LASTING;
        if (next != pressure) {
            pressure = next;
            budget.restrict(next);
            schedule();
        }
    }

    /** Disconnects the largest clients, unless all of them together hold too little to be the cause. */
    private boolean shed(long wantedBytes, long minBytes) {
        List<Holder> holders = new ArrayList<>();
        clients.forEach(client -> holders.add(new Holder(client.heldBytes(), client::disconnect)));
        budget.heldByClients().forEach(lease -> holders.add(new Holder(lease.bytes, lease.disconnect)));
        holders.removeIf(holder -> holder.bytes < MIN_HELD_BYTES);
        if (holders.stream().mapToLong(Holder::bytes).sum() < minBytes) {
            return false;
        }
        holders.sort(Comparator.comparingLong(Holder::bytes).reversed());
        long freed = 0;
        for (int i = 0; i < holders.size() && freed < wantedBytes; i++) {
            Holder holder = holders.get(i);
            log.warn("a client was disconnected, because the server is running out of memory: bytes={}", holder.bytes);
            freed += holder.bytes;
            Callbacks.run(holder.disconnect);
        }
        return true;
    }
}
