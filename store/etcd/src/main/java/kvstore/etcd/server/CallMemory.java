package kvstore.etcd.server;

import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import kvstore.etcd.mvcc.Budget;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.etcd.mvcc.EtcdException;
import kvstore.net.link.Leases;
import kvstore.net.link.LimitLog;
import org.jspecify.annotations.Nullable;

/**
 * Admission control for the memory of all requests in flight and of the responses that clients have not read yet.
 *
 * <p>Large reads may use the whole limit, and so may all other calls, but together only a quarter more. Neither kind can
 * therefore starve the other. Small calls have a further reserve.
 *
 * <p>A read that does not fit drops its partial result, waits in a FIFO queue, and runs again. It holds no thread and
 * only its request meanwhile, so reads cannot deadlock. A watch that does not fit retries by itself.
 *
 * <p>Writes and other new requests cannot wait like that, and are rejected if they do not fit. They may therefore always
 * use a quarter of the limit, however much the responses of reads and watches hold.
 *
 * <p>The memory is part of the budget of all protocols; see {@link SharedMemory}.
 *
 * <p>Thread-safe.
 */
final class CallMemory {
    static final Duration STALL_TIMEOUT = Duration.ofSeconds(2);

    /** Bounds the wait of a read without a deadline for clients that read very slowly. */
    static final Duration QUEUE_TIMEOUT = Duration.ofMinutes(1);

    private static final int SMALL_BYTES = 256 << 10;

    private final long limit;

    /** The size of each of three allowances: for small calls, for queued requests, and for reads that skip the queue. */
    private final long allowance;

    private final LongSupplier nanoTime;
    private final LimitLog log;

    // Guarded by this.
    private final SharedMemory shared;
    private final Set<Reservation> awaitingClients = new LinkedHashSet<>();
    private final NavigableSet<QueuedRead> queue = new TreeSet<>(Comparator.comparingLong(read -> read.ticket.number));
    private long tickets;
    private long queuedRequestBytes;
    private long largeReadBytes;
    private long otherBytes;

    /** The part of {@link #otherBytes} that belongs to calls that cannot wait. */
    private long urgentBytes;

    /** The largest shortfall of a rejected call since the last {@link #reclaim}. */
    private long rejectedShortfall;

    /** A read's position in the queue, which it keeps if it must wait again. */
    private record Ticket(long number, long issuedNanos) {}

    private record QueuedRead(
            Reservation call, Ticket ticket, long requestBytes, long bytes, CompletableFuture<Boolean> isAdmitted) {}

    CallMemory(long limit, Leases leases, LongSupplier nanoTime, LimitLog log) {
        this.shared = new SharedMemory(leases);
        this.limit = limit;
        this.allowance = limit / 8;
        this.nanoTime = nanoTime;
        this.log = log;
    }

    /**
     * Returns an empty reservation.
     *
     * @param disconnect starts to close the connection of a stalled client, and may run repeatedly. The memory stays
     *     reserved until the transport has freed it and closes the reservation.
     */
    Reservation open(Runnable disconnect) {
        return new Reservation(disconnect);
    }

    /** Disconnects as many stalled clients as other calls need, and times out queued reads. Call periodically. */
    void reclaim() {
        List<Reservation> stalled = new ArrayList<>();
        synchronized (this) {
            long now = nanoTime.getAsLong();
            while (!queue.isEmpty() && now - queue.first().ticket.issuedNanos >= QUEUE_TIMEOUT.toNanos()) {
                logRejection();
                dequeue(queue.first(), false);
            }
            admitQueuedReads();
            long shortfall = Math.max(rejectedShortfall, queue.isEmpty() ? 0 : shortfallOf(queue.first()));
            shortfall = Math.max(shortfall, shared.shortfall());
            rejectedShortfall = 0;
            for (Reservation call : awaitingClients) {
                if (shortfall > 0 && call.isStalled()) {
                    shortfall -= call.reserved;
                    stalled.add(call);
                }
            }
        }
        stalled.forEach(call -> call.disconnect.run());
    }

    private void logRejection() {
        log.warn("an etcd request was rejected, because the memory for calls is full: limit={} MiB", limit >> 20);
    }

