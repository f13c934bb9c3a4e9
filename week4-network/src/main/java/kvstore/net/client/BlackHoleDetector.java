package kvstore.net.client;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes a dead connection from an unresponsive server, by pinging the server on a new connection. A connection
 * dies silently if a firewall forgets it, or if a link drops its large packets. gRPC's keepalive needs 15 seconds to
 * detect that. The connection to a paused server is kept, because its snapshots and pending writes may still succeed.
 *
 * <p><b>Threads.</b> Confined to the connection's event loop, except for {@link #cancel}.
 */
public final class BlackHoleDetector {
    private static final int MIN_GRACE_TICKS = 10;

    /** On a congested link, the old connection has queued data, and so responds later than the new one. */
    private static final int GRACE_TICKS_PER_PING_TICK = 3;

    private final Supplier<CompletableFuture<?>> pings;
    private volatile @Nullable CompletableFuture<?> ping;
    private int graceTicks;

    /** @param pings pings the server on a new connection, which is closed when the result completes or is cancelled */
    public BlackHoleDetector(Supplier<CompletableFuture<?>> pings) {
        this.pings = pings;
    }

    /**
     * Returns whether the connection is dead although its server responds. Call every {@link FailureDetector#LOOK_MILLIS}.
     *
     * @param silent whether the {@link FailureDetector} suspects the server
     */
    public boolean tick(boolean silent) {
        CompletableFuture<?> current = ping;
        if (!silent) {
            cancel();
        } else if (current == null || current.isCompletedExceptionally()) {
            graceTicks = MIN_GRACE_TICKS;
            ping = pings.get();
        } else if (!current.isDone()) {
            graceTicks += GRACE_TICKS_PER_PING_TICK;
        } else {
            return --graceTicks <= 0;
        }
        return false;
    }

    /** Abandons the current ping, if there is one. */
    public void cancel() {
        CompletableFuture<?> current = ping;
        if (current != null) {
            ping = null;
            current.cancel(false);
        }
    }
}
