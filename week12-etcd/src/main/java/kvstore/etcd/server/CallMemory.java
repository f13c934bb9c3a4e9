package kvstore.etcd.server;

import io.grpc.Status;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import kvstore.etcd.mvcc.Budget;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.etcd.mvcc.EtcdException;

/**
 * Bounds the memory of all requests in flight and of the responses that clients have not read yet. A call that would
 * exceed the limit is rejected, after clients that have stopped reading were disconnected.
 *
 * <p>Thread-safe.
 */
final class CallMemory {
    /** Calls up to this size may use a reserve, so that large responses cannot delay them. */
    private static final int SMALL_BYTES = 256 << 10;

    private static final long STALLED_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final long limit;
    private final LongSupplier nanoTime;

    // Guarded by this.
    private final Set<Reservation> awaitingClients = new LinkedHashSet<>();
    private long used;

    CallMemory(long limit, LongSupplier nanoTime) {
        this.limit = limit;
        this.nanoTime = nanoTime;
    }

    /** @param disconnect closes the call's connection, which is the only way to free a response that gRPC has queued */
    Reservation open(Runnable disconnect) {
        return new Reservation(disconnect);
    }

    /** The memory of one call. */
    final class Reservation implements Budget {
        private final Runnable disconnect;
        private long bytes;
        private long awaitingSince;
        private volatile boolean isClosed;

        private Reservation(Runnable disconnect) {
            this.disconnect = disconnect;
        }

        @Override
        public void hold(long more) {
            synchronized (CallMemory.this) {
                checkOpen();
                if (bytes + more > limit) {
                    throw new EtcdException(
                            Status.Code.RESOURCE_EXHAUSTED,
                            "etcdserver: the response needs more than this node's " + (limit >> 20)
                                    + " MB for responses; read it in pages with a limit, or give the node a larger heap");
                }
                long allowed = bytes + more <= SMALL_BYTES ? limit + limit / 4 : limit;
                while (more > 0 && used + more > allowed) {
                    disconnectStalledClient();
                    checkOpen();
                }
                bytes += more;
                used += more;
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
                if (bytes > 0 && awaitingClients.add(this)) {
                    awaitingSince = nanoTime.getAsLong();
                }
            }
        }

        void release() {
            resize(0);
        }

        /** Sets the reservation's size, even beyond the limit. New calls are then rejected until it is released. */
        void resize(long size) {
            synchronized (CallMemory.this) {
                used -= bytes;
                bytes = isClosed ? 0 : size;
                used += bytes;
                awaitingClients.remove(this);
            }
        }

        void close() {
            isClosed = true;
            release();
        }
    }

    private void disconnectStalledClient() {
        Reservation oldest =
                awaitingClients.isEmpty() ? null : awaitingClients.iterator().next();
        if (oldest == null || nanoTime.getAsLong() - oldest.awaitingSince < STALLED_NANOS) {
            throw EtcdError.TOO_MANY_REQUESTS.exception();
        }
        oldest.close();
        oldest.disconnect.run();
    }
}
