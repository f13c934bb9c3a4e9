package kvstore.net.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.MethodDescriptor;

/**
 * A channel whose calls do not inherit the calling thread's gRPC context. That thread may be handling an unrelated gRPC
 * call, whose deadline or cancellation would end our call and be mistaken for a failure of the shared connection.
 */
public final class RootContextChannel extends Channel {
    private final Channel channel;

    public RootContextChannel(Channel channel) {
        this.channel = channel;
    }

    @Override
    public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
        Context callers = Context.ROOT.attach();
        try {
            return channel.newCall(method, options);
        } finally {
            Context.ROOT.detach(callers);
        }
    }

    @Override
    public String authority() {
        return channel.authority();
    }
}
