package kvstore.net.server;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import java.util.Objects;
import kvstore.net.link.Authentication;
import kvstore.net.link.NetworkThread;
import kvstore.net.listen.StreamControl;
import kvstore.net.memory.Leases;
import kvstore.net.v1.Request;
import kvstore.net.v1.Requests;

/** Gives each call a {@link StreamMemory} for its lifetime, and charges its messages. Runs after authentication. */
public final class MemoryInterceptor implements ServerInterceptor {
    private static final Context.Key<StreamMemory> MEMORY = Context.key("kvstore.memory");

    private final Leases leases;
    private final EventLoopGroup loops;

    public MemoryInterceptor(Leases leases, EventLoopGroup loops) {
        this.leases = leases;
        this.loops = loops;
    }

    /** Returns the memory of the call that the current thread is handling. */
    static StreamMemory current() {
        return Objects.requireNonNull(MEMORY.get(), "this thread serves no call");
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        StreamControl stream = StreamControl.current();
        boolean isNode = Authentication.caller().isNode();
        if (isNode) {
            stream.exemptConnection();
        } else if (call.getMethodDescriptor().getType().clientSendsOneMessage()) {
            var _ = stream.admitRequest(leases, stream::disconnect);
        } else {
            stream.shareWindows();
        }
        StreamMemory memory =
                new StreamMemory(leases, isNode, NetworkThread.current(loops), stream::suspend, stream::disconnect);
        stream.track(memory::receiving, memory::progressed);
        Context context = Context.current().withValue(MEMORY, memory);
        return new SimpleForwardingServerCallListener<>(Contexts.interceptCall(context, call, headers, next)) {
            @Override
            public void onMessage(Q message) {
                memory.received(
                        switch (message) {
                            case Requests batch -> AdmittedRequests.bytes(batch.getRequestsList());
                            case Request request -> request.getSerializedSize();
                            default -> 0;
                        });
                super.onMessage(message);
            }

            @Override
            public void onComplete() {
                memory.close();
                super.onComplete();
            }

            @Override
            public void onCancel() {
                memory.close();
                super.onCancel();
            }
        };
    }
}
