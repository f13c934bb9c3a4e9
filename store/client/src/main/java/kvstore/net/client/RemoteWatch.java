package kvstore.net.client;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import kvstore.net.StoreConnection;
import kvstore.net.Watch;
import kvstore.net.WatchNews;
import kvstore.net.WatchQuery;
import kvstore.net.link.Failures;
import kvstore.net.link.NetworkThread;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.WatchReply;
import kvstore.net.v1.WatchRequest;
import org.jspecify.annotations.Nullable;

/** A watch that fails over between servers, resuming from its last cursor. */
public final class RemoteWatch implements Watch {
    private static final Duration FOREVER = Duration.ofDays(10_000);

    private final Supplier<Subchannel> subchannels;

    /** The application's original request. */
    private final WatchRequest begun;

    /** The request with which to resume on the next connection. */
    private WatchRequest request;

    private @Nullable Subchannel subchannel;

    /** The first reply, held until the application reads it. */
    private @Nullable WatchNews first;

    // Guarded by this; changed by the thread that reads, and by close.
    private @Nullable WatchQueue queue;
    private boolean closed;

    private RemoteWatch(WatchRequest request, Supplier<Subchannel> subchannels) {
        this.begun = request;
        this.request = request;
        this.subchannels = subchannels;
    }

    /**
     * Opens a watch, blocking until a server has sent the first reply.
     *
     * @param subchannels picks a server for each connection attempt
     */
    public static RemoteWatch open(WatchRequest request, Supplier<Subchannel> subchannels, Duration timeout)
            throws IOException {
        RemoteWatch watch = new RemoteWatch(request, subchannels);
        try {
            watch.first = watch.read(System.nanoTime() + timeout.toNanos());
            if (watch.first == null) {
                throw new IOException("no server started the watch within " + timeout.toMillis()
                        + " ms; 'kv cluster status' says what is wrong");
            }
            return watch;
        } catch (InterruptedException e) {
            watch.close();
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while starting a watch");
        } catch (IOException | RuntimeException | Error e) {
            watch.close();
            throw e;
        }
    }

    @Override
    public WatchNews next() throws IOException, InterruptedException {
        return next(FOREVER).orElseThrow();
    }

    @Override
    public Optional<WatchNews> next(Duration atMost) throws IOException, InterruptedException {
        long endNanos = System.nanoTime() + atMost.toNanos();
        WatchNews notification = first;
        first = null;
        while (notification == null || notification.isEmpty()) {
            notification = read(endNanos);
            if (notification == null) {
                return Optional.empty();
            }
        }
        return Optional.of(notification);
    }

    /** Returns the next reply, which may hold only a cursor, or {@code null} on timeout. */
    private @Nullable WatchNews read(long endNanos) throws IOException, InterruptedException {
        NetworkThread.checkMayBlock();
        WatchReply reply = take(endNanos);
        while (reply != null && reply.hasFailure()) {
            failed(reply);
            reply = take(endNanos);
        }
        if (reply == null) {
            return null;
        }
        remember(reply);
        return new WatchNews(reply);
    }

    private @Nullable WatchReply take(long endNanos) throws IOException, InterruptedException {
        WatchQueue current = queue(endNanos);
        if (current == null) {
            return null;
        }
        WatchReply reply = current.take(endNanos - System.nanoTime());
        checkOpen();
        return reply;
    }

    /** Returns the queue of the current connection, reconnecting if necessary, or {@code null} on timeout. */
    private @Nullable WatchQueue queue(long endNanos) throws IOException, InterruptedException {
        while (true) {
            synchronized (this) {
                checkOpen();
                if (queue != null) {
                    return queue;
                }
            }
            Subchannel next = subchannel == null ? subchannels.get() : subchannel;
            subchannel = next;
            CompletableFuture<StoreConnection> ready = next.ready();
            try {
                StoreConnection connection = ready.get(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
                begin(new WatchQueue(connection, request));
            } catch (TimeoutException e) {
                return null;
            } catch (ExecutionException e) {
                next.failed();
                subchannel = null;
                giveUpIfHopeless(e.getCause() == null ? e : e.getCause());
            }
        }
    }

    private synchronized void begin(WatchQueue begun) {
        if (closed) {
            begun.close();
        } else {
            queue = begun;
        }
    }

    private static void giveUpIfHopeless(Throwable failure) throws IOException {
        if (!RetryLoop.isTransient(failure)) {
            throw ReplyDecoder.thrown(failure);
        }
    }

    private void failed(WatchReply reply) throws IOException {
        Subchannel used = subchannel;
        synchronized (this) {
            if (queue != null) {
                queue.close();
            }
            queue = null;
        }
        subchannel = null;
        if (reply.getFailure().getReason() != Reason.UNAVAILABLE) {
            throw ReplyDecoder.thrown(Failures.exception(reply.getFailure()));
        }
        if (used != null) {
            used.failed();
        }
    }

    /**
     * Updates the resume position. An incomplete reset cannot be resumed, so a reconnect then fetches all entries
     * again.
     */
    private void remember(WatchReply reply) {
        if (reply.hasCursor()) {
            request = request.toBuilder().setAfter(reply.getCursor()).build();
        } else if (reply.getReset()) {
            request = request.toBuilder().clearAfter().clearOnlyNew().build();
        }
    }

    @Override
    public Optional<String> cursor() {
        WatchRequest known = first == null || first.isEmpty() ? request : begun;
        return known.hasAfter() ? Optional.of(WatchQuery.text(known.getAfter())) : Optional.empty();
    }

    private synchronized void checkOpen() {
        if (closed) {
            throw new IllegalStateException("the watch is closed");
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (queue != null) {
            queue.close();
        }
    }
}