    private static long shortfallOf(QueuedRead read) {
        return read.call.shortfall(read.bytes, true);
    }

    private void admitQueuedReads() {
        while (!queue.isEmpty() && shortfallOf(queue.first()) <= 0 && shared.takeTurn(queue.first().bytes)) {
            QueuedRead next = queue.first();
            next.call.account(next.bytes, true);
            dequeue(next, true);
        }
    }

    private void dequeue(QueuedRead read, boolean isAdmitted) {
        if (read.equals(queue.first())) {
            shared.endTurn();
        }
        queue.remove(read);
        queuedRequestBytes -= read.requestBytes;
        read.call.queued = null;
        read.isAdmitted.complete(isAdmitted);
    }

    /** The memory of one call. */
    final class Reservation implements Budget {
        private final Runnable disconnect;
        private volatile long progressNanos;
        private volatile boolean isClosed;

        // Guarded by CallMemory.this.
        private long held;

        /** Exceeds {@link #held} only while a read has memory in advance. */
        private long reserved;

        private long refused;
        private boolean isDeferrable;
        private boolean isReading;
        private boolean isLargeRead;
        private @Nullable QueuedRead queued;

        private Reservation(Runnable disconnect) {
            this.disconnect = disconnect;
        }

        /** Declares that the call waits if memory is short, so that it must leave the reserve of the writes alone. */
        void markDeferrable() {
            synchronized (CallMemory.this) {
                urgentBytes -= isDeferrable ? 0 : reserved;
                isDeferrable = true;
            }
        }

        /**
         * Runs a read that charges this reservation. A call runs one read at a time.
         *
         * @param retries runs the read again if it had to wait for memory; the first attempt runs on the calling thread
         */
        <T> CompletableFuture<T> runOrQueue(Supplier<T> read, Executor retries) {
            return attempt(read, retries, null);
        }

        private <T> CompletableFuture<T> attempt(Supplier<T> read, Executor retries, @Nullable QueuedRead previous) {
            long requestBytes;
            synchronized (CallMemory.this) {
                markDeferrable();
                requestBytes = held;
                isReading = true;
            }
            try {
                T result = read.get();
                synchronized (CallMemory.this) {
                    isReading = false;
                    resize(held);
                }
                return CompletableFuture.completedFuture(result);
            } catch (EtcdException e) {
                if (!e.is(EtcdError.TOO_MANY_REQUESTS)) {
                    throw e; // fails the call, which closes this reservation
                }
            }
            QueuedRead waiting = enqueue(requestBytes, previous);
            return waiting.isAdmitted.thenComposeAsync(
                    isAdmitted -> {
                        checkOpen();
                        if (!isAdmitted) {
                            throw EtcdError.TOO_MANY_REQUESTS.exception();
                        }
                        return attempt(read, retries, waiting);
                    },
                    retries);
        }

        /** Doubles the size at each further attempt, so that a read of unknown size needs only a few. */
        private QueuedRead enqueue(long requestBytes, @Nullable QueuedRead previous) {
            synchronized (CallMemory.this) {
                checkOpen();
                if (queuedRequestBytes + requestBytes > allowance) {
                    logRejection();
                    throw EtcdError.TOO_MANY_REQUESTS.exception();
                }
                Ticket ticket = previous == null ? new Ticket(tickets++, nanoTime.getAsLong()) : previous.ticket;
                long bytes = previous == null ? refused : Math.max(refused, Math.min(limit, 2 * reserved));
                QueuedRead read = new QueuedRead(this, ticket, requestBytes, bytes, new CompletableFuture<>());
                queued = read;
                queue.add(read);
                queuedRequestBytes += requestBytes;
                account(requestBytes, false);
                resize(requestBytes);
                return read;
            }
        }

        @Override
        public void hold(long more) {
            synchronized (CallMemory.this) {
                expect(more);
                held += more;
                if (more < 0 && !isReading) {
                    resize(held);
                }
            }
        }

