package kvstore.net.server;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import kvstore.base.HeapGauge;
import kvstore.net.RefusedException;
import kvstore.net.link.LimitLog;
import kvstore.net.memory.Allowance;
import kvstore.net.v1.Failure.Reason;
import org.slf4j.LoggerFactory;

/**
 * The memory budget for the open scans, snapshots and transactions of a server's clients. It covers the old data that
 * these <i>readers</i> retain, and an estimate of their own buffers.
 *
 * <p>Beyond the budget, scans are <i>suspended</i>: they drop their buffers but keep their snapshots, which no client
 * notices. Only if the rest exceeds the budget too are readers evicted: idle ones before active ones, those of the connection with the most idle
 * readers first, and among equals the least recently used. A client that leaks cursors thus loses its own, and a slow
 * scan of another client survives. The last candidate is never evicted, because one reader retains a bounded amount.
 *
 * <p>A few prompt scans beside heavy writes can retain more memtables than the budget holds. So old data may also fill
 * what the connections leave of their allowance. It takes nothing from them: once they need it, the next check evicts.
 *
 * <p><b>Threads.</b> Thread-safe. Evictions run on the workers, because closing a reader may block on disk I/O.
 */
public final class ReaderBudget {
    /** Longer than the pauses within a typical transaction. */
    private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final long maxBytes;
    private final Allowance connections;
    private final HeapGauge retained;
    private final Executor workers;
    private final LongSupplier nanoTime;
    private final LimitLog log = new LimitLog(LoggerFactory.getLogger(ReaderBudget.class)::warn);
    private final Set<Reader> readers = ConcurrentHashMap.newKeySet();
    private final AtomicLong fixedBytes = new AtomicLong();
    private final AtomicLong bufferBytes = new AtomicLong();
    private final AtomicBoolean evicting = new AtomicBoolean();

    /** @param retained the old data that all readers of the process retain */
    public ReaderBudget(
            long maxBytes, Allowance connections, HeapGauge retained, Executor workers, LongSupplier nanoTime) {
        this.maxBytes = maxBytes;
        this.connections = connections;
        this.retained = retained;
        this.workers = workers;
        this.nanoTime = nanoTime;
    }

    /**
     * The connection of a reader.
     *
     * @param isNode whether the connection is another node's, which opens readers for many clients and shards. Their
     *     number is then no sign of a leak
     */
    record Connection(Object address, boolean isNode) {}

    /** One open scan or snapshot. */
    final class Reader {
        private final Connection connection;
        private final Runnable eviction;
        private final long increasesAtStart = retained.increases();
        private volatile long usedNanos = nanoTime.getAsLong();
        private volatile Runnable suspension = () -> {};
        private final long ownFixedBytes;
        private long bytes;
        private boolean closed;

        private Reader(Connection connection, long fixedBytes, Runnable eviction) {
            this.ownFixedBytes = fixedBytes;
            this.connection = connection;
            this.eviction = eviction;
        }

        /** Sets a task that drops the reader's buffers without failing it, and {@linkplain #resize reports} that. */
        void suspendWith(Runnable task) {
            suspension = task;
        }

        /** Records a read. */
        void touch() {
            usedNanos = nanoTime.getAsLong();
        }

        /** Sets the estimated size of the buffers that a suspension would drop. */
        synchronized void resize(long newBytes) {
            if (!closed) {
                bufferBytes.addAndGet(newBytes - bytes);
                bytes = newBytes;
            }
        }

        /** Removes the reader from the budget. Idempotent. */
        synchronized void close() {
            resize(0);
            fixedBytes.addAndGet(closed ? 0 : -ownFixedBytes);
            closed = true;
            readers.remove(this);
        }
    }

    /**
     * Registers a reader. The caller then calls {@link #check}.
     *
     * @param bytes the memory that only closing the reader can free
     * @param eviction releases the reader's data, and makes its next read fail with {@link #evicted}
     */
    Reader open(Connection connection, long bytes, Runnable eviction) {
        Reader reader = new Reader(connection, bytes, eviction);
        fixedBytes.addAndGet(bytes);
        readers.add(reader);
        return reader;
    }

    /** Starts to reclaim memory if the budget is exceeded. Does not block. Call periodically, because writes retain data too. */
    public void check() {
        if (isExceeded() && evicting.compareAndSet(false, true)) {
            workers.execute(() -> {
                try {
                    reclaim();
                } finally {
                    evicting.set(false);
                }
            });
        }
    }

    boolean isExceeded() {
        return pinnedBytes() + bufferBytes.get() > maxBytes;
    }

    /** Returns the memory that no suspension can free. */
    private long pinnedBytes() {
        return retained.bytes() + fixedBytes.get();
    }

    /** Frees an eighth more than necessary, so that the readers are not sorted again for each new one. */
    private void reclaim() {
        long maxPinnedBytes = maxPinnedBytes();
        if (pinnedBytes() > maxPinnedBytes) {
            evict(maxPinnedBytes);
        }
        long targetBytes = maxBytes - maxBytes / 8;
        List<Reader> order = bufferBytes.get() == 0 ? List.of() : evictionOrder(true);
        for (int i = 0; i < order.size() && pinnedBytes() + bufferBytes.get() > targetBytes; i++) {
            order.get(i).suspension.run();
        }
    }

    private long maxPinnedBytes() {
        return maxBytes + connections.freeBytes();
    }

    private void evict(long limitBytes) {
        long targetBytes = limitBytes - limitBytes / 8;
        List<Reader> order = evictionOrder(fixedBytes.get() > limitBytes / 2);
        for (int i = 0; i < order.size() - 1 && pinnedBytes() > targetBytes; i++) {
            Reader reader = order.get(i);
            log.warn(
                    "closing old scans and snapshots, because they retain too much memory; make the client close its"
                            + " cursors, snapshots and transactions: client={}, bytes={}",
                    reader.connection.address(),
                    limitBytes);
            reader.close();
            reader.eviction.run();
        }
    }

    private record Candidate(Reader reader, long idleNanos) {
        boolean isIdle() {
            return idleNanos >= IDLE_NANOS;
        }
    }

    /** @param anyReader whether to include the readers that retain no old data */
    private List<Reader> evictionOrder(boolean anyReader) {
        long now = nanoTime.getAsLong();
        // A reader that is newer than all retained data retains none of it.
        List<Candidate> candidates = readers.stream()
                .filter(reader -> anyReader || reader.increasesAtStart < retained.increases())
                .map(reader -> new Candidate(reader, now - reader.usedNanos))
                .toList();
        Map<Connection, Long> idleReaders = candidates.stream()
                .filter(candidate -> candidate.isIdle() && !candidate.reader.connection.isNode())
                .collect(Collectors.groupingBy(candidate -> candidate.reader.connection, Collectors.counting()));
        return candidates.stream()
                .sorted(Comparator.<Candidate>comparingLong(candidate ->
                                candidate.isIdle() ? idleReaders.getOrDefault(candidate.reader.connection, 1L) : 0)
                        .thenComparingLong(Candidate::idleNanos)
                        .reversed())
                .map(Candidate::reader)
                .toList();
    }

    /** Returns the error for a read of an evicted reader. */
    RefusedException evicted() {
        return new RefusedException(
                Reason.SNAPSHOT_GONE,
                "the server closed this scan or snapshot, because its clients' open ones exceeded their memory budget of "
                        + (maxPinnedBytes() >> 20)
                        + " MiB; close cursors, snapshots and transactions promptly, and start again");
    }
}
