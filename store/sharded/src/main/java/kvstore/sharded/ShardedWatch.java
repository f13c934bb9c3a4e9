package kvstore.sharded;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import kvstore.net.Watch;
import kvstore.net.WatchNews;
import kvstore.net.WireForms;
import kvstore.net.v1.WatchCursor;
import kvstore.net.v1.WatchReply;
import kvstore.net.v1.WatchRequest;
import org.jspecify.annotations.Nullable;

/**
 * A watch on a sharded store, implemented as a sequence of {@link MergedWatch}es. Each one after the first starts with
 * a reset, so no change is lost.
 */
final class ShardedWatch implements Watch {
    private static final Duration FOREVER = Duration.ofDays(10_000);

    private final Shards shards;

    /** The request that restarts the watch with all current entries. */
    private final WatchRequest restart;

    /** Modified only by the reader thread. */
    private Optional<WatchCursor> cursor;

    // Guarded by this; modified by the reader thread and by close().
    private @Nullable MergedWatch merged;
    private boolean closed;

    private ShardedWatch(Shards shards, WatchRequest request, MergedWatch first) {
        this.shards = shards;
        this.restart = request.toBuilder().clearAfter().clearOnlyNew().build();
        this.cursor = request.hasAfter() ? Optional.of(request.getAfter()) : first.cursor();
        this.merged = first;
    }

    static ShardedWatch open(Shards shards, WatchRequest request) throws IOException {
        if (request.hasKey()) {
            ReservedKeys.check(request.getKey().toByteArray());
        }
        return new ShardedWatch(shards, request, merge(shards, request));
    }

    private static MergedWatch merge(Shards shards, WatchRequest request) throws IOException {
        while (true) {
            try {
                return MergedWatch.open(shards, request);
            } catch (OutdatedListException e) {
                shards.catchUp(e.server());
            }
        }
    }

    @Override
    public WatchNews next() throws IOException, InterruptedException {
        return next(FOREVER).orElseThrow();
    }

    @Override
    public Optional<WatchNews> next(Duration atMost) throws IOException, InterruptedException {
        long endNanos = System.nanoTime() + atMost.toNanos();
        while (true) {
            Optional<MergedWatch> current = current(endNanos);
            Optional<MergedWatch.Item> item =
                    current.isEmpty() ? Optional.empty() : current.get().take(endNanos - System.nanoTime());
            checkOpen();
            if (item.isEmpty()) {
                return Optional.empty();
            }
            if (item.get() instanceof MergedWatch.News notification) {
                WatchReply reply = notification.reply();
                Optional<WatchCursor> reached = current.get().cursor();
                cursor = reply.getReset() || reached.isPresent() ? reached : cursor;
                if (reply.getReset() || reply.getReady() || reply.getEventsCount() > 0) {
                    return Optional.of(WireForms.news(reply));
                }
            } else {
                end();
                if (item.get() instanceof MergedWatch.Failed failed) {
                    throw thrown(failed.cause());
                }
            }
        }
    }

    /**
     * Returns the watch to read from, opening a new one if the last has ended. Empty if a server is unreachable past
     * the deadline.
     */
    private Optional<MergedWatch> current(long endNanos) throws IOException, InterruptedException {
        while (true) {
            synchronized (this) {
                checkOpen();
                if (merged != null) {
                    return Optional.of(merged);
                }
            }
            try {
                begin(merge(shards, restart));
            } catch (IOException e) {
                if (!ServerWatch.mayPass(e)) {
                    throw e;
                }
                if (Thread.interrupted()) {
                    throw new InterruptedException("interrupted while a server was down");
                }
                if (System.nanoTime() - endNanos >= 0) {
                    return Optional.empty();
                }
            }
        }
    }

    private synchronized void begin(MergedWatch begun) {
        merged = begun;
        if (closed) {
            end();
        }
    }

    private synchronized void end() {
        if (merged != null) {
            merged.close();
        }
        merged = null;
    }

    private static IOException thrown(Throwable failure) {
        if (failure instanceof RuntimeException undeclared) {
            throw undeclared;
        }
        if (failure instanceof Error error) {
            throw error;
        }
        return (IOException) failure;
    }

    @Override
    public Optional<String> cursor() {
        return cursor.map(WireForms::text);
    }

    private synchronized void checkOpen() {
        if (closed) {
            throw new IllegalStateException("the watch is closed");
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        end();
    }
}
