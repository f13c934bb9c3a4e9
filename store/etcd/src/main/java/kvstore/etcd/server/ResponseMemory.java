package kvstore.etcd.server;

import io.grpc.Status;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import kvstore.etcd.mvcc.Budget;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.etcd.mvcc.EtcdException;
import kvstore.net.link.LimitLog;
import kvstore.net.memory.Lease;
import kvstore.net.memory.Leases;
import kvstore.net.memory.MemoryBudget;

/**
 * Charges what one call reads, and its responses until the client has read them, to the work pool of the {@link
 * MemoryBudget}.
 *
 * <p>A read that does not fit is aborted with {@link EtcdError#TOO_MANY_REQUESTS}, which never reaches the client. The
 * read drops its partial result, waits in the budget's queue, and runs again. It holds no thread and no work memory
 * meanwhile, so reads cannot deadlock.
 *
 * <p>Thread-safe. A call runs one read at a time.
 */
final class ResponseMemory implements Budget {
    /** Makes responses count from 2 KiB instead of 8, because one connection can leave thousands of them unread. */
    private static final int PADDING_BYTES = Lease.GRANULE_BYTES - (2 << 10);

    private final Lease lease;
    private final long limit;
    private final LimitLog log;
    private volatile boolean isClosed;

    // Guarded by this.
    private long held;
    private boolean hasWaited;

    /** Exceeds {@link #held} while a read has memory in advance. */
    private long reserved;

    /** The size that the last aborted read waits for. */
    private long wanted;

    /** @param disconnect as for {@link Leases#forReplies} */
    ResponseMemory(Leases leases, Runnable disconnect, LimitLog log) {
        this.lease = leases.forReplies(disconnect);
        this.limit = leases.budget().limit() - Lease.GRANULE_BYTES;
        this.log = log;
    }

    /**
     * Runs a read that charges this budget.
     *
     * @param retries runs the read again if it had to wait for memory; the first attempt runs on the calling thread
     */
    <T> CompletableFuture<T> runOrQueue(Supplier<T> read, Executor retries) {
        try {
            T result = read.get();
            holdAtLeast(0);
            return CompletableFuture.completedFuture(result);
        } catch (EtcdException e) {
            if (!e.is(EtcdError.TOO_MANY_REQUESTS)) {
                throw e; // fails the call, which closes this budget
            }
        }
        CompletableFuture<Boolean> granted = new CompletableFuture<>();
        // Chained first, so that the grant only passes a task to the executor.
        CompletableFuture<T> result = granted.thenComposeAsync(_ -> runOrQueue(read, retries), retries);
        awaitRetry(() -> granted.complete(true));
        return result;
    }

    /** As {@link #await}, for the memory that the last aborted read lacked. */
    synchronized void awaitRetry(Runnable onGrant) {
        await(wanted, onGrant);
    }

    /** Releases all memory, and waits for some in advance. The callback must only pass a task to another thread. */
    synchronized void await(long bytes, Runnable onGrant) {
        log.warn("etcd requests or watches are delayed, because the memory for requests is full");
        held = 0;
        reserved = bytes;
        hasWaited = true;
        lease.awaitClient(false);
        lease.await(bytes + PADDING_BYTES, onGrant);
    }

    @Override
    public synchronized void hold(long more) {
        expect(more);
        held += more;
    }

    @Override
    public synchronized void expect(long more) {
        checkOpen();
        long size = held + more;
        if (size <= reserved) {
            return;
        }
        if (size > limit) {
            long megabytes = Math.ceilDiv(limit, 1 << 20);
            log.warn("an etcd response was refused, because it exceeds the memory for calls: limit={} MiB", megabytes);
            throw new EtcdException(
                    Status.Code.RESOURCE_EXHAUSTED,
                    "etcdserver: the response needs more than this node's " + megabytes
                            + " MiB for responses; read it in pages with a limit, or give the node a larger heap");
        }
        if (!lease.tryHold(size + PADDING_BYTES)) {
            wanted = Math.clamp(2 * reserved, size, limit); // doubles, so a read of unknown size needs few attempts
            throw EtcdError.TOO_MANY_REQUESTS.exception();
        }
        reserved = size;
    }

    @Override
    public synchronized long capacity() {
        return limit - held;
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
        lease.awaitClient(true);
    }

    /** Records that the client has received some data. */
    void recordProgress() {
        lease.progressed();
    }

    /** Returns any advance, and charges a response that already exists, even beyond the limit. */
    synchronized void holdAtLeast(long size) {
        held = Math.max(held, size);
        reserved = held;
        lease.hold(held + PADDING_BYTES);
    }

    /** Releases all memory, and cancels a wait. */
    synchronized void release() {
        if (hasWaited) {
            hasWaited = false;
            lease.await(0, () -> {});
        }
        lease.awaitClient(false);
        held = 0;
        holdAtLeast(0);
    }

    /** Releases the memory for good, and aborts the call's read. Idempotent. */
    synchronized void close() {
        isClosed = true;
        lease.close();
    }
}