        @Override
        public void expect(long more) {
            synchronized (CallMemory.this) {
                checkOpen();
                long size = held + more;
                if (size <= reserved) {
                    return;
                }
                if (size > limit) {
                    log.warn(
                            "an etcd response was refused, because it exceeds the memory for calls: limit={} MiB",
                            limit >> 20);
                    throw new EtcdException(
                            Status.Code.RESOURCE_EXHAUSTED,
                            "etcdserver: the response needs more than this node's " + (limit >> 20)
                                    + " MiB for responses; read it in pages with a limit, or give the node a larger heap");
                }
                boolean becomesLargeRead = isReading && !isLargeRead && !maySkipQueue(size);
                long shortfall = shortfall(size, isLargeRead || becomesLargeRead);
                if (shortfall > 0
                        || (becomesLargeRead && !queue.isEmpty())
                        || (isReading && (isLargeRead || becomesLargeRead) && !shared.hasRoom(size - reserved))) {
                    logShortage();
                    refused = size;
                    rejectedShortfall = Math.max(rejectedShortfall, isReading ? 0 : shortfall);
                    throw EtcdError.TOO_MANY_REQUESTS.exception();
                }
                account(size, isLargeRead || becomesLargeRead);
            }
        }

        private void logShortage() {
            if (isDeferrable) {
                log.warn(
                        "etcd reads or watches are delayed, because the memory for calls is full: limit={} MiB",
                        limit >> 20);
            } else {
                logRejection();
            }
        }

        /** Keeps a get of one large value from waiting for whole lists. */
        private boolean maySkipQueue(long size) {
            return size <= SMALL_BYTES || (size <= allowance / 4 && otherBytes - reserved + size <= allowance);
        }

        /** Returns how many bytes other calls must release before this one may have a size; not positive if none. */
        private long shortfall(long size, boolean asLargeRead) {
            if (!isDeferrable && urgentBytes - reserved + size <= limit / 4) {
                return 0;
            }
            long ofKind = (asLargeRead ? largeReadBytes : otherBytes) - (asLargeRead == isLargeRead ? reserved : 0);
            long ofAll = largeReadBytes + otherBytes - reserved;
            return Math.max(ofKind, ofAll - limit / 4) + size - limit - (size <= SMALL_BYTES ? allowance : 0);
        }

        private void account(long size, boolean asLargeRead) {
            largeReadBytes += (asLargeRead ? size : 0) - (isLargeRead ? reserved : 0);
            otherBytes += (asLargeRead ? 0 : size) - (isLargeRead ? 0 : reserved);
            urgentBytes += isDeferrable ? 0 : size - reserved;
            reserved = size;
            isLargeRead = asLargeRead && size > 0;
            shared.hold(largeReadBytes + Math.max(0, otherBytes - limit / 4)); // the quarter is the reserve
        }

        @Override
        public long capacity() {
            synchronized (CallMemory.this) {
                return limit - held;
            }
        }

        /** Aborts a long read if its client is gone. */
        @Override
        public void read(int recordBytes) {
            checkOpen();
        }

        private void checkOpen() {
            if (isClosed) {
                throw EtcdError.CANCELED.exception();
            }
        }

        /** Records that only the client can free this memory now. */
        void awaitClient() {
            synchronized (CallMemory.this) {
                if (reserved > 0 && awaitingClients.add(this)) {
                    recordProgress();
                }
            }
        }

        /** Records that the client has sent or received some data. */
        void recordProgress() {
            progressNanos = nanoTime.getAsLong();
        }

        boolean awaitsClient() {
            synchronized (CallMemory.this) {
                return awaitingClients.contains(this);
            }
        }

        boolean isStalled() {
            return awaitsClient() && nanoTime.getAsLong() - progressNanos >= STALL_TIMEOUT.toNanos();
        }

        /** Grows the reservation, even beyond the limit. */
        void holdAtLeast(long size) {
            synchronized (CallMemory.this) {
                resize(Math.max(held, size));
            }
        }

        void release() {
            synchronized (CallMemory.this) {
                awaitingClients.remove(this);
                resize(0);
            }
        }

        private void resize(long size) {
            held = isClosed ? 0 : size;
            account(held, isLargeRead);
            admitQueuedReads();
        }

        /** Releases the memory for good, and aborts the call's read. Idempotent. */
        void close() {
            synchronized (CallMemory.this) {
                isClosed = true;
                if (queued != null) {
                    dequeue(queued, false);
                }
                release();
            }
        }
    }
}
