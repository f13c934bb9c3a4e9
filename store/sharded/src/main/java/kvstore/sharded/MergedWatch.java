package kvstore.sharded;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import kvstore.net.link.Workers;
import kvstore.net.v1.WatchCursor;
import kvstore.net.v1.WatchReply;
import kvstore.net.v1.WatchRequest;

/**
 * Merges the watches of several servers into one stream. The stream ends when the server list changes, or when one
 * server has to resend its entries, because a reset applies to all servers' entries.
 *
 * <p><b>Threads.</b> One reader; any thread may close the watch. Each server has a forwarding thread, which blocks
 * while the reader lags.
 */
final class MergedWatch {
    /** An item delivered to the reader. */
    sealed interface Item {}

    /** A message from one server, which may be empty. */
    record News(Server server, WatchReply reply) implements Item {}

    /** The end of the stream. Later changes may be missed. */
    record End() implements Item {}

    /** The end of the stream, with a failure that must be reported to the caller. */
    record Failed(Throwable cause) implements Item {}

    private final List<Server> servers;
    private final ShardCursors cursors;
    private final List<ServerWatch> watches = new ArrayList<>();
    private final BlockingQueue<Item> items;
    private final ExecutorService threads = Executors.newCachedThreadPool(Workers.named("kv-shard-watch"));

    /** Whether the stream starts with all current entries. */
    private final boolean loads;

    /**
     * Counts the servers that are still sending their initial entries. Changes from other servers are held back until
     * it is 0.
     */
    private final CountDownLatch sending;

    // Modified only by the reader thread.
    private boolean begun;
    private int readyServers;

    private MergedWatch(List<Server> servers, ShardCursors cursors, boolean loads) {
        this.servers = servers;
        this.cursors = cursors;
        this.loads = loads;
        this.items = new ArrayBlockingQueue<>(servers.size(), true);
        this.sending = new CountDownLatch(servers.size());
    }

    /** @throws OutdatedListException if a server has a newer record */
    static MergedWatch open(Shards shards, WatchRequest request) throws IOException {
        ListRecord record = shards.recordForAll();
        List<Server> servers = request.hasKey()
                ? List.of(record.serverOf(request.getKey().toByteArray()))
                : record.list().servers();
        ShardCursors cursors = new ShardCursors(record);
        boolean goesOn = servers.stream()
                .allMatch(server -> cursors.partOf(request.getAfter(), server).isPresent());
        boolean onlyNew = request.getOnlyNew() && !request.hasAfter();
        MergedWatch merged = new MergedWatch(servers, cursors, !goesOn && !onlyNew);
        try {
            for (Server server : servers) {
                WatchRequest.Builder part = request.toBuilder().clearAfter().setOnlyNew(onlyNew);
                if (goesOn) {
                    cursors.partOf(request.getAfter(), server).ifPresent(part::setAfter);
                }
                ServerWatch watch = new ServerWatch(shards, record, server, part.build());
                merged.watches.add(watch);
                watch.cursor().ifPresent(cursor -> cursors.set(server, cursor));
            }
            merged.watches.forEach(watch -> merged.threads.execute(() -> merged.follow(watch)));
            return merged;
        } catch (IOException | RuntimeException | Error e) {
            merged.close();
            throw e;
        }
    }

    private void follow(ServerWatch watch) {
        try {
            items.put(passOn(watch));
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** Forwards a server's messages, and returns the item that describes why they ended. */
    private Item passOn(ServerWatch watch) throws InterruptedException {
        boolean mayReset = loads;
        try {
            for (Optional<WatchReply> next = watch.next(); next.isPresent(); next = watch.next()) {
                WatchReply reply = next.get();
                if (reply.getReset() && !mayReset) {
                    break;
                }
                mayReset &= !reply.getReset();
                items.put(new News(watch.server(), reply));
                if (reply.getReady()) {
                    sending.countDown();
                    sending.await();
                }
            }
            return new End();
        } catch (IOException | RuntimeException | Error e) {
            return new Failed(e);
        }
    }

    /**
     * Returns the next item, or empty on timeout. Only the first server's reset is passed on, and only the last
     * server's ready flag.
     */
    Optional<Item> take(long nanos) throws InterruptedException {
        Item item = items.poll(nanos, TimeUnit.NANOSECONDS);
        if (!(item instanceof News notification)) {
            return Optional.ofNullable(item);
        }
        WatchReply came = notification.reply();
        if (came.hasCursor()) {
            cursors.set(notification.server(), came.getCursor());
        }
        readyServers += came.getReady() ? 1 : 0;
        WatchReply reply = came.toBuilder()
                .clearCursor()
                .setReset(came.getReset() && !begun)
                .setReady(came.getReady() && readyServers == servers.size())
                .build();
        begun |= came.getReset();
        return Optional.of(new News(notification.server(), reply));
    }

    /**
     * Returns the position up to which the reader has consumed the stream, or empty until it has all initial entries.
     */
    Optional<WatchCursor> cursor() {
        return cursors.of(servers);
    }

    void close() {
        threads.shutdownNow();
        watches.forEach(ServerWatch::close);
        var _ = items.offer(new End()); // wakes the reader, which is not blocked if the queue is full
    }
}
