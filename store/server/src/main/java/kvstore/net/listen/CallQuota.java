package kvstore.net.listen;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import java.util.HashMap;
import java.util.Map;
import kvstore.net.memory.Allowance;

/**
 * Bounds the number of open calls of one kind on a port. Each connection has a guaranteed number, and borrows the rest
 * from a shared pool. One client can therefore have very many calls, but cannot lock the others out.
 *
 * <p>Thread-safe.
 */
public final class CallQuota {
    public static final int GUARANTEED_CALLS = 100;

    /** The approximate heap size of an open call, including its HTTP/2 stream. */
    public static final int CALL_BYTES = 4 << 10;

    private final Allowance shared;

    /** Guarded by this. */
    private final Map<Channel, Integer> calls = new HashMap<>();

    public CallQuota(Allowance shared) {
        this.shared = shared;
    }

    /** Returns whether a call is admitted. If so, call {@link #release} once when it ends. */
    public synchronized boolean tryAcquire(Channel connection) {
        if (callsOf(connection) >= GUARANTEED_CALLS && !shared.tryTake(CALL_BYTES)) {
            return false;
        }
        calls.merge(connection, 1, Integer::sum);
        return true;
    }

    public synchronized void release(Channel connection) {
        if (callsOf(connection) > GUARANTEED_CALLS) {
            shared.add(-CALL_BYTES);
        }
        calls.computeIfPresent(connection, (same, open) -> open == 1 ? null : open - 1);
    }

    public synchronized int callsOf(Channel connection) {
        return calls.getOrDefault(connection, 0);
    }
}
