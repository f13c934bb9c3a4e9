package kvstore.net.listen;

import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import java.util.List;
import java.util.function.Function;
import kvstore.net.Guard;
import kvstore.net.link.LimitLog;
import kvstore.net.memory.Allowance;
import org.jspecify.annotations.Nullable;

/**
 * Limits the memory used by calls that need no credentials, such as health checks. gRPC has a single message size limit
 * for all calls, sized for the largest value. This class closes a connection if such a call is too large, or exceeds
 * the {@link CallQuota}. A burst is normal: some clients authenticate once for each call until they have a token.
 *
 * <p><b>Threads.</b> Any.
 */
public final class UnauthenticatedCallLimits extends ServerStreamTracer.Factory {
    /** The maximum size of a request that needs no credentials. */
    public static final int MAX_OPEN_REQUEST_BYTES = 1 << 10;

    /** A health check holds only the name of a service. */
    private static final int MAX_HEALTH_CHECK_BYTES = 128;

    private static final ServerStreamTracer NO_LIMIT = new ServerStreamTracer() {};

    private final Function<Attributes, @Nullable Channel> connections;
    private final List<String> openMethods;
    private final CallQuota quota;
    private final LimitLog log;

    /**
     * @param connections returns the connection of a call, or {@code null} if it is closed
     * @param openMethods the name prefixes of the methods that need no credentials, apart from health checks
     * @param memory the memory for all open calls, of which these may take half
     */
    public UnauthenticatedCallLimits(
            Function<Attributes, @Nullable Channel> connections,
            List<String> openMethods,
            Allowance memory,
            LimitLog log) {
        this.connections = connections;
        this.openMethods = openMethods;
        this.quota = new CallQuota(memory.part(memory.limit() / 2));
        this.log = log;
    }

    @Override
    public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
        for (String prefix : openMethods) {
            if (method.startsWith(prefix)) {
                return new Check(MAX_OPEN_REQUEST_BYTES);
            }
        }
        return method.startsWith(Guard.HEALTH) ? new Check(MAX_HEALTH_CHECK_BYTES) : NO_LIMIT;
    }

    /** The tracer of one call. Runs on the connection's network thread. */
    private final class Check extends ServerStreamTracer {
        private final int maxBytes;

        /** The call's connection, while the call counts against the quota. */
        private @Nullable Channel admitted;

        private long bytes;

        Check(int maxBytes) {
            this.maxBytes = maxBytes;
        }

        @Override
        public void serverCallStarted(ServerCallInfo<?, ?> call) {
            Channel connection = connections.apply(call.getAttributes());
            if (connection == null || quota.tryAcquire(connection)) {
                admitted = connection;
                return;
            }
            log.warn(
                    "a client was disconnected for too many open calls that need no login: client={}, calls={}",
                    connection.remoteAddress(),
                    quota.callsOf(connection));
            Listeners.abort(connection);
        }

        @Override
        public void inboundWireSize(long more) {
            bytes += more;
            if (bytes > maxBytes && admitted != null) {
                log.warn(
                        "a client was disconnected for an oversized request that needs no login: client={}, limit={}",
                        admitted.remoteAddress(),
                        maxBytes);
                Listeners.abort(admitted);
            }
        }

        @Override
        public void streamClosed(Status status) {
            if (admitted != null) {
                quota.release(admitted);
                admitted = null;
            }
        }
    }
}
