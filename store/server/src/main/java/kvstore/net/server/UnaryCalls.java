package kvstore.net.server;

import io.grpc.Attributes;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerTransportFilter;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.util.concurrent.EventExecutor;
import java.util.LinkedHashSet;
import java.util.Set;
import kvstore.net.link.NetworkThread;
import kvstore.net.memory.MemoryBudget;
import kvstore.net.v1.Reply;
import kvstore.net.v1.StoreGrpc;

/**
 * Backpressure for unary {@code Ask} calls. A client could open thousands and read no replies, which gRPC would all
 * buffer in memory. So the requests in flight are limited per connection, and the rest are queued.
 *
 * <p><b>Threads.</b> gRPC delivers all call events on the connection's event loop; only replies may come from other
 * threads.
 */
public final class UnaryCalls extends ServerTransportFilter implements ServerInterceptor {
    private static final Attributes.Key<Connection> CONNECTION = Attributes.Key.create("kvstore.single-calls");

    private final EventLoopGroup loops;
    private final MemoryBudget memory;

    public UnaryCalls(EventLoopGroup loops, MemoryBudget memory) {
        this.loops = loops;
        this.memory = memory;
    }

    @Override
    public Attributes transportReady(Attributes connection) {
        return connection.toBuilder()
                .set(CONNECTION, new Connection(NetworkThread.current(loops), memory))
                .build();
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> service) {
        Connection connection = call.getAttributes().get(CONNECTION);
        if (connection == null || !call.getMethodDescriptor().equals(StoreGrpc.getAskMethod())) {
            return service.startCall(call, headers);
        }
        ServerCall<Q, R> observed = new SimpleForwardingServerCall<>(call) {
            @Override
            public void sendMessage(R reply) {
                connection.limit.replied(((Reply) reply).getSerializedSize());
                super.sendMessage(reply);
            }
        };
        return new Turn<>(service.startCall(observed, headers), connection);
    }

    private static final class Connection {
        private final EventExecutor loop;
        private final InFlightLimit limit;
        private final Set<Turn<?>> waiting = new LinkedHashSet<>();
        private int unanswered;

        Connection(EventExecutor loop, MemoryBudget memory) {
            this.loop = loop;
            this.limit = new InFlightLimit(memory);
        }

        void beginSome() {
            while (unanswered < limit.most() && !waiting.isEmpty()) {
                Turn<?> next = waiting.iterator().next();
                waiting.remove(next);
                unanswered++;
                next.begin();
            }
        }
    }

    private static final class Turn<Q> extends SimpleForwardingServerCallListener<Q> {
        private final Connection connection;
        private boolean begun;

        Turn(ServerCall.Listener<Q> service, Connection connection) {
            super(service);
            this.connection = connection;
        }

        /** Queues the call. gRPC invokes a unary method on half-close, so deferring this event defers the request. */
        @Override
        public void onHalfClose() {
            connection.waiting.add(this);
            connection.beginSome();
        }

        void begin() {
            begun = true;
            super.onHalfClose();
        }

        @Override
        public void onComplete() {
            super.onComplete();
            end();
            connection.beginSome();
        }

        @Override
        public void onCancel() {
            super.onCancel();
            end();
            // Deferred: if the client has disconnected, its other calls are cancelled next and must not start first.
            connection.loop.execute(connection::beginSome);
        }

        private void end() {
            if (begun) {
                connection.unanswered--;
            } else {
                connection.waiting.remove(this);
            }
        }
    }
}
