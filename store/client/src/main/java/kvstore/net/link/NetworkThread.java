package kvstore.net.link;

import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioEventLoopGroup;
import io.grpc.netty.shaded.io.netty.util.concurrent.EventExecutor;
import io.grpc.netty.shaded.io.netty.util.concurrent.FastThreadLocalThread;
import io.grpc.netty.shaded.io.netty.util.internal.ThreadExecutorMap;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * An event loop thread that serves many connections. It must not block on a response, because it is the thread that
 * would receive it.
 */
public final class NetworkThread extends FastThreadLocalThread {
    private NetworkThread(Runnable work, String name) {
        super(work, name);
        setDaemon(true);
    }

    /** Creates event loops, which the caller must shut down. */
    @SuppressWarnings("deprecation") // the replacement needs Netty 4.2, and an application's gRPC may contain 4.1
    public static EventLoopGroup group(int count, String name) {
        AtomicInteger number = new AtomicInteger();
        ThreadFactory threads = work -> new NetworkThread(work, name + "-" + number.incrementAndGet());
        return new NioEventLoopGroup(count, threads);
    }

    /** Returns the group's event loop that runs on the current thread. */
    public static EventExecutor current(EventLoopGroup loops) {
        for (EventExecutor loop : loops) {
            if (loop.inEventLoop()) {
                return loop;
            }
        }
        throw new IllegalStateException(
                "not in a network thread: thread=" + Thread.currentThread().getName());
    }

    /**
     * Runs a task after the current event loop has handled its pending input. On any other thread, or if the loop
     * is stopping, passes the task to {@code otherwise}.
     */
    public static void defer(Runnable task, Executor otherwise) {
        try {
            Objects.requireNonNullElse(ThreadExecutorMap.currentExecutor(), otherwise)
                    .execute(task);
        } catch (RejectedExecutionException stopping) {
            otherwise.execute(task);
        }
    }

    /**
     * As {@link CompletableFuture#orTimeout}, which wakes the JDK's timer thread for each request of a lightly loaded
     * server. A network thread uses its own timer instead, so the timeout does not fire once that thread has stopped.
     */
    public static <T> CompletableFuture<T> orTimeout(CompletableFuture<T> future, long nanos) {
        if (!(Thread.currentThread() instanceof NetworkThread)) {
            return future.orTimeout(nanos, TimeUnit.NANOSECONDS);
        }
        Future<?> timer = ThreadExecutorMap.currentExecutor()
                .schedule(() -> future.completeExceptionally(new TimeoutException()), nanos, TimeUnit.NANOSECONDS);
        Callbacks.whenDone(future, (value, failure) -> timer.cancel(false));
        return future;
    }

    /**
     * Returns the daemon event loops on which this process forwards requests to other nodes. A port that uses them too
     * saves two thread handoffs whenever its connection and the forwarding one share a loop, as they always do on
     * fewer than four processors. They must not be shut down.
     */
    public static EventLoopGroup ofForwarding() {
        return Forwarding.GROUP;
    }

    /**
     * Guards a blocking call against running on a network thread.
     *
     * @throws IllegalStateException in a network thread
     */
    public static void checkMayBlock() {
        if (Thread.currentThread() instanceof NetworkThread) {
            throw new IllegalStateException(
                    "this call waits for the network, and was made by the thread that serves it: use the"
                            + " asynchronous methods there, or continue in another thread, as with thenApplyAsync");
        }
    }

    /** Started on first use. */
    private static final class Forwarding {
        private static final EventLoopGroup GROUP =
                group(Math.max(1, Runtime.getRuntime().availableProcessors() / 2), "kv-forward");
    }
}
