package kvstore.net.client;

import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes a dead connection from an unresponsive server, by pinging the server on a new connection. A connection
 * dies silently if a firewall forgets it, or if a link drops its large packets. gRPC's keepalive needs 15 seconds to
 * detect that. The connection to a paused server is kept, because its snapshots and pending writes may still succeed.
 *
 * <p>The detector traces the calls, so that a large message on a slow link is not mistaken for silence.
 *
 * <p><b>Threads.</b> Confined to the connection's event loop, except for the tracers and {@link #cancel}.
 */
public final class BlackHoleDetector extends ClientStreamTracer.Factory {
    private static final int MIN_GRACE_TICKS = 10;

    /** On a congested link, the old connection has queued data, and so responds later than the new one. */
    private static final int GRACE_TICKS_PER_PING_TICK = 3;

    private static final int LARGE_MESSAGE_BYTES = 64 << 10;

    /** The progress of an upload is hidden in socket buffers, so it gets as long as gRPC's keepalive allows. */
    private static final int UPLOAD_TICKS = 60;

    private final AtomicInteger exemptTicks = new AtomicInteger();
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
        boolean isExempt = exemptTicks.getAndUpdate(ticks -> Math.max(0, ticks - 1)) > 0;
        if (!silent || isExempt) {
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

    @Override
    public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
        return new ClientStreamTracer() {
            @Override
            public void inboundWireSize(long bytes) { // also called for a part of a message
                exemptTicks.compareAndSet(0, 1);
            }

            @Override
            public void outboundWireSize(long bytes) {
                if (bytes >= LARGE_MESSAGE_BYTES) {
                    exemptTicks.set(UPLOAD_TICKS);
                }
            }
        };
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
