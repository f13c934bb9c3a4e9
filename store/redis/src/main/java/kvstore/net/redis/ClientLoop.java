package kvstore.net.redis;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs tasks on a client's network thread. Replies arrive on threads that also serve other clients, so a task's failure
 * must not propagate to them.
 */
final class ClientLoop {
    private static final Logger LOG = LoggerFactory.getLogger(ClientLoop.class);

    private final Channel channel;

    ClientLoop(Channel channel) {
        this.channel = channel;
    }

    /** Runs a task on the network thread, inline if already on it. If the task fails, the client is disconnected. */
    void run(Runnable work) {
        if (!channel.eventLoop().inEventLoop()) {
            runLater(work);
            return;
        }
        try {
            work.run();
        } catch (RuntimeException | Error e) {
            channel.pipeline().fireExceptionCaught(e);
        }
    }

    /** Schedules a task on the network thread, never inline. */
    void runLater(Runnable work) {
        try {
            channel.eventLoop().execute(() -> run(work));
        } catch (RejectedExecutionException e) {
            LOG.debug("the server is closed and all clients are disconnected", e);
        }
    }
}
