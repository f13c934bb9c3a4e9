package kvstore.net.link;

import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.util.AttributeKey;
import java.util.function.Function;
import kvstore.net.Guard;
import org.jspecify.annotations.Nullable;

/**
 * Limits the memory used by calls that need no credentials, such as health checks. gRPC has a single message size limit
 * for all calls, sized for the largest value. This class closes a connection if such calls are too large or too numerous.
 *
 * <p><b>Threads.</b> Any.
 */
final class UnauthenticatedCallLimits extends ServerStreamTracer.Factory {
    /** The limit on the wire. A health check holds only a name, but a compressed one may expand a thousandfold. */
    private static final int MAX_HEALTH_CHECK_BYTES = 128;

    private static final int MAX_CALLS = 100;
    private static final AttributeKey<Integer> CALLS = AttributeKey.valueOf("kvstore.unauthenticated-calls");
    private static final ServerStreamTracer NO_LIMIT = new ServerStreamTracer() {};

    private final Function<Attributes, @Nullable Channel> connections;
    private final String methods;
    private final int maxBytes;

    /**
     * Limits health checks.
     *
     * @param connections returns the connection of a call, or {@code null} if it is closed
     */
    UnauthenticatedCallLimits(Function<Attributes, @Nullable Channel> connections) {
        this(connections, Guard.HEALTH, MAX_HEALTH_CHECK_BYTES);
    }

    /** Limits the calls whose method names have the given prefix. */
    UnauthenticatedCallLimits(Function<Attributes, @Nullable Channel> connections, String methods, int maxBytes) {
        this.connections = connections;
        this.methods = methods;
        this.maxBytes = maxBytes;
    }

    @Override
    public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
        return method.startsWith(methods) ? new Check() : NO_LIMIT;
    }

    /** The tracer of one call. Runs on the connection's network thread. */
    private final class Check extends ServerStreamTracer {
        private @Nullable Channel connection;
        private long bytes;

        @Override
        public void serverCallStarted(ServerCallInfo<?, ?> call) {
            connection = connections.apply(call.getAttributes());
            count(1);
        }

        @Override
        public void streamClosed(Status status) {
            count(-1);
        }

        private void count(int calls) {
            if (connection != null) {
                Integer before = connection.attr(CALLS).get();
                int now = (before == null ? 0 : before) + calls;
                connection.attr(CALLS).set(now);
                if (now > MAX_CALLS) {
                    closeConnection();
                }
            }
        }

        @Override
        public void inboundWireSize(long more) {
            bytes += more;
            if (bytes > maxBytes) {
                closeConnection();
            }
        }

        private void closeConnection() {
            if (connection != null) {
                Listeners.abort(connection);
            }
        }
    }
}
