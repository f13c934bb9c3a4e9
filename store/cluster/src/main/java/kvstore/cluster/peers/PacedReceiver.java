package kvstore.cluster.peers;

import io.grpc.stub.ServerCallStreamObserver;
import java.io.IOException;

/**
 * Flow control for a server-streaming call. The sender blocks until the stream is ready, so a slow client cannot
 * exhaust memory.
 *
 * <p><b>Threads.</b> One sender, which may block and so must not be a network thread.
 */
public final class PacedReceiver<T> {
    private final ServerCallStreamObserver<T> caller;

    /** Must be called before the service method returns, because gRPC does not allow setting handlers later. */
    public PacedReceiver(ServerCallStreamObserver<T> caller) {
        this.caller = caller;
        caller.setOnReadyHandler(this::look);
        caller.setOnCancelHandler(this::look);
    }

    private synchronized void look() {
        notifyAll();
    }

    /** @throws IOException if the call has been cancelled */
    synchronized void send(T message) throws IOException, InterruptedException {
        while (!caller.isReady() && !caller.isCancelled()) {
            wait();
        }
        if (caller.isCancelled()) {
            throw new IOException("the receiver is gone");
        }
        caller.onNext(message);
    }
}
