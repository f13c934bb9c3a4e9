package kvstore.etcd.server;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import kvstore.net.http.ReadThrottle;
import kvstore.net.listen.Listeners;
import kvstore.net.memory.Lease;
import kvstore.net.memory.Leases;

/**
 * Charges the request bodies of one HTTP connection to the input pool, and stops reading while that is full and another
 * connection has the turn.
 *
 * <p><b>Threads.</b> Confined to the connection's network thread.
 */
final class BodyMemory implements RequestBody.Memory {
    /** Exceeds the limit of any throttle. */
    private static final long PAUSE_BYTES = Long.MAX_VALUE / 2;

    private final Channel connection;
    private final Lease lease;
    private boolean isIncomplete;
    private boolean isPaused;

    BodyMemory(Channel connection, Leases leases) {
        this.connection = connection;
        this.lease = leases.forInput(() -> connection.eventLoop().execute(() -> Listeners.abort(connection)));
    }

    @Override
    public void hold(long bytes, boolean isIncomplete) {
        this.isIncomplete = isIncomplete;
        lease.hold(bytes);
        lease.progressed();
        regulate();
    }

    private void regulate() {
        Runnable onTurn = isIncomplete ? () -> connection.eventLoop().execute(this::regulate) : null;
        boolean pauses = !lease.mayReceive(onTurn) && isIncomplete;
        lease.awaitClient(isIncomplete && !pauses);
        if (pauses != isPaused) {
            isPaused = pauses;
            ReadThrottle.of(connection).add(pauses ? PAUSE_BYTES : -PAUSE_BYTES);
        }
    }

    void close() {
        lease.close();
    }
}
