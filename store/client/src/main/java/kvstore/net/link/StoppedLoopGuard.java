package kvstore.net.link;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.MethodDescriptor;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Lets a call outlive its {@link ClientLoop}, as when a cursor is closed after its client. gRPC ignores the operations
 * of a call that has ended, but only after passing them to the loop. A loop stops only after all its calls have ended,
 * so an operation that it rejects would have had no effect.
 */
final class StoppedLoopGuard implements ClientInterceptor {
    private final EventLoop loop;

    StoppedLoopGuard(EventLoop loop) {
        this.loop = loop;
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void request(int messages) {
                unlessStopped(() -> super.request(messages));
            }

            @Override
            public void sendMessage(Q message) {
                unlessStopped(() -> super.sendMessage(message));
            }

            @Override
            public void halfClose() {
                unlessStopped(super::halfClose);
            }

            @Override
            public void cancel(@Nullable String message, @Nullable Throwable cause) {
                unlessStopped(() -> super.cancel(message, cause));
            }
        };
    }

    private void unlessStopped(Runnable operation) {
        try {
            operation.run();
        } catch (RejectedExecutionException e) {
            if (!loop.isShutdown()) {
                throw e;
            }
        }
    }
}
