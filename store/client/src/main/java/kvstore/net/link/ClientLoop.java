package kvstore.net.link;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.util.concurrent.Future;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A counted reference to one of the event loops that all clients in this process share. The loops stop after the last
 * release, so that an undeployed application leaves no threads. The next reference starts new loops.
 *
 * <p>A released reference may still need its loop, until its channel has terminated or its timer has fired. The loops
 * keep running while such references <i>drain</i>.
 *
 * <p><b>Threads.</b> Any.
 */
public final class ClientLoop implements Executor {
    private static final int THREADS = 2;
    private static final int STOP_TIMEOUT_SECONDS = 2;
    private static final long MIN_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long MAX_POLL_NANOS = TimeUnit.SECONDS.toNanos(1);

    // Guarded by the class. Null while there are no references.
    private static @Nullable Group current;

    private final Group group;
    private final EventLoop loop;
    private final AtomicBoolean released = new AtomicBoolean();

    private ClientLoop(Group group) {
        this.group = group;
        this.loop = group.loops.next();
        group.unreleased++;
        group.undrained.incrementAndGet();
    }

    /** Returns a new reference, which the caller must release. */
    public static synchronized ClientLoop acquire() {
        if (current == null) {
            current = new Group(NetworkThread.group(THREADS, "kv-client"));
        }
        return new ClientLoop(current);
    }

    /** Returns a reference to one of the {@linkplain NetworkThread#ofForwarding forwarding loops}, which never stop. */
    public static synchronized ClientLoop forForwarding() {
        Group permanent = new Group(NetworkThread.ofForwarding());
        permanent.undrained.incrementAndGet();
        return new ClientLoop(permanent);
    }

    /** Returns a future that a network thread completes after the delay. */
    public static CompletableFuture<@Nullable Void> pause(long nanos) {
        CompletableFuture<@Nullable Void> over = new CompletableFuture<>();
        onTimeout(over, nanos, () -> over.complete(null));
        return over;
    }

    /** Runs {@code expire} on a network thread unless the future completes in time. It must complete the future. */
    public static void onTimeout(CompletableFuture<?> future, long nanos, Runnable expire) {
        ClientLoop reference = acquire();
        reference.release();
        Future<?> timer = reference.loop.schedule(expire, nanos, TimeUnit.NANOSECONDS);
        Callbacks.whenDone(future, (value, failure) -> {
            timer.cancel(false);
            reference.drained();
        });
    }

    /** Returns the event loop, which accepts tasks at least until this reference has drained. */
    public EventLoop eventLoop() {
        return loop;
    }

    /**
     * Runs a task on the loop, or in the calling thread once the loop has stopped. A request on a closed connection
     * thus still gets its failure.
     */
    @Override
    public void execute(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException stopped) {
            task.run();
        }
    }

    /** Runs a task on the loop after the delay. The task may be dropped once this reference is released. */
    public void later(long nanos, Runnable task) {
        try {
            Callbacks.later(loop, nanos, task);
        } catch (RejectedExecutionException stopped) {
            if (!released.get()) {
                throw stopped;
            }
        }
    }

    /** Releases this reference when the channel is shut down. Returns the channel. */
    ManagedChannel releaseOnShutdown(ManagedChannel channel) {
        ConnectivityState state = channel.getState(false);
        if (state == ConnectivityState.SHUTDOWN) {
            releaseAndDrain(channel);
        } else {
            channel.notifyWhenStateChanged(state, () -> releaseOnShutdown(channel));
        }
        return channel;
    }

    /** Releases this reference, which drains until the channel has terminated. Idempotent. */
    public void releaseAndDrain(ManagedChannel channel) {
        if (release()) {
            pollTermination(channel, MIN_POLL_NANOS);
        }
    }

    /** gRPC has no callback for the termination of a channel. */
    private void pollTermination(ManagedChannel channel, long delayNanos) {
        Callbacks.later(loop, delayNanos, () -> {
            if (channel.isTerminated()) {
                drained();
            } else {
                pollTermination(channel, Math.min(2 * delayNanos, MAX_POLL_NANOS));
            }
        });
    }

    /**
     * Releases this reference. If it was the last one, waits up to two seconds for the loops to stop, except on a
     * network thread. Stopping loads classes, which fails once an application server has closed the class loader.
     * Idempotent.
     */
    public void releaseAndAwaitStop() {
        if (!release()) {
            return;
        }
        drained();
        if (isRetired(group) && !(Thread.currentThread() instanceof NetworkThread)) {
            // awaitTermination() would return before the loops have notified their listeners, which loads classes.
            Workers.awaitEnd(group.loops.terminationFuture()::await, STOP_TIMEOUT_SECONDS);
        }
    }

    private static synchronized boolean isRetired(Group group) {
        return group.unreleased == 0;
    }

    /** Returns whether this call released the reference. The caller must then arrange a call of {@link #drained}. */
    private boolean release() {
        boolean first = released.compareAndSet(false, true);
        if (first) {
            retireIfUnused(group);
        }
        return first;
    }

    private static synchronized void retireIfUnused(Group group) {
        if (--group.unreleased == 0 && group == current) {
            current = null;
        }
    }

    private void drained() {
        if (group.undrained.decrementAndGet() == 0) {
            var _ = group.loops.shutdownGracefully(0, STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** Event loops with their reference counts. A group whose references are all released gets no new ones. */
    private static final class Group {
        final EventLoopGroup loops;
        final AtomicInteger undrained = new AtomicInteger();

        // Guarded by ClientLoop.class.
        int unreleased;

        Group(EventLoopGroup loops) {
            this.loops = loops;
        }
    }
}
